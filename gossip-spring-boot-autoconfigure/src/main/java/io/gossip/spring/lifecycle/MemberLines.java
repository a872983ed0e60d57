package io.gossip.spring.lifecycle;

import io.gossip.membership.AddressText;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.TrailEntry;
import io.gossip.spring.transition.Transition;
import io.gossip.spring.transition.TransitionType;
import io.gossip.spring.transition.Transitions;
import java.net.InetSocketAddress;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Writes the log lines about members. Each line is a complete sentence, and has its parts as
 * key-value fields for structured logging.
 *
 * <p>The names of the fields begin with {@code gossip.}, because the Elastic Common Schema has its
 * own {@code event} and {@code service}, and Spring Boot fails on a line with a second {@code
 * service}.
 */
final class MemberLines {

  private static final String EVENT = "gossip.event";
  private static final String MEMBER = "gossip.member";
  private static final String MEMBERS = "gossip.members";
  private static final String REASON = "gossip.reason";

  private final Logger log;

  MemberLines(Logger log) {
    this.log = log;
  }

  /** Writes one line about an event, or none about an update that does not matter. */
  void write(MembershipEvent event, Membership view) {
    Level level = level(event);
    if (!log.isEnabledForLevel(level)) {
      return;
    }
    Transition transition = Transitions.of(event, view);
    if (transition == null) {
      return;
    }
    int members = view.members().size();
    LoggingEventBuilder line = withFields(log.atLevel(level), transition, members);
    if (event instanceof MembershipEvent.Failed failed && !failed.sinceFirstSign().isZero()) {
      line = line.addKeyValue("gossip.detectionMillis", failed.sinceFirstSign().toMillis());
    }
    line.log(sentence(transition, event, members));
    if (event instanceof MembershipEvent.Failed failed) {
      writeTrail(failed);
    }
  }

  private static Level level(MembershipEvent event) {
    return switch (TransitionType.of(event)) {
      case ZONE_UNREACHABLE -> Level.WARN;
      case JOINED, RESTARTED, LEFT, FAILED, ZONE_REACHABLE, CONNECTED -> Level.INFO;
      default -> Level.DEBUG;
    };
  }

  private static LoggingEventBuilder withFields(
      LoggingEventBuilder line, Transition transition, int members) {
    LoggingEventBuilder with =
        line.addKeyValue(EVENT, transition.type().name())
            .addKeyValue(MEMBER, transition.member())
            .addKeyValue(REASON, transition.reason())
            .addKeyValue(MEMBERS, members);
    if (transition.service() != null) {
      with = with.addKeyValue("gossip.service", transition.service());
    }
    if (!transition.zone().isEmpty()) {
      with = with.addKeyValue("gossip.zone", transition.zone());
    }
    return transition.by().isEmpty() ? with : with.addKeyValue("gossip.accusers", transition.by());
  }

  private static String sentence(Transition transition, MembershipEvent event, int members) {
    String id = transition.member();
    String now = size(members);
    return switch (transition.type()) {
      case JOINED -> id + joined(event) + " from " + AddressText.of(event.member().address()) + now;
      case RESTARTED ->
          id
              + " restarted at "
              + AddressText.of(event.member().address())
              + now
              + replaced((MembershipEvent.Restarted) event);
      case LEFT -> id + " left" + now;
      case FAILED -> id + " failed: " + transition.reason() + now;
      case SUSPECTED -> id + " is suspected: " + transition.reason();
      case RECOVERED -> id + " recovered: " + transition.reason();
      case UPDATED -> id + " was updated: " + transition.reason();
      case FORGOTTEN -> id + " is forgotten";
      case ZONE_UNREACHABLE -> "Zone " + transition.zone() + " is " + transition.reason();
      case ZONE_REACHABLE -> "Zone " + transition.zone() + " " + transition.reason();
      case CONNECTED -> "Connected to the cluster" + now;
      case ISOLATED, CONFLICT, RESYNC -> id + ": " + transition.reason();
    };
  }

  /** At another address, a restart cannot be told from a second process with the same id. */
  private static String replaced(MembershipEvent.Restarted event) {
    InetSocketAddress before = event.previous().address();
    return before.equals(event.member().address())
        ? ""
        : ". If its process at "
            + AddressText.of(before)
            + " still runs, two have the same gossip.node-id";
  }

  private static String joined(MembershipEvent event) {
    boolean restart = event instanceof MembershipEvent.Joined joined && joined.isRestart();
    return restart ? " restarted and joined" : " joined";
  }

  /** Writes the evidence trail of a failure that has its own line. */
  private void writeTrail(MembershipEvent.Failed failed) {
    if (!log.isDebugEnabled()) {
      return;
    }
    String id = failed.member().id().value();
    for (TrailEntry entry : failed.trail()) {
      log.atDebug()
          .addKeyValue(EVENT, "TRAIL")
          .addKeyValue(MEMBER, id)
          .addKeyValue("gossip.step", entry.step().name())
          .addKeyValue("gossip.by", entry.by())
          .addKeyValue("gossip.ageMillis", entry.age().toMillis())
          .addKeyValue(REASON, entry.detail())
          .log(id + ": " + entry);
    }
  }

  /** Writes one line about the changes that were too many for their own lines. */
  void writeRest(Object rest, int members) {
    log.atInfo()
        .addKeyValue(EVENT, "SUMMARY")
        .addKeyValue(MEMBERS, members)
        .log("Besides, " + rest + size(members));
  }

  /** Writes that events were dropped before they reached this log. */
  void writeResync(Membership view, int dropped) {
    int members = view.members().size();
    log.atInfo()
        .addKeyValue(EVENT, TransitionType.RESYNC.name())
        .addKeyValue("gossip.dropped", dropped)
        .addKeyValue(MEMBERS, members)
        .log(dropped + " changes were too fast to log" + size(members));
  }

  private static String size(int members) {
    return switch (members) {
      case 0 -> "; no member remains, as this node leaves too";
      case 1 -> "; 1 member";
      default -> "; " + members + " members";
    };
  }
}
