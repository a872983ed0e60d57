package io.gossip.applications;

import io.gossip.applications.FleetFaults.Event;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * All that chance decides about a small fleet. Its first member calls, and the others answer.
 *
 * @param library the HTTP client below the client, as Spring Boot names it
 * @param readTimeout {@code null} if the caller sets no timeouts
 * @param audits whether an interceptor writes to a file
 * @param hasWatchdog whether the caller interrupts its long calls when they are overdue
 * @param job where the caller runs a job that outlasts its stop; {@code null} if it has none
 */
record FleetPlan(
    long seed,
    int instances,
    Client client,
    String library,
    boolean hasVirtualThreads,
    @Nullable Duration readTimeout,
    boolean audits,
    boolean hasWatchdog,
    Set<Work> works,
    @Nullable JobPlace job,
    FleetSetup setup,
    List<Step> steps,
    FleetRouting routing) {

  enum Client {
    REST_CLIENT,
    REST_TEMPLATE,
    WEB_CLIENT,
    HTTP_INTERFACE,
    FEIGN,
    GATEWAY,
    MVC_GATEWAY
  }

  /** The calls of the applications' class Load. */
  enum Work {
    /** Ten GETs, PUTs or POSTs a second. */
    QUICK,
    /** Many POSTs at once, which fill the pool of connections. */
    BURST,
    /** POSTs of up to 25 s. */
    LONG,
    /** POSTs that are answered with a redirect. */
    REDIRECT,
    /** Uploads that the caller breaks off. */
    UPLOAD,
    STREAM,
    /** Large answers with a slow consumer. */
    LARGE,
    /** The quick calls of the applications' class Job. */
    JOB,
    /** Quick GETs in a lane. */
    LANE
  }

  enum JobPlace {
    EXECUTOR,
    SCHEDULER,
    PRE_DESTROY
  }

  /** An event, and the calm seconds after it. */
  record Step(Event event, int calmSeconds) {

    @Override
    public String toString() {
      return event + ", calm for " + calmSeconds + " s";
    }
  }

  private static final List<Client> COMMONEST = List.of(Client.REST_CLIENT, Client.WEB_CLIENT);

  static FleetPlan draw(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    int instances = anyOf(random, List.of(0, 1, 1, 1, 2, 2, 2, 2, 2, 2, 3, 3));
    Client client = anyOf(random, random.nextInt(4) == 0 ? COMMONEST : List.of(Client.values()));
    String library = anyOf(random, libraries(client));
    boolean hasVirtualThreads = random.nextInt(3) == 0;
    int timeout = anyOf(random, List.of(0, 0, 0, 5, 30));
    Set<Work> works = EnumSet.of(Work.QUICK);
    EnumSet.complementOf(EnumSet.of(Work.QUICK, Work.JOB, Work.LANE)).stream()
        .filter(work -> random.nextInt(6) < (work == Work.BURST ? 3 : 4))
        .forEach(works::add);
    boolean mayHaveJob = instances > 0 && outlastsTheStop(client, library);
    JobPlace job = mayHaveJob ? anyOf(random, List.of(JobPlace.values())) : null;
    FleetSetup setup = FleetSetup.draw(random, instances + 1);
    boolean audits = random.nextInt(3) > 0;
    boolean hasWatchdog = random.nextInt(3) == 0;
    List<Step> steps = FleetSteps.draw(random, instances, setup, job != null);
    FleetRouting routing = FleetRouting.draw(random, instances);
    if (routing.hasLane()) {
      works.add(Work.LANE);
    }
    return new FleetPlan(
        seed,
        instances,
        client,
        library,
        hasVirtualThreads,
        timeout == 0 ? null : Duration.ofSeconds(timeout),
        audits,
        hasWatchdog,
        works,
        job,
        setup,
        steps,
        routing);
  }

  int spareHosts() {
    return (int) steps.stream().filter(step -> step.event().kind().needsSpareHost()).count();
  }

  /** Returns how many connections the caller has to an instance at most. */
  int poolSize() {
    return switch (library) {
      case "http-components" -> client == Client.FEIGN ? 50 : 5;
      case "jetty" -> 64;
      default -> Integer.MAX_VALUE;
    };
  }

  /**
   * Returns the time after which the caller ends a call itself, if ever. Spring gives Jetty's
   * client ten seconds for the whole call by default, and a gateway reports that only as a status
   * 500.
   */
  @Nullable Duration ownTimeout() {
    boolean isHidden = client == Client.MVC_GATEWAY && library.equals("jetty");
    return readTimeout == null && isHidden ? Duration.ofSeconds(10) : readTimeout;
  }

  /** Returns the arguments of the caller. */
  List<String> arguments() {
    List<String> settings = new ArrayList<>();
    settings.add("load.seed=" + seed);
    if (routing.hasLane()) {
      settings.add("gossip.loadbalancer.trust-lane-header=true");
    }
    settings.add("load.client=" + client);
    settings.add("load.audit=" + audits);
    settings.add("load.watchdog=" + hasWatchdog);
    settings.add("load.works=" + works.stream().map(Work::name).collect(Collectors.joining(",")));
    switch (client) {
      case GATEWAY -> settings.addAll(route("webflux"));
      case MVC_GATEWAY -> {
        settings.addAll(route("webmvc"));
        // At a refresh, this gateway reads the property without Spring Boot's conversions.
        String constant = library.toUpperCase(Locale.ROOT).replace('-', '_');
        settings.add("spring.http.clients.imperative.factory=" + constant);
      }
      case WEB_CLIENT -> settings.add("spring.http.clients.reactive.connector=" + library);
      case FEIGN -> {
        settings.add("spring.cloud.openfeign.http2client.enabled=" + library.equals("jdk"));
        settings.add(
            "spring.cloud.openfeign.httpclient.hc5.enabled=" + library.equals("http-components"));
      }
      default -> settings.add("spring.http.clients.imperative.factory=" + library);
    }
    if (job != null) {
      settings.add("load.job=" + job);
      for (String pool : List.of("execution", "scheduling")) {
        settings.add("spring.task." + pool + ".shutdown.await-termination=true");
        settings.add("spring.task." + pool + ".shutdown.await-termination-period=5m");
      }
    }
    if (readTimeout != null) {
      long millis = readTimeout.toMillis();
      settings.addAll(
          List.of(
              "spring.http.clients.connect-timeout=2s",
              "spring.http.clients.read-timeout=" + millis,
              "spring.cloud.openfeign.client.config.default.connect-timeout=2000",
              "spring.cloud.openfeign.client.config.default.read-timeout=" + millis,
              "spring.cloud.gateway.server.webflux.httpclient.connect-timeout=2000",
              "spring.cloud.gateway.server.webflux.httpclient.response-timeout=" + millis));
    }
    return settings.stream().map(setting -> "--" + setting).toList();
  }

  private static List<String> route(String gateway) {
    String route = "spring.cloud.gateway.server." + gateway + ".routes[0].";
    return List.of(route + "id=stock", route + "uri=lb://stock", route + "predicates[0]=Path=/**");
  }

  /** Spring ends a gateway's server, and Apache's pool where it is a bean, before jobs. */
  private static boolean outlastsTheStop(Client client, String library) {
    return switch (client) {
      case GATEWAY, MVC_GATEWAY -> false;
      case FEIGN, WEB_CLIENT -> !library.equals("http-components");
      default -> true;
    };
  }

  private static List<String> libraries(Client client) {
    return switch (client) {
      case GATEWAY -> List.of("reactor");
      case WEB_CLIENT -> List.of("reactor", "reactor", "jdk", "jetty", "http-components");
      case FEIGN -> List.of("simple", "jdk", "http-components");
      default -> List.of("jdk", "jdk", "reactor", "jetty", "http-components", "simple");
    };
  }

  static <T> T anyOf(SplittableRandom random, List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
