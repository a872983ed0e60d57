package io.gossip.applications;

/** Eureka's own server, and a registration as Spring's client sends it. */
final class RealEureka {
  private RealEureka() {}

  static Application server() {
    return Application.compile(
        "eurekaserver.EurekaServer", Pom.of(Pom.cloud("netflix-eureka-server")));
  }

  static ApplicationProcess start(Application server, boolean cachesLists) {
    Ports ports = Ports.free();
    return server.start(
        "eureka",
        ports,
        "--eureka.instance.hostname=" + Ports.HOST,
        "--eureka.client.service-url.defaultZone=http://"
            + Ports.HOST
            + ":"
            + ports.http()
            + "/eureka/",
        "--eureka.client.register-with-eureka=false",
        "--eureka.client.fetch-registry=false",
        "--eureka.server.use-read-only-response-cache=" + cachesLists);
  }

  static String registration(String app, String id, int port) {
    return """
    {"instance":{"instanceId":"<id>","app":"<app>","hostName":"127.0.0.1","ipAddr":"127.0.0.1","status":"UP",
    "port":{"$":<port>,"@enabled":"true"},"securePort":{"$":443,"@enabled":"false"},"countryId":1,
    "dataCenterInfo":{"@class":"com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo","name":"MyOwn"},
    "leaseInfo":{"renewalIntervalInSecs":30,"durationInSecs":900},"metadata":{"zone":"a","management.port":"<port>"},
    "homePageUrl":"http://127.0.0.1:<port>/","statusPageUrl":"http://127.0.0.1:<port>/actuator/info",
    "healthCheckUrl":"http://127.0.0.1:<port>/actuator/health","vipAddress":"<app>","secureVipAddress":"<app>",
    "lastDirtyTimestamp":"1000"}}
    """
        .replace("<id>", id)
        .replace("<app>", app)
        .replace("<port>", Integer.toString(port));
  }
}
