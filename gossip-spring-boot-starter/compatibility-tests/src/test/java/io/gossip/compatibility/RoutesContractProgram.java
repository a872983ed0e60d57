package io.gossip.compatibility;

import static org.awaitility.Awaitility.await;

import io.gossip.spring.owner.OwnershipChangedEvent;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.http.HttpHeaders;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs a member that answers Eureka's clients, DNS queries and Prometheus, with the jars of a
 * version that can, and prints its {@link Contract} with the answers. All instances have fixed
 * addresses, so that each run prints the same.
 */
final class RoutesContractProgram {

  private static final String TARGETS = "GET /actuator/gossiptargets";
  private static final String COVERS = "/eureka/apps/COVERS/covers-1";
  private static final String BOOKS = "/eureka/apps/BOOKS/books-1";
  private static final String PASSWORD =
      "Basic " + HttpHeaders.encodeBasicAuth("fleet", "secret", null);

  private final Contract contract = new Contract();
  private final Http eureka = new Http(Applications.freePort(), Map.of("Authorization", PASSWORD));
  private final Http web = new Http(Applications.freePort());
  private final int dnsPort = Applications.freePort();

  public static void main(String[] args) throws IOException {
    Awaitility.setDefaultTimeout(Duration.ofMinutes(2)); // a new cluster lists after a minute
    new RoutesContractProgram().run(Path.of(args[0]));
    System.exit(0);
  }

  private void run(Path folder) throws IOException {
    ConfigurableApplicationContext answering = startMembers(folder);
    addEureka("POST /eureka/apps/COVERS", Http.JSON, Registrations.json("covers", 3000));
    addEureka("POST /eureka/apps/INK", Http.XML, Registrations.xml("ink", 3443));
    await().until(() -> eureka.status("GET /eureka/apps") == 200 && web.status(TARGETS) == 200);
    await().until(() -> ask("none.gossip.internal", Type.A, false).getRcode() == Rcode.NXDOMAIN);

    addEurekaReads();
    addEurekaHeaders("no password", Map.of(), "WWW-Authenticate");
    addEurekaHeaders(
        "gzip", Map.of("Authorization", PASSWORD, "Accept-Encoding", "gzip"), "Content-Encoding");
    addDnsAnswers();
    for (String request :
        List.of(TARGETS, TARGETS + "?service=BOOKS,ink", TARGETS + "?service=no")) {
      AnswerValues.of(web.send(request, Http.JSON, ""))
          .forEach(each -> contract.addRoute("targets " + request, each));
    }
    addEurekaWrites();

    contract.awaitEvent("OutsideInstancesChangedEvent");
    contract.awaitEvent("OwnershipChangedEvent");
    contract.addEndpoints(answering);
    // The other programs have all other meters. Here it is chance which statuses get a gauge.
    contract.addMeters(answering.getBean(MeterRegistry.class), "gossip.dns.");
    contract.addMeters(answering.getBean(MeterRegistry.class), "gossip.eureka.");
    contract.addAnswer(answering, "gossipinstances");
    contract.addAnswer(
        "gossipsettings",
        JsonMapper.shared()
            .readTree(web.post("/actuator/gossipsettings", "{'key':'shop.limit','value':'5'}")));
    contract.print();
  }

  private ConfigurableApplicationContext startMembers(Path folder) {
    ConfigurableApplicationContext answering =
        Applications.start(
            Application.class,
            WebApplicationType.SERVLET,
            "registry",
            contract::addEvent,
            List.of(
                "--server.port=" + web.port(),
                "--gossip.eureka.port=" + eureka.port(),
                "--gossip.eureka.username=fleet",
                "--gossip.eureka.password=secret",
                "--gossip.dns.port=" + dnsPort,
                "--gossip.instance.register=false",
                "--gossip.settings.keys=shop.*",
                "--gossip.settings.file=" + folder.resolve("settings.json"),
                "--management.endpoint.gossipsettings.access=unrestricted"));
    Applications.start(
        Application.class,
        WebApplicationType.SERVLET,
        "books",
        event -> {},
        List.of(
            "--gossip.seeds=127.0.0.1:" + Applications.port(answering),
            "--gossip.instance.instance-id=books-1",
            "--gossip.instance.host=127.0.0.8",
            "--gossip.instance.port=8080",
            "--gossip.instance.ports.grpc=9090",
            "--gossip.instance.zone=a",
            "--gossip.instance.region=eu",
            "--gossip.instance.version=1.4",
            "--gossip.instance.weight=3",
            "--gossip.instance.metadata.team=Küche & Co",
            "--gossip.instance.metadata.api-token=secret"));
    return answering;
  }

