package io.gossip.spring.fleet.eureka;

import io.gossip.spring.service.CallerMetadata;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.ManagementAddress;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.spring.service.StatusCause;
import io.netty.util.NetUtil;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * The instance of a member in Eureka's terms.
 *
 * @param id unique within its application
 */
record MemberEntry(String id, GossipInstance instance, boolean hidesSecrets)
    implements ListedInstance {

  /** A random node id is not used, because Prometheus would begin new series at each restart. */
  static MemberEntry of(GossipInstance instance, boolean hidesSecrets) {
    String id = instance.service().instanceId();
    if (id.equals(instance.member().id().value())) {
      id = Objects.requireNonNullElse(ServiceRecord.registeredId(instance.member()), "");
    }
    MemberEntry named = new MemberEntry(id, instance, hidesSecrets);
    return id.isBlank() ? named.namedByPlace() : named;
  }

  MemberEntry namedByPlace() {
    return new MemberEntry(place(), instance, hidesSecrets);
  }

  String place() {
    return instance.service().host() + ":" + vipAddress() + ":" + instance.service().port();
  }

  @Override
  public boolean hasId(String asked) {
    return id.equals(asked)
        || instance.member().id().value().equals(asked)
        || asked.equals(ServiceRecord.registeredId(instance.member()));
  }

  @Override
  public boolean hasVirtualHost(String name, boolean isSecure) {
    return vipAddress().equalsIgnoreCase(name);
  }

  @Override
  public String app() {
    return vipAddress().toUpperCase(Locale.ROOT);
  }

  String vipAddress() {
    return instance.service().serviceId();
  }

  /** Clients know no weight of 0. */
  @Override
  public String status() {
    return switch (instance.service().status()) {
      case UP -> instance.service().weight() > 0 ? "UP" : "OUT_OF_SERVICE";
      case STARTING -> "STARTING";
      case OUT_OF_SERVICE -> "OUT_OF_SERVICE";
      case DOWN, LEAVING -> "DOWN";
    };
  }

  @Override
  public void writeTo(DocumentWriter out) {
    ServiceRecord service = instance.service();
    ManagementAddress management = ManagementAddress.of(service);
    boolean isSecure = service.scheme().equals("https");
    long started = instance.member().generation();
    out.begin("instance");
    out.text("instanceId", id);
    out.text("hostName", service.uriHost());
    out.text("app", app());
    out.text("ipAddr", ipAddress());
    out.text("status", status());
    out.text(
        DocumentWriter.OVERRIDE,
        StatusCause.isByOperator(instance.member()) ? status() : "UNKNOWN");
    InstanceParts.port(out, "port", service.port(), !isSecure); // Prometheus uses it in any case
    InstanceParts.port(out, "securePort", isSecure ? service.port() : 443, isSecure);
    out.number("countryId", 1);
    InstanceParts.dataCenter(out, Map.of());
    InstanceParts.lease(out, 30, 90, started); // a member has none, but clients expect it
    writeMetadata(out, management);
    out.text("homePageUrl", service.uri() + "/");
    out.text("statusPageUrl", management.url("info"));
    out.text(
        "healthCheckUrl", management.url(service.metadata().getOrDefault("health.path", "health")));
    out.text("vipAddress", vipAddress());
    out.text("secureVipAddress", vipAddress());
    out.text("isCoordinatingDiscoveryServer", "false");
    out.text("lastUpdatedTimestamp", Long.toString(started));
    out.text("lastDirtyTimestamp", "0"); // tells the member itself that this is no registration
    out.text("actionType", "ADDED");
    out.end();
  }

  private String ipAddress() {
    String host = instance.service().host();
    return NetUtil.createByteArrayFromIpAddressString(host) != null
        ? host
        : NetUtil.toAddressString(instance.member().address().getAddress());
  }

  private void writeMetadata(DocumentWriter out, ManagementAddress management) {
    Map<String, String> metadata = CallerMetadata.of(instance);
    metadata.put("management.port", Integer.toString(management.port()));
    if (StatusCause.isByOperator(instance.member())) {
      metadata.put(STATUS_CAUSE, String.valueOf(StatusCause.of(instance.member())));
    }
    InstanceParts.metadata(out, metadata, hidesSecrets);
  }
}
