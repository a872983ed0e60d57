package io.gossip.compatibility;

/** Registrations as Eureka's clients send them. No process listens at their addresses. */
final class Registrations {

  private Registrations() {}

  /** Returns one in JSON for the instance {@code <service>-1}, with all usual fields. */
  static String json(String service, int port) {
    return """
    {"instance": {
      "app": "$service", "instanceId": "$service-1", "vipAddress": "$service", "secureVipAddress": "$service",
      "hostName": "127.0.0.9", "ipAddr": "127.0.0.9", "status": "UP",
      "port": {"$": $port, "@enabled": "true"}, "securePort": {"$": 443, "@enabled": "false"},
      "homePageUrl": "http://127.0.0.9:$port/",
      "statusPageUrl": "http://127.0.0.9:$port/actuator/info",
      "healthCheckUrl": "http://127.0.0.9:$port/actuator/health",
      "dataCenterInfo": {"@class": "com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo", "name": "MyOwn"},
      "leaseInfo": {"renewalIntervalInSecs": 100, "durationInSecs": 600},
      "metadata": {"zone": "b", "management.port": "$port", "team": "Küche & Co"},
      "lastDirtyTimestamp": "1000"
    }}
    """
        .replace("$service", service)
        .replace("$port", String.valueOf(port));
  }

  /** Returns one in XML for the instance {@code <service>-1}, with few fields and TLS. */
  static String xml(String service, int port) {
    return """
    <instance>
      <app>$service</app><instanceId>$service-1</instanceId><vipAddress>$service</vipAddress>
      <hostName>127.0.0.10</hostName><ipAddr>127.0.0.10</ipAddr><status>UP</status>
      <port enabled="false">80</port><securePort enabled="true">$port</securePort>
      <dataCenterInfo><name>MyOwn</name></dataCenterInfo>
      <leaseInfo><durationInSecs>600</durationInSecs></leaseInfo>
    </instance>
    """
        .replace("$service", service)
        .replace("$port", String.valueOf(port));
  }
}
