package io.gossip.spring.transition;

import io.gossip.membership.AddressText;
import io.gossip.membership.Member;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.LaneState;
import io.gossip.spring.service.ServiceRecord;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Describes those changes of a member that matter in the history: its address, its zone, and the
 * name, version and status of its service. Weights, metadata and the application's own state may
 * change very often and are left out.
 */
final class RelevantChanges {

  private final StringJoiner found = new StringJoiner("; ");

  private RelevantChanges() {}

  /** Returns the changes as text; {@code null} if none of them matters. */
  static @Nullable String between(Member before, Member now) {
    RelevantChanges changes = new RelevantChanges();
    changes.compare("address", AddressText.of(before.address()), AddressText.of(now.address()));
    changes.compare("zone", before.zone(), now.zone());
    if (!before.state().equals(now.state())) {
      changes.compare(offer(before), offer(now));
    }
    return changes.found.length() == 0 ? null : changes.found.toString();
  }

  /** Returns the service of a member, in a lane or not. */
  static @Nullable ServiceRecord offer(Member member) {
    GossipInstance instance = LaneState.instanceOf(member);
    return instance == null ? null : instance.service();
  }

  private void compare(@Nullable ServiceRecord before, @Nullable ServiceRecord now) {
    if (before == null && now == null) {
      return;
    }
    if (now == null) {
      found.add("service " + Objects.requireNonNull(before).serviceId() + " withdrawn");
    } else if (before == null) {
      found.add("service " + now.serviceId() + " announced as " + now.status());
    } else {
      compare("service", before.serviceId(), now.serviceId());
      compare("status", before.status().name(), now.status().name());
      compare("version", before.version(), now.version());
    }
  }

  private void compare(String what, @Nullable String before, @Nullable String now) {
    if (!Objects.equals(before, now)) {
      found.add(what + " from " + orNone(before) + " to " + orNone(now));
    }
  }

  private static String orNone(@Nullable String value) {
    return value == null || value.isEmpty() ? "none" : value;
  }
}
