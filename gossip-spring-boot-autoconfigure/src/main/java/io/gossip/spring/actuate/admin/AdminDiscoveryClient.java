package io.gossip.spring.actuate.admin;

import io.gossip.GossipNode;
import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.spring.discovery.GossipServiceInstance;
import io.gossip.spring.discovery.ListedMember;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.spring.service.ServiceStatus;
import io.gossip.spring.support.tasks.Background;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.ApplicationEventPublisher;

/**
 * The discovery client of Spring Boot Admin's server. It lists a member for a short time after it
 * has crashed or become unhealthy, because Admin notifies only of what its own check finds.
 * Thread-safe.
 */
public class AdminDiscoveryClient implements DiscoveryClient, DisposableBean {

  /** Twice the time for which Admin waits for an instance that does not answer. */
  private static final Duration KEPT = Duration.ofSeconds(20);

  /** Admin checks an instance at once when its metadata change. */
  private static final String MARK = "gossip.unavailable";

  /** A member that Admin was given. Its time is {@code null} while it can be called. */
  private record Shown(ServiceInstance instance, Member member, @Nullable Long missingSince) {}

  private final DiscoveryClient client;
  private final GossipNode node;
  private final ApplicationEventPublisher events;
  private final Background background = new Background("gossip-admin");
  private final Map<String, Map<URI, Shown>> shown = new HashMap<>();

  /** Creates it on top of the application's client. */
  public AdminDiscoveryClient(
      DiscoveryClient client, GossipNode node, ApplicationEventPublisher events) {
    this.client = client;
    this.node = node;
    this.events = events;
    background.start();
  }

  @Override
  public String description() {
    return client.description();
  }

  @Override
  public List<String> getServices() {
    Set<String> names = new LinkedHashSet<>(client.getServices());
    synchronized (shown) {
      names.addAll(shown.keySet());
    }
    return List.copyOf(names);
  }

  @Override
  public List<ServiceInstance> getInstances(String serviceId) {
    List<ServiceInstance> found = new ArrayList<>(client.getInstances(serviceId));
    synchronized (shown) {
      Map<URI, Shown> missing = new HashMap<>(shown.getOrDefault(serviceId, Map.of()));
      Map<URI, Shown> now = new HashMap<>();
      for (ServiceInstance each : found) {
        missing.remove(each.getUri());
        GossipServiceInstance ours = GossipServiceInstance.of(each);
        if (ours != null) {
          Member member = ours.instance().member();
          missing.values().removeIf(former -> former.member.identity().equals(member.identity()));
          now.put(each.getUri(), new Shown(each, member, null));
        }
      }
      missing.values().stream()
          .filter(this::needsCheck)
          .map(this::marked)
          .forEach(each -> {
            now.put(each.instance.getUri(), each);
            found.add(each.instance);
          });
      shown.compute(serviceId, (name, former) -> now.isEmpty() ? null : now);
    }
    return found;
  }

  private boolean needsCheck(Shown missing) {
    if (missing.missingSince != null
        && System.nanoTime() - missing.missingSince >= KEPT.toNanos()) {
      return false;
    }
    Member member = current(missing.member);
    ServiceRecord service = ServiceRecord.read(member);
    return member.status() != MemberStatus.LEFT
        && service != null
        && service.status() != ServiceStatus.LEAVING
        && node.revocations().list().find(member).isEmpty();
  }

  private Member current(Member member) {
    Membership view = node.members();
    return view.find(member.id())
        .or(() -> view.departed().stream().filter(each -> each.id().equals(member.id())).findAny())
        .orElse(member);
  }

  private Shown marked(Shown missing) {
    if (missing.missingSince != null) {
      return missing;
    }
    long now = System.nanoTime();
    background.after(
        () -> events.publishEvent(new HeartbeatEvent(this, "gossip:" + UUID.randomUUID())), KEPT);
    return new Shown(withMark(missing.instance), missing.member, now);
  }

  private static ServiceInstance withMark(ServiceInstance instance) {
    ServiceInstance changeable =
        instance instanceof ListedMember // made for one look-up
            ? instance
            : new DefaultServiceInstance(
                instance.getInstanceId(),
                instance.getServiceId(),
                instance.getHost(),
                instance.getPort(),
                instance.isSecure(),
                new HashMap<>(instance.getMetadata()));
    Objects.requireNonNull(changeable.getMetadata()).put(MARK, "true");
    return changeable;
  }

  @Override
  public void destroy() {
    background.stop();
  }
}
