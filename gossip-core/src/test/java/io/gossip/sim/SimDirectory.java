package io.gossip.sim;

import io.gossip.swim.Seed;
import io.gossip.swim.engine.Swim;
import io.gossip.swim.join.ListedProcess;
import io.gossip.swim.join.SourceContact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;

/** A source of seeds that the processes of one environment share. Its entries never expire. */
public final class SimDirectory {

  /** The entries, the one that was written last first. */
  public final List<ListedProcess> entries = new ArrayList<>();

  /** Further entries, which name no process. */
  public List<Seed> seeds = List.of();

  public boolean isAway;
  public int reads;

  private final Simulation sim;

  /** Creates the source of all processes of this environment that start from now on. */
  public SimDirectory(Simulation sim, String environment) {
    this.sim = sim;
    sim.world.directories.put(environment, this);
  }

  void connect(SimNode node, Swim swim) {
    AtomicReference<SourceContact> contact = new AtomicReference<>();
    contact.set(
        swim.addSeedSource(
            "directory",
            (self, isRead) ->
                later(() -> {
                  write(new ListedProcess(self.identity().handle(), self.address()));
                  if (isRead) {
                    later(() -> read(node, Objects.requireNonNull(contact.get())));
                  }
                }),
            SourceContact.Kind.MUTUAL));
  }

  private void later(Runnable action) {
    sim.after(Duration.ofMillis(sim.random().nextInt(1, 50)), action);
  }

  private void write(ListedProcess entry) {
    if (!isAway) {
      entries.remove(entry);
      entries.add(0, entry);
    }
  }

  private void read(SimNode node, SourceContact contact) {
    reads++;
    List<ListedProcess> listed = List.copyOf(entries);
    LongConsumer answer =
        isAway
            ? now -> contact.failed(now, "it is away")
            : now -> contact.listed(now, seeds, listed);
    if (node.isRunning()) {
      node.call("listed", (swim, now) -> swim.input(now, answer));
    }
  }
}
