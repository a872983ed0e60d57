package io.gossip.spring.otherregistry.instances;

import io.gossip.membership.OneLine;
import io.gossip.spring.discovery.WebAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * Another registry's discovery client with a limit on the wait. The registry is asked on threads of
 * its own, and its last answer is used while it fails or hangs. Thread-safe.
 */
final class RegistryClient {

  /** How long a caller waits that has a last answer, or instances from elsewhere. */
  private static final Duration SHORT_WAIT = Duration.ofSeconds(1);

  /** Replaces it for the first request of a question, which may load classes and connect. */
  private static final Duration FIRST_WAIT = Duration.ofSeconds(5);

  /** How long a caller waits that has nothing. After this time a request is also sent again. */
  private static final Duration LONG_WAIT = Duration.ofSeconds(30);

  /** A shorter delay is no trouble: Eureka's client pauses for seconds at each refresh. */
  private static final Duration WARN_AFTER = Duration.ofSeconds(10);

  /** How long an answer is recent. Spring Cloud's load balancer uses one for this time. */
  static final Duration RECENT = Duration.ofSeconds(35);

  /** Callers can ask for any name. Beyond this number, the one asked longest ago is forgotten. */
  private static final int MAX_SERVICES = 10_000;

  private static final int MAX_THREADS = 32;

  private static final Logger log = LoggerFactory.getLogger(RegistryClient.class);

  /**
   * What a registry has said last.
   *
   * @param failure why it has not answered now; {@code null} if it has, or is only late
   */
  record Answer<T>(List<T> values, @Nullable RuntimeException failure) {}

  private final DiscoveryClient registry;
  private final BeanLocks locks;
  private final Runnable afterLateNews;
  private final LongSupplier nanoTime;
  private final ThreadPoolExecutor threads;
  private final Question<String> names;
  private final Map<String, Question<ServiceInstance>> services =
      new LinkedHashMap<>(16, 0.75f, true);

  /** The first request for which a caller has waited in vain, until any request ends. */
  private volatile @Nullable Request overdue;

