package io.gossip.applications;

import io.gossip.applications.Ledger.Life;
import io.gossip.lab.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A host that is no member of a fleet. It calls instances, and asks for lists, with other tools.
 */
record FleetOutsider(Host host) {

  /** The arguments of a member that answers Eureka's clients, DNS and Prometheus. */
  static final List<String> PORTS =
      List.of(
          "--gossip.eureka.port=8761",
          "--gossip.eureka.username=fleet",
          "--gossip.eureka.password=for-this-test",
          "--gossip.dns.port=8600",
          "--gossip.dns.host=0.0.0.0",
          "--management.server.port=8081", // the load may take all threads of a gateway
          "--management.endpoints.web.exposure.include=gossiptargets");

  private static final Pattern EUREKA_INSTANCE = Pattern.compile("<instanceId>(.*?):8080<");
  private static final Pattern TARGET = Pattern.compile("\\{[^{}]*\\{[^{}]*}[^{}]*}");
  private static final Pattern TARGET_HOST = Pattern.compile("\\[\"([0-9.]+):808[01]\"");
  private static final Pattern TARGET_SERVICE = Pattern.compile("gossip_service\":\"(\\w+)");
  private static final Pattern DNS_ADDRESS = Pattern.compile("\\sIN\\s+A\\s+([0-9.]+)");
  private static final Pattern DNS_STATUS = Pattern.compile("status: (\\w+)");

  /**
   * Calls an instance that stops, as a proxy does that has not noticed it yet.
   *
   * @return the answers that were wrong before the deadline, in milliseconds since 1970
   */
  List<String> callUntil(long deadline, Host instance, Runnable pause) {
    List<String> wrong = new ArrayList<>();
    while (System.currentTimeMillis() < deadline) {
      String answer = curl("http://" + instance.address() + ":8080/stock/scheduled");
      if (!answer.equals("done") && System.currentTimeMillis() < deadline) {
        wrong.add(instance + " answered " + answer);
      }
      pause.run();
    }
    return wrong;
  }

  /**
   * Asks a member at each port, and returns the lists that are not those of these processes.
   *
   * @param damped the addresses that the member avoids itself, and so may leave out of DNS
   */
  List<String> wrongLists(Host member, List<Life> running, List<String> damped) {
    Set<String> all = set(running.stream(), life -> life.address + ":" + life.service);
    Set<String> stock =
        set(
            running.stream().filter(life -> life.service.equals(Fleet.STOCK)),
            life -> life.address);
    List<String> wrong = new ArrayList<>();

    String apps = curl("http://fleet:for-this-test@" + member.address() + ":8761/eureka/apps");
    if (!set(find(EUREKA_INSTANCE, apps), id -> id).equals(all)) {
      wrong.add(member + " gives Eureka's clients " + apps);
    }
    String targets = curl("http://" + member.address() + ":8081/actuator/gossiptargets");
    if (!runningTargets(targets).equals(all)) {
      wrong.add(member + " gives Prometheus " + targets);
    }
    String names = run("dig +tries=1 +time=5 -p 8600 stock.gossip.internal @" + member.address());
    String status = first(DNS_STATUS, names);
    List<String> listed = find(DNS_ADDRESS, names).toList();
    if (!status.equals(stock.isEmpty() ? "NXDOMAIN" : "NOERROR")
        || listed.isEmpty() != stock.isEmpty()
        || !set(Stream.concat(listed.stream(), damped.stream()), each -> each).equals(stock)) {
      wrong.add(member + " answers DNS with " + status + listed);
    }
    return wrong;
  }

  /** Gives version 2 of the called service a share, and returns the answer. */
  String share(Host member, int percent) {
    return curl(
        "--json '{\"service\":\"stock\",\"version\":\"2\",\"percent\":"
            + percent
            + "}' http://"
            + member.address()
            + ":8081/actuator/gossiptraffic");
  }

  /** An instance that has failed stays a target, so that an alert can fire. */
  private static Set<String> runningTargets(String json) {
    return set(
        TARGET.matcher(json).results().map(MatchResult::group).filter(t -> !t.contains("FAILED")),
        target -> first(TARGET_HOST, target) + ":" + first(TARGET_SERVICE, target));
  }

  /** Returns the body of the answer, or else what went wrong. */
  private String curl(String url) {
    return run("curl -sSf --noproxy '*' --max-time 10 " + url);
  }

  private String run(String command) {
    return host.run("sh", "-c", command + " || true");
  }

  private static Stream<String> find(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1));
  }

  private static String first(Pattern pattern, String text) {
    return find(pattern, text).findFirst().orElse("nothing");
  }

  private static <T> Set<String> set(Stream<T> all, Function<T, String> name) {
    return all.map(name).collect(Collectors.toCollection(TreeSet::new));
  }
}
