package io.gossip.applications;

import io.gossip.lab.Firewall;
import io.gossip.lab.Host;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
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
    /** {@code kill -9}, and no new process. */
    REMOVAL,
    /** A new process on another host, and SIGTERM for the old one when that is ready. */
    OVERLAP,
    /** While the caller is paused, an instance stops, and one of staging takes its host. */
    REUSE_IN_PAUSE,
    /** The same, while the cable of the caller is out. */
    REUSE_IN_CUT,
    /**
     * The caller stops, and its job goes on. Meanwhile an instance is replaced with an overlap, and
     * another service takes its host.
     */
    JOINT_DEPLOYMENT,
    /** Each member is refreshed with a new key, one after the other. */
    NEW_KEY,
    /** The database of the seeds answers no login, and then fails over. */
    STALL,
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
      return compareTo(JOINT_DEPLOYMENT) <= 0;
    }

    boolean leavesHostToOther() {
      return this == TAKEOVER || this == REUSE_IN_PAUSE || this == REUSE_IN_CUT;
    }

    boolean needsSpareHost() {
      return this == OVERLAP || this == JOINT_DEPLOYMENT;
    }

    boolean isInGoodOrder() {
      return this == DEPLOYMENT || this == NEW_KEY || needsSpareHost();
    }
  }

  /**
   * One fault.
   *
   * @param member the index of its member
   * @param seconds how long it lasts, how long there is no process, or how long there are two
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
    String service = event.kind == Kind.TAKEOVER ? Fleet.OTHER : member.service();
    return switch (event.kind) {
      case DEPLOYMENT, KILL -> {
        stop(member, event.kind);
        yield () -> member.start(service);
      }
      case REBOOT, TAKEOVER -> {
        stop(member, event.kind);
        yield () -> {
          host.boot();
          member.start(service);
        };
      }
      case REMOVAL -> {
        stop(member, Kind.KILL);
        yield () -> {};
      }
      case OVERLAP -> {
        startSuccessor(event.member);
        yield () -> stop(member, Kind.DEPLOYMENT);
      }
      case REUSE_IN_PAUSE, REUSE_IN_CUT -> {
        Kind away = event.kind == Kind.REUSE_IN_PAUSE ? Kind.PAUSE : Kind.CABLE;
        FleetMember caller = fleet.members.get(0);
        fleet.ledger.during(
            away,
            caller.host.name(),
            () -> {
              Runnable end = begin(new Event(away, 0, 0), caller);
              stop(member, Kind.DEPLOYMENT);
              member.start(Fleet.STAGING);
              member.awaitReady();
              end.run();
            });
        yield () -> {};
      }
      case JOINT_DEPLOYMENT -> beginJointDeployment(event.member);
      case NEW_KEY -> {
        fleet.writeKey(newKey());
        member.refresh();
        yield () -> fleet.running().forEach(FleetMember::refresh);
      }
      case STALL -> {
        fleet.database().stall();
        yield fleet.database()::failOver;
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

  private Runnable beginJointDeployment(int index) {
    FleetMember caller = fleet.members.get(0);
    FleetMember old = fleet.members.get(index);
    caller.beginStop(Kind.DEPLOYMENT);
    startSuccessor(index);
    fleet.lab.pass(Duration.ofSeconds(1));
    stop(old, Kind.DEPLOYMENT);
    old.start(Fleet.OTHER);
    old.awaitReady();
    return () -> {
      caller.endJob();
      caller.awaitEnd();
      caller.start(caller.service());
    };
  }

  /** Lets a process on a spare host take the place of a member, and waits until it is ready. */
  private void startSuccessor(int index) {
    FleetMember old = fleet.members.get(index);
    if (fleet.setup.hasFixedIds()) {
      fleet.ledger.replaced(old.life());
    }
    fleet.members.add(old);
    fleet.members.set(index, old.copyOn(fleet.spareHosts.remove()));
    fleet.members.get(index).awaitReady();
  }

  private void stop(FleetMember member, Kind kind) {
    boolean isInstance = member.service().equals(Fleet.STOCK);
    long drained = System.currentTimeMillis() + fleet.setup.drainSeconds() * 1_000L;
    if (kind == Kind.DEPLOYMENT && !isInstance) {
      member.endJob();
    }
    member.beginStop(kind);
    if (kind == Kind.DEPLOYMENT && isInstance) {
      Runnable pause = () -> fleet.lab.pass(Duration.ofMillis(200));
      fleet.ledger.refusedOutsider(fleet.outsider.callUntil(drained, member.host, pause));
    }
    member.awaitEnd();
  }

  private static String newKey() {
    byte[] key = new byte[32];
    new SecureRandom().nextBytes(key);
    return Base64.getEncoder().encodeToString(key);
  }

  private Firewall firewall(int before) {
    List<Host> hosts = fleet.hosts;
    return firewalls.computeIfAbsent(
        before,
        size -> fleet.lab.firewall(hosts.subList(0, size), hosts.subList(size, hosts.size())));
  }
}
