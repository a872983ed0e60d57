package io.gossip.applications;

import io.gossip.lab.Firewall;
import io.gossip.lab.Host;
import io.gossip.lab.Lab;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Causes one random fault or deployment of the {@link Soak} after the other. */
final class SoakFaults {
  private static final String LOSS =
      "table inet loss { chain in { type filter hook input priority 0; iifname eth0 numgen random mod 100 < 30 drop; }; }";

  private enum Kind {
    PAUSE,
    LOSS,
    CUT,
    REJECTION,
    KILL,
    DEPLOYMENT
  }

  private final Lab lab;
  private final Random random;
  private final List<Host> hosts;
  private final List<SoakInstance> instances;
  private final List<SoakInstance> replaceable;
  private final List<Firewall> firewalls = new ArrayList<>();
  private final Map<Kind, Integer> counts = new EnumMap<>(Kind.class);

  SoakFaults(
      Lab lab,
      long seed,
      List<Host> hosts,
      List<SoakInstance> instances,
      List<SoakInstance> replaceable) {
    this.lab = lab;
    this.random = new Random(seed);
    this.hosts = hosts;
    this.instances = instances;
    this.replaceable = replaceable;
    for (int size = 1; size < hosts.size(); size++) {
      firewalls.add(lab.firewall(hosts.subList(0, size), hosts.subList(size, hosts.size())));
    }
  }

  void causeFor(Duration time) {
    long end = System.nanoTime() + time.toNanos();
    while (System.nanoTime() - end < 0) {
      Kind kind = anyOf(List.of(Kind.values()));
      boolean replaces = kind == Kind.KILL || kind == Kind.DEPLOYMENT;
      if (!replaces || replaceable.stream().allMatch(SoakInstance::isReady)) {
        cause(kind);
        counts.merge(kind, 1, Integer::sum);
        lab.pass(Duration.ofSeconds(1));
      }
    }
  }

  private void cause(Kind kind) {
    Host host = anyOf(hosts);
    SoakInstance instance = anyOf(instances);
    Firewall firewall = anyOf(firewalls);
    switch (kind) {
      case PAUSE -> forAWhile(() -> instance.signal("STOP"), () -> instance.signal("CONT"));
      case LOSS -> forAWhile(() -> host.rules(LOSS), () -> host.rules("delete table inet loss"));
      case CUT -> forAWhile(firewall::drops, firewall::opens);
      case REJECTION -> forAWhile(firewall::rejects, firewall::opens);
      case KILL -> anyOf(replaceable).replace("KILL");
      case DEPLOYMENT -> anyOf(replaceable).replace("TERM");
    }
  }

  /** One fault in ten lasts long enough for members to be declared dead. */
  private void forAWhile(Runnable begin, Runnable end) {
    begin.run();
    lab.pass(Duration.ofSeconds(random.nextInt(10) == 0 ? 20 : random.nextInt(1, 5)));
    end.run();
  }

  private <T> T anyOf(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  @Override
  public String toString() {
    return counts.toString();
  }
}