  private void addEurekaReads() {
    for (String type : List.of(Http.JSON, Http.XML)) {
      Stream.of(
              "apps",
              "apps/",
              "v2/apps",
              "apps/delta",
              "apps/BOOKS",
              "apps/covers",
              "apps/NONE",
              "apps/BOOKS/books-1",
              "apps/INK/ink-1",
              "apps/INK/none",
              "instances/covers-1",
              "instances/none",
              "vips/books",
              "vips/none",
              "svips/covers")
          .forEach(path -> addEureka("GET /eureka/" + path, type, ""));
    }
  }

  private void addEurekaHeaders(String name, Map<String, String> sent, String answered) {
    HttpResponse<String> answer =
        new Http(eureka.port(), sent).send("GET /eureka/apps", Http.JSON, "");
    contract.addRoute("eureka list with " + name, "status: " + answer.statusCode());
    contract.addRoute(
        "eureka list with " + name,
        answered + ": " + answer.headers().firstValue(answered).orElseThrow());
  }

  private void addEurekaWrites() {
    addEureka("POST /eureka/apps/BROKEN", Http.JSON, "{");
    addEureka("POST /eureka/apps/BOOKS", Http.JSON, Registrations.json("books", 3001));
    Stream.of(
            "PUT " + COVERS + "?status=UP&lastDirtyTimestamp=1000",
            "PUT " + COVERS + "?status=UP&lastDirtyTimestamp=2000",
            "PUT /eureka/apps/COVERS/none",
            "PUT " + COVERS + "/status?value=NONE",
            "PUT " + BOOKS + "/metadata?colour=red",
            "DELETE " + BOOKS,
            "DELETE /eureka/apps/COVERS/none")
        .forEach(request -> addEureka(request, Http.JSON, ""));
    addChange("PUT " + COVERS + "/metadata?colour=red", COVERS, "/metadata/colour", "red");
    for (String instance : List.of(COVERS, BOOKS)) {
      addChange(
          "PUT " + instance + "/status?value=OUT_OF_SERVICE",
          instance,
          "/status",
          "OUT_OF_SERVICE");
      addChange("DELETE " + instance + "/status?value=UP", instance, "/status", "UP");
    }
    addEureka("DELETE /eureka/apps/INK/ink-1", Http.JSON, "");
    await().until(() -> eureka.status("PUT /eureka/apps/INK/ink-1") == 404);
  }

  /** Adds the answer to a write, and the instance as it is listed once this field has changed. */
  private void addChange(String request, String instance, String field, String value) {
    addEureka(request, Http.JSON, "");
    await(request)
        .until(() -> eureka.get(instance).at("/instance" + field).asString("").equals(value));
    AnswerValues.of(eureka.send("GET " + instance, Http.JSON, ""))
        .forEach(each -> contract.addRoute("eureka after " + request, each));
  }

  private void addEureka(String request, String type, String body) {
    AnswerValues.of(eureka.send(request, type, body))
        .forEach(each -> contract.addRoute("eureka " + request + " as " + type, each));
  }

  private void addDnsAnswers() throws IOException {
    for (String name :
        List.of(
            "books",
            "BOOKS",
            "covers",
            "_http._tcp.books",
            "_https._tcp.ink",
            "_grpc._tcp.books",
            "_grpc._tcp.covers",
            "ip-127-0-0-8-8080",
            "ip-fd00--7-8080",
            "none")) {
      addDnsAnswers(name + ".gossip.internal");
    }
    addDnsAnswers("books.example");
  }

  private void addDnsAnswers(String name) throws IOException {
    for (int type : List.of(Type.A, Type.AAAA, Type.SRV)) {
      for (boolean tcp : List.of(false, true)) {
        String request = "dns %s %s by %s".formatted(Type.string(type), name, tcp ? "TCP" : "UDP");
        Message answer = ask(name, type, tcp);
        contract.addRoute(request, "code: " + Rcode.string(answer.getRcode()));
        contract.addRoute(request, "flags: " + answer.getHeader().printFlags());
        contract.addRoute(request, "answers: " + answer.getSection(Section.ANSWER).size());
        for (int section : List.of(Section.ANSWER, Section.AUTHORITY, Section.ADDITIONAL)) {
          answer.getSection(section).stream()
              .filter(each -> each.getType() != Type.OPT)
              .forEach(each -> contract.addRoute(request, Section.string(section) + ": " + each));
        }
      }
    }
  }

  private Message ask(String name, int type, boolean tcp) throws IOException {
    SimpleResolver resolver =
        new SimpleResolver(new InetSocketAddress(InetAddress.getLoopbackAddress(), dnsPort));
    resolver.setTCP(tcp);
    return resolver.send(
        Message.newQuery(Record.newRecord(Name.fromString(name, Name.root), type, DClass.IN)));
  }

  /** An application that follows the owners of keys. */
  @SpringBootConfiguration
  @EnableAutoConfiguration
  static class Application {

    @EventListener
    void moved(OwnershipChangedEvent event) {} // without a listener there are no such events
  }
}