  /**
   * Creates the client.
   *
   * @param afterLateNews runs when an answer differs from the one that a caller got in its place
   */
  RegistryClient(
      DiscoveryClient registry, BeanLocks locks, Runnable afterLateNews, LongSupplier nanoTime) {
    this.afterLateNews = afterLateNews;
    this.locks = locks;
    this.registry = registry;
    this.nanoTime = nanoTime;
    this.names = new Question<>("its services", registry::getServices);
    CustomizableThreadFactory factory = new CustomizableThreadFactory("gossip-other-registry-");
    factory.setDaemon(true);
    this.threads =
        new ThreadPoolExecutor(
            MAX_THREADS,
            MAX_THREADS,
            1,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MAX_SERVICES),
            factory);
    threads.allowCoreThreadTimeOut(true);
  }

  /**
   * Asks for the instances of a service.
   *
   * @param hasOthers whether the caller has instances from elsewhere, and so waits only briefly
   */
  Answer<ServiceInstance> instances(String serviceId, boolean hasOthers) {
    return question(serviceId).ask(hasOthers);
  }

  /** Asks for the names of the services, in the same way. */
  Answer<String> services(boolean hasOthers) {
    return names.ask(hasOthers);
  }

  /** Returns the last answer for a service, without asking. */
  List<ServiceInstance> lastInstances(String serviceId) {
    return question(serviceId).answer.values();
  }

  /** Returns whether the registry has answered for this service lately. */
  boolean hasRecentAnswer(String serviceId) {
    Question<ServiceInstance> question = question(serviceId);
    return question.wasAnswered && nanoTime.getAsLong() - question.answered < RECENT.toNanos();
  }

  /** Returns the last answers for all services that were asked for within this time. */
  synchronized List<ServiceInstance> instancesAskedWithin(Duration time) {
    long now = nanoTime.getAsLong();
    return services.values().stream()
        .filter(each -> now - each.asked <= time.toNanos())
        .flatMap(each -> each.answer.values().stream())
        .toList();
  }

  /** Interrupts the requests under way. Later questions get the last answers. */
  void close() {
    threads.shutdownNow();
  }

  private synchronized Question<ServiceInstance> question(String serviceId) {
    Question<ServiceInstance> question =
        services.computeIfAbsent(
            serviceId,
            id -> new Question<>("the instances of " + id, () -> registry.getInstances(id)));
    if (services.size() > MAX_SERVICES) {
      services.remove(services.keySet().iterator().next());
    }
    return question;
  }

  private static Set<Object> keys(List<?> values) {
    return values.stream()
        .map(each -> each instanceof ServiceInstance instance ? WebAddress.of(instance) : each)
        .collect(Collectors.toSet());
  }

  private record Request(long began, CountDownLatch ended) {}

  /** One question to the registry. Callers that ask it at the same time share a request. */
  private final class Question<T> {

    private final String subject;
    private final Supplier<@Nullable List<T>> call;

    private volatile Answer<T> answer = new Answer<>(List.of(), null);
    private volatile boolean wasAnswered;
    private volatile long answered;
    private volatile long asked;
    private volatile @Nullable Request underWay;
    private volatile Duration shortWait = FIRST_WAIT;
    private boolean wasLate;
    private boolean wasLogged;

    Question(String subject, Supplier<@Nullable List<T>> call) {
      this.subject = subject;
      this.call = call;
    }

    Answer<T> ask(boolean hasOthers) {
      locks.createClientInStart();
      long now = nanoTime.getAsLong();
      asked = now;
      if (locks.areHeldByCurrentThread()) {
        send(begin(now));
        return answer;
      }
      Request earlier = underWay;
      if (earlier != null) {
        await(earlier, now, hasOthers); // its answer may be older than this question
      }
      if (await(request(), now, hasOthers) || wasAnswered) {
        return answer;
      }
      return new Answer<>(
          List.of(),
          new IllegalStateException(
              registry.description() + " has not returned " + subject + " in time"));
    }

    /** Returns whether the request has ended in the time that this caller can wait. */
    private boolean await(Request request, long askedAt, boolean hasOthers) {
      Duration wait = hasOthers || wasAnswered ? (hangs() ? Duration.ZERO : shortWait) : LONG_WAIT;
      long now = nanoTime.getAsLong();
      long left =
          Math.min(request.began + wait.toNanos() - now, askedAt + LONG_WAIT.toNanos() - now);
      try {
        if (request.ended.await(left, TimeUnit.NANOSECONDS)) {
          return true;
        }
        late(request);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      return false;
    }

    /** Returns whether the registry has been silent for longer than this question would wait. */
    private boolean hangs() {
      Request request = overdue;
      return request != null && nanoTime.getAsLong() - request.began >= shortWait.toNanos();
    }

    private synchronized Request request() {
      long now = nanoTime.getAsLong();
      Request request = underWay;
      if (request != null && now - request.began < LONG_WAIT.toNanos()) {
        return request;
      }
      Request next = begin(now);
      try {
        threads.execute(() -> send(next));
      } catch (RejectedExecutionException e) {
        underWay = null;
        answer = new Answer<>(answer.values(), e);
        next.ended.countDown();
      }
      return next;
    }

    private synchronized Request begin(long now) {
      Request next = new Request(now, new CountDownLatch(1));
      underWay = next;
      return next;
    }

    private void send(Request request) {
      if (!request.equals(underWay)) {
        return; // replaced while it waited for a thread
      }
      try {
        locks.awaitEndOfRefresh();
        List<T> values = call.get();
        if (end(request, values == null ? List.of() : List.copyOf(values), null)) {
          afterLateNews.run();
        }
      } catch (Throwable e) { // a caller waits for it
        end(request, null, e instanceof RuntimeException same ? same : new RuntimeException(e));
      }
    }

    /** Returns whether a caller has got other values instead of these. */
    private synchronized boolean end(
        Request request, @Nullable List<T> values, @Nullable RuntimeException failure) {
      boolean isLateNews = false;
      if (request.equals(underWay)) {
        isLateNews =
            wasLate
                && values != null
                && (!wasAnswered || !keys(values).equals(keys(answer.values())));
        wasLate = false;
        underWay = null;
        overdue = null;
        shortWait = SHORT_WAIT;
        answer = new Answer<>(values == null ? answer.values() : values, failure);
        if (values != null) {
          answered = nanoTime.getAsLong();
          wasAnswered = true;
        }
        if (failure != null) {
          log(failure.toString(), failure);
        } else if (nanoTime.getAsLong() - request.began < WARN_AFTER.toNanos()) {
          wasLogged = false;
        }
      }
      request.ended.countDown();
      return isLateNews;
    }

    private synchronized void late(Request request) {
      if (request.equals(underWay)) {
        wasLate = true;
        if (overdue == null) {
          overdue = request;
        }
        if (nanoTime.getAsLong() - request.began >= WARN_AFTER.toNanos()) {
          log("no answer within " + WARN_AFTER.toSeconds() + " s", null);
        }
      }
    }

    private void log(String seen, @Nullable RuntimeException failure) {
      String message = "{} did not return {} ({}); its last answer stays in use until it does";
      if (wasLogged || threads.isShutdown()) {
        log.debug(message, registry.description(), subject, seen, failure);
      } else {
        log.warn(message, registry.description(), OneLine.of(subject), OneLine.of(seen));
      }
      wasLogged = true;
    }
  }
}
