package io.gossip.internal.address;

import io.gossip.netty.IpAddresses;
import io.gossip.netty.ShellStats;
import io.gossip.swim.Seed;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the addresses of seeds. An IP address is the answer itself. Each name is looked up on a
 * thread of its own, because a name server may be silent about one and know the next. The threads
 * exist only while there are names to look up. They are not virtual, because the system's resolver
 * would block a carrier thread of the application.
 */
public final class SeedResolver {

  /** Look-ups at a time. Further ones share one more thread. */
  static final int MAX_AT_ONCE = 32;

  /** Look-ups that may wait. Further ones are answered with no address. */
  static final int MAX_WAITING = 256;

  /** Largest number of addresses that are used for one name. */
  static final int MAX_ADDRESSES = 256;

  /** How long the targets of an SRV name wait for the slowest of them. */
  private static final long TARGETS_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The time after which a target counts as having no address. */
  private static final long LAST_TARGET_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** Asks the name servers, and may block. */
  interface Names {
    InetAddress[] addressesOf(String name) throws UnknownHostException;
  }

  private static final Logger log = LoggerFactory.getLogger(SeedResolver.class);

  private final Set<Seed> pending = ConcurrentHashMap.newKeySet();
  private final ServiceRecords services;
  private final LocalPorts local;
  private final Names names;
  private final ThreadPoolExecutor executor;
  private final ThreadPoolExecutor overflow;
  private final ShellStats stats;
  private volatile @Nullable InetSocketAddress own;

  public SeedResolver(String threadName, ShellStats stats, LocalPorts local) {
    this(threadName, stats, local, new ServiceRecords(), SeedResolver::lookUpNow);
  }

