package io.gossip.spring.eureka;

import io.gossip.spring.actuate.MetadataSecrets;
import io.gossip.spring.service.CallerMetadata;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.ManagementAddress;
import io.gossip.spring.service.ServiceRecord;
import io.netty.util.NetUtil;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * The instance of a member in Eureka's terms.
 *
 * @param id unique within its application
 */
record ListedInstance(String id, GossipInstance instance, boolean hidesSecrets) {

  private static final String DATA_CENTER =
      "com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo";

  /** A random node id is not used, because Prometheus would begin new series at each restart. */
  static ListedInstance of(GossipInstance instance, boolean hidesSecrets) {
    String id = instance.service().instanceId();
    if (id.equals(instance.member().id().value())) {
      id = Objects.requireNonNullElse(ServiceRecord.registeredId(instance.member()), "");
    }
    ListedInstance named = new ListedInstance(id, instance, hidesSecrets);
    return id.isBlank() ? named.namedByPlace() : named;
  }

  ListedInstance namedByPlace() {
    return new ListedInstance(place(), instance, hidesSecrets);
  }

  String place() {
    return instance.service().host() + ":" + vipAddress() + ":" + instance.service().port();
  }

  boolean hasId(String asked) {
    return id.equals(asked) || instance.member().id().value().equals(asked);
  }

  String app() {
    return vipAddress().toUpperCase(Locale.ROOT);
  }

  String vipAddress() {
    return instance.service().serviceId();
  }

  /** Clients know no weight of 0, and refuse a whole list for one status that they do not know. */
  String status() {
    return switch (instance.service().status()) {
      case UP -> instance.service().weight() > 0 ? "UP" : "OUT_OF_SERVICE";
      case STARTING -> "STARTING";
      case OUT_OF_SERVICE -> "OUT_OF_SERVICE";
      case DOWN, LEAVING -> "DOWN";
    };
  }

  /** Spring's clients refuse a whole list for one field that they do not know, too. */
  void writeTo(DocumentWriter out) {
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
    out.text(DocumentWriter.OVERRIDE, "UNKNOWN");
    writePort(out, "port", service.port(), !isSecure); // Prometheus uses it in any case
    writePort(out, "securePort", isSecure ? service.port() : 443, isSecure);
    out.number("countryId", 1);
    out.begin("dataCenterInfo");
    out.attribute("class", DATA_CENTER);
    out.text("name", "MyOwn");
    out.end();
    writeLease(out, started);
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

  private static void writePort(DocumentWriter out, String name, int port, boolean isEnabled) {
    out.begin(name);
    out.attribute("enabled", Boolean.toString(isEnabled));
    out.content(port);
    out.end();
  }

  /** A member has no lease, but clients expect these fields. */
  private static void writeLease(DocumentWriter out, long started) {
    out.begin("leaseInfo");
    out.number("renewalIntervalInSecs", 30);
    out.number("durationInSecs", 90);
    out.number("registrationTimestamp", started);
    out.number("lastRenewalTimestamp", started);
    out.number("evictionTimestamp", 0);
    out.number("serviceUpTimestamp", started);
    out.end();
  }

  private void writeMetadata(DocumentWriter out, ManagementAddress management) {
    Map<String, String> metadata = CallerMetadata.of(instance);
    metadata.put("management.port", Integer.toString(management.port()));
    metadata.remove("@class"); // clients would take it for the type of the map
    metadata.remove("");
    out.begin("metadata");
    (hidesSecrets ? MetadataSecrets.hide(metadata) : metadata).forEach(out::entry);
    out.end();
  }
}
