package io.gossip.spring.eureka;

import io.gossip.MembershipListener;
import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.revocation.RevocationList;
import io.gossip.spring.service.FirstView;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.swim.SwimReport.Phase;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The instances of the members, and whether a client may replace its list by them. Thread-safe. */
public final class MemberInstances implements MembershipListener {

  /** Limits how often the list is rebuilt while the view keeps changing. */
  private static final Duration LEAST_LIFETIME = Duration.ofMillis(500);

  private record Reading(List<ListedInstance> instances, InstanceList list, Instant at) {}

  private final Supplier<Membership> view;
  private final Supplier<Phase> phase;
  private final GossipServices services;
  private final boolean hidesSecrets;
  private final InstantSource clock;
  private final FirstView firstView;
  private @Nullable Reading last;

  /** It stays true when the dead are forgotten. */
  private boolean hasLostServiceInIsolation;

  /** Lists what a node with this view and phase knows. It needs all events of that node. */
  public MemberInstances(
      Supplier<Membership> view,
      Supplier<Phase> phase,
      BiConsumer<String, String> announce,
      GossipServices services,
      boolean hidesSecrets,
      InstantSource clock) {
    this.view = view;
    this.phase = phase;
    this.services = services;
    this.hidesSecrets = hidesSecrets;
    this.clock = clock;
    this.firstView = new FirstView(clock, announce);
  }

  @Override
  public void onEvent(MembershipEvent event, Membership after) {
    firstView.onEvent(event, after);
    noteChange();
  }

  @Override
  public void onResync(Membership after, int dropped) {
    firstView.onResync(after, dropped);
    noteChange();
  }

  /** Returns why clients should keep their lists, as a sentence; {@code null} if they need not. */
  synchronized @Nullable String whyIncomplete() {
    noteIsolation();
    String why =
        hasLostServiceInIsolation
            ? "This node is isolated, and has lost all instances of a service. Ask another member"
            : firstView.whyIncomplete(view.get(), phase.get());
    if (why != null) {
      last = null;
    }
    return why;
  }

  synchronized InstanceList list() {
    Instant now = clock.instant();
    if (last == null || Duration.between(last.at, now).abs().compareTo(LEAST_LIFETIME) >= 0) {
      RevocationList revoked = services.revocations();
      List<ListedInstance> instances =
          services.peek().all().stream()
              .filter(each -> each.service().port() > 0 && revoked.find(each.member()).isEmpty())
              .map(each -> ListedInstance.of(each, hidesSecrets))
              .toList();
      last =
          new Reading(
              instances,
              last != null && last.instances.equals(instances)
                  ? last.list
                  : new InstanceList(instances),
              now);
    }
    return last.list;
  }

  /** A standby member gets no requests, so events must trigger its announcement. */
  private void noteChange() {
    noteIsolation();
    if (phase.get() == Phase.JOINED) {
      firstView.announceIfComplete(view.get());
    }
  }

  private synchronized void noteIsolation() {
    Phase now = phase.get();
    hasLostServiceInIsolation =
        (now == Phase.ISOLATED || now == Phase.JOINING)
            && (hasLostServiceInIsolation
                || view.get().departed().stream().anyMatch(this::wasLastOfItsService));
  }

  private boolean wasLastOfItsService(Member member) {
    String service = ServiceRecord.serviceId(member);
    return member.status() == MemberStatus.DEAD
        && service != null
        && services.peek().instances(service).isEmpty();
  }
}
