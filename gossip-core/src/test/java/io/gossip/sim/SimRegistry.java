package io.gossip.sim;

import io.gossip.addon.registry.protocol.Keepers;
import io.gossip.addon.registry.protocol.LeaseOutput;
import io.gossip.addon.registry.protocol.LeaseProtocol;
import io.gossip.addon.registry.protocol.LeaseRow;
import io.gossip.addon.registry.protocol.StatusProtocol;
import io.gossip.registry.Lease;
import io.gossip.registry.WriteResult;
import io.gossip.swim.engine.Swim;
import io.gossip.wire.Fields;
import io.gossip.wire.LeaseEntry;
import io.gossip.wire.StatusRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The application of a simulated process, as far as it has leases and statuses. */
public final class SimRegistry implements LeaseOutput {
  public final SimTrust trust = new SimTrust();
  public final Map<String, Lease> listed = new LinkedHashMap<>();
  public final List<WriteResult> results = new ArrayList<>();

  /** The keys that have left its list, and the statuses that it has taken. */
  public final List<String> dropped = new ArrayList<>();

  public final List<String> statuses = new ArrayList<>();

  private final SimWorld world;
  private final SimNode node;
  private final LeaseProtocol leases;
  private final StatusProtocol requests;
  private Predicate<String> isFound = key -> false;
  private int heldSeconds;

  SimRegistry(SimWorld world, SimNode node, Swim engine) {
    this.world = world;
    this.node = node;
    leases = engine.extend(host -> new LeaseProtocol(host, this, trust));
    requests =
        engine.extend(
            host -> new StatusProtocol(host, request -> statuses.add(request.status()), trust));
  }

  /** Makes it a keeper that finds the processes of these leases, if it looks for them. */
  public void keep(Predicate<String> finds) {
    isFound = finds;
    node.put(Keepers.KEY, Keepers.NONE);
  }

  public void put(String key, int seconds, Map<String, String> fields) {
    call(now ->
        leases.write(
            now, new LeaseEntry(key, 0, 0, seconds, Fields.of(fields), null), results::add));
  }

  public void note(String key, Map<String, String> note) {
    put(key, 0, note);
  }

  public void remove(String key) {
    put(key, 1, Map.of());
  }

  public void renew(String key) {
    call(now -> leases.renew(now, key));
  }

  public void ask(SimNode member, String status) {
    call(now ->
        requests.ask(
            now,
            new StatusRequest(0, member.self().identity().handle(), 0, status, "test", null),
            results::add));
  }

  public int heldSeconds() {
    return heldSeconds;
  }

  @Override
  public void changed(String key, @Nullable LeaseRow lease) {
    if (lease != null) {
      listed.put(key, lease);
    } else if (listed.remove(key) != null) {
      dropped.add(key);
    }
  }

  @Override
  public void heldFor(int seconds) {
    heldSeconds = seconds;
  }

  @Override
  public void doubted(List<LeaseRow> overdue) {
    world
        .queue()
        .after(
            500_000_000L,
            () ->
                overdue.stream()
                    .map(Lease::key)
                    .filter(isFound)
                    .forEach(key -> call(now -> leases.foundAlive(now, key))));
  }

  private void call(LongConsumer input) {
    if (node.isRunning()) {
      node.call("registry", (machine, now) -> machine.input(now, input));
    }
  }
}
