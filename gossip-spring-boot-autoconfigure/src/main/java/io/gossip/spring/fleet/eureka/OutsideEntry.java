package io.gossip.spring.fleet.eureka;

import io.gossip.registry.Lease;
import io.gossip.spring.service.OutsideRegistration;
import java.util.List;
import java.util.Map;

/** A registered instance in Eureka's terms. Most of its fields stay encoded in the lease. */
record OutsideEntry(
    Lease lease,
    String app,
    String id,
    String status,
    List<String> virtualHosts,
    List<String> secureVirtualHosts,
    boolean hidesSecrets)
    implements ListedInstance {

  /** The fields that clients get as they were registered. */
  static final List<String> TEXTS =
      List.of(
          "appGroupName",
          "asgName",
          "homePageUrl",
          "statusPageUrl",
          "healthCheckUrl",
          "secureHealthCheckUrl",
          "vipAddress",
          "secureVipAddress");

  static final String AMAZON = "dataCenterInfo.metadata.";

  static OutsideEntry of(Lease lease, boolean hidesSecrets) {
    OutsideRegistration read = OutsideRegistration.of(lease);
    return new OutsideEntry(
        lease,
        read.app(),
        read.id(),
        read.status(),
        read.names("vipAddress"),
        read.names("secureVipAddress"),
        hidesSecrets);
  }

  @Override
  public boolean hasId(String asked) {
    return id.equals(asked);
  }

  @Override
  public boolean hasVirtualHost(String name, boolean isSecure) {
    return (isSecure ? secureVirtualHosts : virtualHosts).stream().anyMatch(name::equalsIgnoreCase);
  }

  @Override
  public void writeTo(DocumentWriter out) {
    OutsideRegistration read = OutsideRegistration.of(lease);
    long dirty = read.number(OutsideRegistration.DIRTY, Long.MAX_VALUE);
    Map<String, String> metadata = read.below(OutsideRegistration.METADATA);
    metadata.compute(STATUS_CAUSE, (key, own) -> read.statusCause());
    out.begin("instance");
    out.text("instanceId", id);
    out.text("hostName", read.text("hostName"));
    out.text("app", app);
    out.text("ipAddr", read.text("ipAddr"));
    out.text("status", status);
    out.text(DocumentWriter.OVERRIDE, read.override());
    InstanceParts.port(
        out, "port", read.port("port"), !read.text("port.@enabled").equalsIgnoreCase("false"));
    InstanceParts.port(out, "securePort", read.port("securePort"), read.isSecure());
    out.number("countryId", 1);
    InstanceParts.dataCenter(out, read.below(AMAZON));
    InstanceParts.lease(
        out, read.renewalSeconds(), lease.duration().toSeconds(), lease.writtenAt());
    InstanceParts.metadata(out, metadata, hidesSecrets);
    TEXTS.stream()
        .filter(read.fields()::containsKey)
        .forEach(name -> out.text(name, read.text(name)));
    out.text("isCoordinatingDiscoveryServer", "false");
    out.text("lastUpdatedTimestamp", Long.toString(lease.writtenAt()));
    out.text(OutsideRegistration.DIRTY, Long.toString(dirty == 0 ? lease.writtenAt() : dirty));
    out.text("actionType", "ADDED");
    out.end();
  }
}
