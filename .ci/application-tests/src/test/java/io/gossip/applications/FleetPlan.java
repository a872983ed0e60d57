package io.gossip.applications;

import io.gossip.applications.FleetFaults.Event;
import io.gossip.applications.FleetFaults.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * All that chance decides about a small fleet. Its first member calls, and the others answer.
 *
 * @param library the HTTP client below the client, as Spring Boot names it
 * @param readTimeout {@code null} if the caller sets no time-outs
 * @param audits whether an interceptor writes to a file
 * @param hasWatchdog whether the caller interrupts its long calls when they are overdue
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
    List<Step> steps) {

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
    /** Ten GETs or POSTs a second. */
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
    LARGE
  }

  /** An event, and the calm seconds after it. */
  record Step(Event event, int calmSeconds) {

    @Override
    public String toString() {
      return event + ", calm for " + calmSeconds + " s";
    }
  }

  /** Those that are listed several times are drawn more often. */
  private static final List<Kind> KINDS =
      List.of(
          Kind.DEPLOYMENT,
          Kind.DEPLOYMENT,
          Kind.DEPLOYMENT,
          Kind.KILL,
          Kind.KILL,
          Kind.REBOOT,
          Kind.REBOOT,
          Kind.TAKEOVER,
          Kind.PAUSE,
          Kind.CABLE,
          Kind.CABLE);

  private static final List<Client> COMMONEST = List.of(Client.REST_CLIENT, Client.WEB_CLIENT);

  /** No event begins after the planned ones have taken this many seconds. */
  private static final int SECONDS = 40;

  private static final int MOST_EVENTS = 3;

  static FleetPlan draw(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    int instances = anyOf(random, List.of(1, 2, 2, 2, 2, 2, 3, 3));
    Client client = anyOf(random, random.nextInt(4) == 0 ? COMMONEST : List.of(Client.values()));
    String library = anyOf(random, libraries(client));
    boolean hasVirtualThreads = random.nextInt(3) == 0;
    int timeout = anyOf(random, List.of(0, 0, 0, 5, 30));
    Set<Work> works = EnumSet.of(Work.QUICK);
    EnumSet.complementOf(EnumSet.of(Work.QUICK)).stream()
        .filter(work -> random.nextInt(6) < (work == Work.BURST ? 3 : 4))
        .forEach(works::add);
    return new FleetPlan(
        seed,
        instances,
        client,
        library,
        hasVirtualThreads,
        timeout == 0 ? null : Duration.ofSeconds(timeout),
        /* audits= */ random.nextInt(3) > 0,
        /* hasWatchdog= */ random.nextInt(3) == 0,
        works,
        drawSteps(random, instances));
  }

  /** Returns the arguments of the caller. */
  List<String> arguments() {
    List<String> settings = new ArrayList<>();
    settings.add("load.seed=" + seed);
    settings.add("load.client=" + client);
    settings.add("load.audit=" + audits);
    settings.add("load.watchdog=" + hasWatchdog);
    settings.add("load.works=" + works.stream().map(Work::name).collect(Collectors.joining(",")));
    switch (client) {
      case GATEWAY -> settings.addAll(route("webflux"));
      case MVC_GATEWAY -> {
        settings.addAll(route("webmvc"));
        settings.add("spring.http.clients.imperative.factory=" + library);
      }
      case WEB_CLIENT -> settings.add("spring.http.clients.reactive.connector=" + library);
      case FEIGN -> {
        settings.add("spring.cloud.openfeign.http2client.enabled=" + library.equals("jdk"));
        settings.add(
            "spring.cloud.openfeign.httpclient.hc5.enabled=" + library.equals("http-components"));
      }
      default -> settings.add("spring.http.clients.imperative.factory=" + library);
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

  private static List<String> libraries(Client client) {
    return switch (client) {
      case GATEWAY -> List.of("reactor");
      case WEB_CLIENT -> List.of("reactor", "reactor", "jdk", "jetty", "http-components");
      case FEIGN -> List.of("simple", "jdk", "http-components");
      default -> List.of("jdk", "jdk", "reactor", "jetty", "http-components", "simple");
    };
  }

  private static List<Step> drawSteps(SplittableRandom random, int instances) {
    List<Step> steps = new ArrayList<>();
    boolean mayLoseOne = instances > 1;
    for (int seconds = 0; seconds < SECONDS && steps.size() < MOST_EVENTS; ) {
      Kind kind = anyOf(random, KINDS);
      kind = kind == Kind.TAKEOVER && !mayLoseOne ? Kind.REBOOT : kind;
      mayLoseOne &= kind != Kind.TAKEOVER;
      int member = random.nextInt(kind.endsProcess() ? 1 : 0, instances + 1);
      Event event = new Event(kind, member, drawSeconds(random, kind));
      steps.add(new Step(event, random.nextBoolean() ? random.nextInt(1, 8) : 20));
      seconds += event.seconds() + steps.get(steps.size() - 1).calmSeconds;
    }
    return steps;
  }

  private static int drawSeconds(SplittableRandom random, Kind kind) {
    return switch (kind) {
      case CABLE -> random.nextInt(2, random.nextBoolean() ? 20 : 41);
      case PAUSE -> random.nextInt(2, 20);
      case REBOOT, TAKEOVER -> random.nextInt(random.nextBoolean() ? 3 : 31);
      default -> random.nextInt(3);
    };
  }

  private static <T> T anyOf(SplittableRandom random, List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
