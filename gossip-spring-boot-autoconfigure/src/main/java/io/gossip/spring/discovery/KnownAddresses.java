package io.gossip.spring.discovery;

import io.gossip.membership.Identity;
import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.membership.NodeId;
import io.gossip.revocation.RevocationList;
import io.gossip.spring.service.OutsideInstance;
import io.gossip.spring.service.ServiceRecord;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * The addresses at which members of one view offer a service, whatever its status, and those of
 * members that departed recently. For these addresses the cluster knows more than another registry.
 * So it does for instances that have registered at a member. Immutable.
 *
 * <p>Several instances may register one address, that of a proxy. So a member that is not called
 * does not hide an entry whose id shows that it belongs to an instance outside the cluster.
 */
public final class KnownAddresses {

  /** An address at which a member offers the service with this name, in lower case. */
  private record Offer(String service, WebAddress address) {}

  private final Set<Offer> offers = new HashSet<>();

  /** The offers that stand for each entry at their address, whatever its id. */
  private final Set<Offer> forAnyId = new HashSet<>();

  /** The ids that present and departed members have in other registries. */
  private final Set<String> registeredIds = new HashSet<>();

  private final Set<String> presentIds = new HashSet<>();
  private final Map<WebAddress, Member> departed = new HashMap<>();
  private final RevocationList revocations;

  /** The member of each address and instance id; a present one goes before a departed one. */
  private final Map<String, Member> owners = new HashMap<>();

  KnownAddresses(Membership view, RevocationList revocations, List<OutsideInstance> outside) {
    this.revocations = revocations;
    for (Member member : view.departed()) {
      addresses(member).forEach(address -> departed.put(address, member));
      addRegisteredId(member);
    }
    for (Member member : view.members()) {
      String service = ServiceRecord.serviceId(member);
      if (service != null) {
        addRegisteredId(member);
        for (WebAddress address : addresses(member)) {
          Offer offer = new Offer(service.toLowerCase(Locale.ROOT), address);
          offers.add(offer);
          if (ServiceRecord.isUp(member) || ServiceRecord.registeredId(member) == null) {
            forAnyId.add(offer);
          }
          departed.remove(address);
        }
        presentIds.add(id(service, ServiceRecord.instanceId(member)));
      }
    }
    for (OutsideInstance each : outside) {
      ServiceRecord service = each.service();
      Offer offer = new Offer(service.serviceId().toLowerCase(Locale.ROOT), WebAddress.of(service));
      offers.add(offer);
      forAnyId.add(offer);
      presentIds.add(id(service.serviceId(), service.instanceId()));
    }
    if (!revocations.entries().isEmpty()) {
      view.departed().forEach(this::addOwner);
      view.members().forEach(this::addOwner);
    }
  }

  private void addRegisteredId(Member member) {
    String id = ServiceRecord.registeredId(member);
    if (id != null) {
      registeredIds.add(id);
    }
  }

  private void addOwner(Member member) {
    addresses(member).forEach(address -> owners.put(address.toString(), member));
    String service = ServiceRecord.serviceId(member);
    if (service != null) {
      owners.put(id(service, ServiceRecord.instanceId(member)), member);
    }
  }

  /** Returns whether this is the instance of a revoked member, or has a revoked id itself. */
  boolean isRevoked(ServiceInstance instance) {
    String id = Objects.requireNonNullElse(instance.getInstanceId(), "");
    Member owner = owners.get(WebAddress.of(instance).toString());
    if (owner == null) {
      owner = owners.get(id(String.valueOf(instance.getServiceId()), id));
    }
    return owner != null
        ? revocations.find(owner).isPresent()
        : NodeId.isValid(id) && revocations.find(new NodeId(id)).isPresent();
  }

  /**
   * Returns whether a member offers this instance under the name for which a registry has listed
   * it. The instance's own name may be another one: Eureka finds it by its virtual host name.
   */
  public boolean belongsToMember(String service, ServiceInstance instance) {
    Offer offer = new Offer(service.toLowerCase(Locale.ROOT), WebAddress.of(instance));
    return (hasIdOfNoMember(instance) ? forAnyId : offers).contains(offer)
        || (instance.getInstanceId() != null
            && presentIds.contains(id(service, instance.getInstanceId())));
  }

  /**
   * Returns the last member that offered a service at the address of this instance and has
   * departed; {@code null} if there was none, if another member has the address now, or if the id
   * shows another instance.
   */
  public @Nullable Identity departed(ServiceInstance instance) {
    Member member = departed.get(WebAddress.of(instance));
    return member == null
            || (ServiceRecord.registeredId(member) != null && hasIdOfNoMember(instance))
        ? null
        : member.identity();
  }

  private boolean hasIdOfNoMember(ServiceInstance instance) {
    return instance.getInstanceId() != null && !registeredIds.contains(instance.getInstanceId());
  }

  private static String id(String service, String instance) {
    return service.toLowerCase(Locale.ROOT) + '/' + instance;
  }

  /**
   * Returns the address at which a member's service is called, and those under which other
   * registries know it.
   */
  private static List<WebAddress> addresses(Member member) {
    return WebAddress.parseAll(ServiceRecord.addresses(member));
  }
}
