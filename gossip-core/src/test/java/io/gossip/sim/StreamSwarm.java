package io.gossip.sim;

import java.util.List;
import java.util.SplittableRandom;

/**
 * Random faults for message streams. Beside the rules of {@link StreamProcess}, M10 holds: after
 * short faults, and with enough memory, each listener has all that any has.
 */
final class StreamSwarm {

  private final StreamWorld world;
  private final SplittableRandom random;
  private final SplittableRandom links;
  private final boolean isMild;

  private StreamSwarm(long seed) {
    world = new StreamWorld(seed);
    random = world.random;
    links = new SplittableRandom(~seed);
    isMild = random.nextBoolean();
  }

  static void play(long seed) {
    new StreamSwarm(seed).run();
  }

  private void run() {
    if (!isMild && random.nextBoolean()) {
      world.roomBytes = random.nextInt(500_000);
    }
    world.add(false);
    world.start(random.nextInt(12) == 0 ? 40 : random.nextInt(1, 8));
    for (StreamProcess each : world.processes) {
      if (links.nextInt(8) == 0) {
        each.downlink = new Pipe(links.nextInt(10_000, 1_000_000), 0);
      }
    }
    for (int step = 0; step < 40; step++) {
      step();
      world.run(
          random.nextInt(
              random.nextBoolean() ? 4 : isMild || random.nextInt(20) > 0 ? 1_000 : 90_000));
    }
    world.isCut = (one, other) -> false;
    world.processes.forEach(each -> each.downlink = null);
    world.run(5_000);
    world.updateViews(100);
    world.run(20_000);
    check();
  }

  private void step() {
    StreamProcess any = any();
    switch (random.nextInt(14)) {
      case 0 -> {
        StreamProcess other = any();
        world.isCut = (a, b) -> a == any && b == other;
      }
      case 1 -> world.isCut = (a, b) -> a.index <= any.index && b.index > any.index;
      case 2 -> world.isCut = (a, b) -> false;
      case 3 -> any.pause(random.nextInt(5_000));
      case 4 -> List.copyOf(any.streams.keySet()).forEach(any::reset);
      case 5 -> any.hasCrashed |= random.nextInt(3) == 0;
      case 6 -> {
        if (!isMild) {
          world.add(random.nextInt(4) > 0).updateView();
        }
      }
      case 7, 8 -> world.updateViews(2_000);
      default -> {
        for (int left = random.nextInt(20); left >= 0; left--) {
          any.publish(random.nextInt(8) == 0 ? 50_000 : 20);
        }
      }
    }
  }

  private void check() {
    List<StreamProcess> listeners =
        world.processes.stream().filter(each -> each.listens && !each.hasCrashed).toList();
    for (StreamProcess.Sent message : world.sent) {
      if (message.publisher().hasCrashed
          && listeners.stream().noneMatch(each -> each.received.contains(message))) {
        continue;
      }
      for (StreamProcess listener : listeners) {
        listener.checkHasOrWasTold(message);
        if (isMild && listener != message.publisher() && !listener.received.contains(message)) {
          throw new Violation("M10: " + listener + " lacks " + message);
        }
      }
    }
  }

  private StreamProcess any() {
    return world.processes.get(random.nextInt(world.processes.size()));
  }
}
