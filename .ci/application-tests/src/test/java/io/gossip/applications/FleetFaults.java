package io.gossip.applications;

import io.gossip.lab.Firewall;
import io.gossip.lab.Host;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Causes the faults and deployments of a {@link Fleet}, one after the other. */
final class FleetFaults {

  enum Kind {
    /** SIGTERM, and a new process. */
    DEPLOYMENT,
    /** {@code kill -9}, and a new process. */
    KILL,
    /** The host loses its power, and returns with the same address. */
    REBOOT,
    /** The same, but another service then runs there. */
    TAKEOVER,
    PAUSE,
    /** The cable of the host is out. */
    CABLE,
    /** The host loses some of its packets. */
    LOSS,
    /** A firewall drops all between the hosts before this one and the others. */
    CUT,
    /** It rejects all instead. */
    REJECTION;

    boolean endsProcess() {
      return compareTo(TAKEOVER) <= 0;
    }
  }

  /**
   * One fault.
   *
   * @param member the index of its member
   * @param seconds how long it lasts, or how long there is no process
   */
  record Event(Kind kind, int member, int seconds) {

    @Override
    public String toString() {
      return kind + " of " + member + " for " + seconds + " s";
    }
  }

  private static final String LOSS =
      "table inet loss { chain in { type filter hook input priority 0; iifname eth0 numgen random mod 100 < 30 drop; }; }";

  private final Fleet fleet;
  private final Map<Integer, Firewall> firewalls = new HashMap<>();

  FleetFaults(Fleet fleet) {
    this.fleet = fleet;
  }

  /** Returns when the fault is over. A new process has then been started, but is not ready. */
  void cause(Event event) {
    FleetMember member = fleet.members.get(event.member);
    if (event.kind.endsProcess()) {
      member.awaitReady();
    }
    fleet.ledger.during(
        event.kind,
        member.host.name(),
        () -> {
          Runnable end = begin(event, member);
          fleet.lab.pass(Duration.ofSeconds(event.seconds).plusMillis(1));
          end.run();
        });
  }

  /** Begins a fault, and returns what ends it. */
  private Runnable begin(Event event, FleetMember member) {
    Host host = member.host;
    String service = event.kind == Kind.TAKEOVER ? "other" : member.service();
    return switch (event.kind) {
      case DEPLOYMENT, KILL -> {
        member.stop(event.kind);
        yield () -> member.start(service);
      }
      case REBOOT, TAKEOVER -> {
        member.stop(event.kind);
        yield () -> {
          host.boot();
          member.start(service);
        };
      }
      case PAUSE -> {
        member.signal("STOP");
        yield () -> member.signal("CONT");
      }
      case CABLE -> {
        host.pullCable();
        yield host::restoreCable;
      }
      case LOSS -> {
        host.rules(LOSS);
        yield () -> host.rules("delete table inet loss");
      }
      case CUT -> {
        firewall(event.member).drops();
        yield firewall(event.member)::opens;
      }
      case REJECTION -> {
        firewall(event.member).rejects();
        yield firewall(event.member)::opens;
      }
    };
  }

  private Firewall firewall(int before) {
    List<Host> hosts = fleet.hosts;
    return firewalls.computeIfAbsent(
        before,
        size -> fleet.lab.firewall(hosts.subList(0, size), hosts.subList(size, hosts.size())));
  }
}
