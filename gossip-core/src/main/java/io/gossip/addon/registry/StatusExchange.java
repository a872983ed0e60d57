package io.gossip.addon.registry;

import io.gossip.addon.registry.protocol.StatusProtocol;
import io.gossip.internal.delivery.CallQueue;
import io.gossip.internal.delivery.EventDispatcher;
import io.gossip.internal.run.AddOn;
import io.gossip.internal.run.NodeDriver;
import io.gossip.membership.Member;
import io.gossip.registry.WriteResult;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.engine.Swim;
import io.gossip.wire.StatusRequest;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Connects the application with the requests for a status of each run. Thread-safe. */
public final class StatusExchange implements AddOn {
  private static final int MOST_WAITING = 256;

  private record Taker(
      Set<String> statuses, BiConsumer<String, String> listener, CallQueue calls) {}

  private final EventDispatcher dispatcher;
  private final RegistryTrust trust;
  private final OpenWrites writes;
  private final List<Taker> takers = new CopyOnWriteArrayList<>();
  private volatile @Nullable StatusProtocol protocol;

  public StatusExchange(EventDispatcher dispatcher, RegistryTrust trust) {
    this.dispatcher = dispatcher;
    this.trust = trust;
    this.writes = new OpenWrites(dispatcher, trust);
  }

  public CompletionStage<WriteResult> ask(Member member, String status, String origin) {
    StatusRequest request =
        new StatusRequest(0, member.identity().handle(), 0, status, origin, null);
    String violation = request.violation();
    if (violation != null) {
      throw new IllegalArgumentException("a request for a status cannot have " + violation);
    }
    return writes.add((now, result) -> Objects.requireNonNull(protocol).ask(now, request, result));
  }

  /** Calls the listener until the returned action is run. */
  public Runnable subscribe(Set<String> statuses, BiConsumer<String, String> listener) {
    Taker taker =
        new Taker(Set.copyOf(statuses), listener, dispatcher.addQueue(listener.getClass()));
    takers.add(taker);
    return () -> {
      takers.remove(taker);
      dispatcher.removeQueue(taker.calls);
    };
  }

  @Override
  public void extend(Swim engine) {
    protocol = engine.extend(host -> new StatusProtocol(host, this::take, trust));
  }

  @Override
  public void begin(NodeDriver driver, SwimConfig config) {
    writes.begin(driver);
  }

  @Override
  public void end() {
    writes.end();
  }

  private boolean take(StatusRequest request) {
    List<Taker> willing =
        takers.stream()
            .filter(each ->
                each.statuses.contains(request.status()) && each.calls.waiting() < MOST_WAITING)
            .toList();
    willing.forEach(
        each -> each.calls.add(() -> each.listener.accept(request.status(), request.origin())));
    dispatcher.deliver();
    return !willing.isEmpty();
  }
}
