package io.gossip.spring.fleet.dns;

import io.gossip.MembershipListener;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.registry.Lease;
import io.gossip.spring.service.CallerChoice;
import io.gossip.spring.service.FirstView;
import io.gossip.spring.service.FirstWait;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.LastOutsideInstances;
import io.gossip.spring.service.OutsideDirectory;
import io.gossip.spring.service.OutsideInstance;
import io.gossip.spring.service.OutsideRegistration;
import io.gossip.spring.service.Reconnection;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.spring.service.Suspects;
import io.gossip.swim.SwimReport.Phase;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The instances that this member would call, and whether a proxy can rely on them. Thread-safe. */
public final class ListedServices implements MembershipListener {

  private final Supplier<Membership> view;
  private final Supplier<Phase> phase;
  private final GossipServices services;
  private final LastOutsideInstances registered;
  private final CallerChoice choice;
  private final FirstView firstView;
  private final Reconnection reconnection;
  private @Nullable OutsideDirectory addressesOf;
  private Map<String, String> addresses = Map.of();

  /** Lists what a node with this view and phase knows. It needs all events of that node. */
  public ListedServices(
      Supplier<Membership> view,
      Supplier<Phase> phase,
      GossipServices services,
      CallerChoice choice,
      FirstWait wait) {
    InstantSource clock = wait.clock();
    this.view = view;
    this.phase = phase;
    this.services = services;
    this.registered = new LastOutsideInstances(services, clock);
    this.choice = choice;
    this.reconnection = new Reconnection(clock);
    this.firstView = new FirstView(wait, (key, value) -> {}); // DNS gives no whole list
  }

  @Override
  public void onEvent(MembershipEvent event, Membership after) {
    firstView.onEvent(event, after);
    reconnection.follow(phase.get());
  }

  @Override
  public void onResync(Membership after, int dropped) {
    firstView.onResync(after, dropped);
    reconnection.follow(phase.get());
  }

  /** Notices the loss of a service even if nobody asks for it. */
  void followRegistrations() {
    registered.current();
  }

  boolean knowsCluster() {
    return firstView.isUsable(view.get(), phase.get());
  }

  /** Returns why no service is answered; {@code null} if this node knows the cluster. */
  @Nullable String whyUnknown() {
    return knowsCluster() ? null : firstView.whyIncomplete(view.get(), phase.get());
  }

  /** Returns the IP address that an outside instance has registered beside this host name. */
  synchronized @Nullable InetAddress registeredAddress(String host) {
    OutsideDirectory present = registered.current();
    if (!present.equals(addressesOf)) {
      addressesOf = present;
      addresses = new HashMap<>();
      for (Lease lease : present.leases()) {
        OutsideRegistration each = OutsideRegistration.of(lease);
        addresses.put(each.text("hostName"), each.text("ipAddr"));
      }
    }
    return NetUtil.createInetAddressFromIpAddressString(addresses.getOrDefault(host, ""));
  }

  Set<String> names() {
    return registered.allNames();
  }

  List<ServiceRecord> instances(String service) {
    List<OutsideInstance> outside =
        registered.of(service, !services.peek().instances(service).isEmpty());
    List<ServiceRecord> called =
        outside.stream()
            .filter(each -> !choice.avoids(each))
            .map(OutsideInstance::service)
            .toList();
    List<GossipInstance> members =
        called.isEmpty()
            ? members(service)
            : services.peek().instances(service).stream().filter(this::isSound).toList();
    return Stream.concat(members.stream().map(GossipInstance::service), called.stream()).toList();
  }

  private boolean isSound(GossipInstance member) {
    return choice.whyAvoided(member) == null && (choice.includesSuspects() || !member.isSuspect());
  }

  private List<GossipInstance> members(String service) {
    List<GossipInstance> all = services.peek().instances(service);
    List<GossipInstance> called =
        all.stream().filter(each -> choice.whyAvoided(each) == null).toList();
    List<GossipInstance> listed = called.isEmpty() ? all : called; // the view may just have changed
    return choice.includesSuspects() ? listed : Suspects.avoid(listed);
  }

  /** Returns whether a service may lack instances only because this node is new or cut off. */
  boolean mayRunElsewhere(String service) {
    if (!firstView.hasWaitedForOthers(view.get(), phase.get())) {
      return true;
    }
    Phase now = phase.get();
    return switch (reconnection.isUnderWay(now) ? Phase.JOINING : now) {
      case JOINING -> !hasDeparted(service, MemberStatus.LEFT); // it may have forgotten the dead
      case ISOLATED -> hasDeparted(service, MemberStatus.DEAD);
      default -> false;
    };
  }

  private boolean hasDeparted(String service, MemberStatus how) {
    return view.get().departed().stream()
        .anyMatch(each ->
            each.status() == how && service.equalsIgnoreCase(ServiceRecord.serviceId(each)));
  }
}