  SeedResolver(
      String threadName, ShellStats stats, LocalPorts local, ServiceRecords services, Names names) {
    this.stats = stats;
    this.local = local;
    this.services = services;
    this.names = names;
    ThreadFactory threads =
        task -> {
          Thread thread = new Thread(task, threadName);
          thread.setDaemon(true);
          return thread;
        };
    overflow =
        new ThreadPoolExecutor(
            0, 1, 10, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_WAITING), threads);
    executor =
        new ThreadPoolExecutor(
            0,
            MAX_AT_ONCE,
            10,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            threads,
            (task, full) -> overflow.execute(task));
  }

  /** Notes where this node is reached, so that it does not connect to itself to find that out. */
  public void ownAddress(InetSocketAddress address) {
    own = address;
  }

  /**
   * Looks up a seed. The answer comes on this thread or on another one, and is empty if there is no
   * address. An SRV name with a slow target is answered twice, first without that one. Does nothing
   * if the same seed is being looked up already.
   */
  public void resolve(Seed seed, Consumer<List<InetSocketAddress>> answer) {
    if (isLiteral(seed.host()) && !local.mayStandFor(seed)) {
      answer.accept(lookUp(seed));
    } else if (pending.add(seed)) {
      later(
          () -> ServiceRecords.isService(seed) ? lookUpService(seed, answer) : lookUp(seed),
          () -> pending.remove(seed),
          answer);
    }
  }

  /** Looks up a host and waits for at most this time. Returns no address if that was too short. */
  List<InetAddress> await(String host, long timeoutNanos) {
    return await(begin(host), timeoutNanos);
  }

  /** Begins to look up a host. */
  CompletableFuture<List<InetAddress>> begin(String host) {
    if (isLiteral(host)) {
      return CompletableFuture.completedFuture(lookUp(host));
    }
    CompletableFuture<List<InetAddress>> answer = new CompletableFuture<>();
    later(() -> lookUp(host), () -> {}, answer::complete);
    return answer;
  }

  /** Returns no address if the time was too short. */
  static List<InetAddress> await(CompletableFuture<List<InetAddress>> answer, long timeoutNanos) {
    try {
      return answer.get(Math.max(0, timeoutNanos), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      log.debug("A name has no address yet", e);
      return List.of();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return List.of();
    } catch (ExecutionException e) {
      throw new IllegalStateException("the future of a look-up must not fail", e);
    }
  }

  /** Ends the threads. Waiting look-ups are not answered. */
  public void close() {
    overflow.shutdownNow();
    executor.shutdownNow();
  }

  /**
   * Runs a look-up on another thread. One that cannot be made finds no address.
   *
   * @param ended runs before the answer, and also if there is no memory for one
   */
  private <T> void later(Supplier<List<T>> lookUp, Runnable ended, Consumer<List<T>> answer) {
    try {
      executor.execute(() -> answer.accept(resultOf(lookUp, ended)));
    } catch (RejectedExecutionException | OutOfMemoryError e) {
      ended.run();
      stats.add(ShellStats.Counter.LOOKUPS_FAILED);
      if (e instanceof OutOfMemoryError) {
        log.warn(
            "Cannot create a thread to look up a name; it is tried again. Check the limit on"
                + " threads and the memory of this process",
            e);
      } else {
        log.debug("Too many lookups are waiting; this one finds no address", e);
      }
      answer.accept(List.of());
    }
  }

  private <T> List<T> resultOf(Supplier<List<T>> lookUp, Runnable ended) {
    try {
      return lookUp.get();
    } catch (Throwable e) {
      stats.add(ShellStats.Counter.LOOKUPS_FAILED);
      log.warn("The lookup of a name threw an exception; it is tried again", e);
      return List.of();
    } finally {
      ended.run();
    }
  }

  private static boolean isLiteral(String host) {
    return NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host);
  }

  private List<InetSocketAddress> lookUpService(
      Seed service, Consumer<List<InetSocketAddress>> early) {
    List<Seed> targets = services.lookUp(service.host(), MAX_ADDRESSES);
    if (targets.isEmpty()) {
      stats.add(ShellStats.Counter.LOOKUPS_FAILED);
      log.debug("No usable SRV record for {}", service.host());
    }
    Map<Seed, CompletableFuture<List<InetAddress>>> lookUps = new LinkedHashMap<>();
    targets.forEach(target -> lookUps.computeIfAbsent(target, any -> begin(target.host())));
    List<InetSocketAddress> soon = awaitAll(lookUps, TARGETS_NANOS);
    if (!soon.isEmpty() && !lookUps.values().stream().allMatch(CompletableFuture::isDone)) {
      early.accept(soon);
    }
    return awaitAll(lookUps, LAST_TARGET_NANOS);
  }

  private List<InetSocketAddress> awaitAll(
      Map<Seed, CompletableFuture<List<InetAddress>>> lookUps, long nanos) {
    long deadline = System.nanoTime() + nanos;
    List<InetSocketAddress> all = new ArrayList<>();
    lookUps.forEach(
        (seed, lookUp) -> all.addAll(withPort(seed, await(lookUp, deadline - System.nanoTime()))));
    return List.copyOf(all.subList(0, Math.min(all.size(), MAX_ADDRESSES)));
  }

  private List<InetSocketAddress> lookUp(Seed seed) {
    return withPort(seed, lookUp(seed.host()));
  }

  private List<InetSocketAddress> withPort(Seed seed, List<InetAddress> hosts) {
    List<InetSocketAddress> addresses = new ArrayList<>(hosts.size());
    for (InetAddress host : hosts) {
      if (host.isLoopbackAddress() && local.mayStandFor(seed)) {
        addresses.addAll(local.inUse(host, own));
      } else {
        addresses.add(new InetSocketAddress(host, seed.port()));
      }
    }
    return List.copyOf(addresses);
  }

  private List<InetAddress> lookUp(String host) {
    try {
      InetAddress[] found =
          isLiteral(host) ? InetAddress.getAllByName(host) : names.addressesOf(host);
      List<InetAddress> addresses = new ArrayList<>(found.length);
      for (int i = 0; i < found.length && i < MAX_ADDRESSES; i++) {
        addresses.add(IpAddresses.plain(found[i]));
      }
      return List.copyOf(addresses);
    } catch (UnknownHostException | SecurityException e) {
      stats.add(ShellStats.Counter.LOOKUPS_FAILED);
      log.debug("No address for {}", host, e);
      return List.of();
    }
  }

  /**
   * Looks up a name without the cache of the JVM; then as it was written, where capitals matter.
   */
  private static InetAddress[] lookUpNow(String host) throws UnknownHostException {
    try {
      long second = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime());
      return InetAddress.getAllByName(CaseVariants.of(host, second));
    } catch (UnknownHostException e) {
      log.trace("No address in another spelling of {}", host, e);
      return InetAddress.getAllByName(host);
    }
  }
}
