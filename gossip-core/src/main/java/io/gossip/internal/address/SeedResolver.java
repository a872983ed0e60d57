package io.gossip.internal.address;

import io.gossip.netty.IpAddresses;
import io.gossip.netty.ShellStats;
import io.gossip.swim.Seed;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the addresses of seeds. An IP address is the answer itself. Names are looked up on a
 * separate thread, because a name server may be slow; this thread exists only while there are names
 * to look up.
 */
public final class SeedResolver {

  /** Look-ups that may wait. Further ones are answered with no address. */
  static final int MAX_WAITING = 256;

  /** Largest number of addresses that are used for one name. */
  static final int MAX_ADDRESSES = 256;

  private static final Logger log = LoggerFactory.getLogger(SeedResolver.class);

  private final Set<Seed> pending = ConcurrentHashMap.newKeySet();
  private final ServiceRecords services;
  private final LocalPorts local;
  private final ThreadPoolExecutor executor;
  private final ShellStats stats;

  public SeedResolver(String threadName, ShellStats stats, LocalPorts local) {
    this(threadName, stats, local, new ServiceRecords());
  }

  SeedResolver(String threadName, ShellStats stats, LocalPorts local, ServiceRecords services) {
    this.stats = stats;
    this.local = local;
    this.services = services;
    this.executor =
        new ThreadPoolExecutor(
            1,
            1,
            10,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING),
            task -> {
              Thread thread = new Thread(task, threadName);
              thread.setDaemon(true);
              return thread;
            });
    executor.allowCoreThreadTimeOut(true);
  }

  /**
   * Looks up a seed. The answer comes on this thread or on the resolver's, and is empty if there is
   * no address. Does nothing if the same seed is being looked up already.
   */
  public void resolve(Seed seed, Consumer<List<InetSocketAddress>> answer) {
    if (isLiteral(seed.host()) && !local.mayStandFor(seed)) {
      answer.accept(lookUp(seed));
    } else if (pending.add(seed)) {
      later(
          () -> ServiceRecords.isService(seed) ? lookUpService(seed) : lookUp(seed),
          () -> pending.remove(seed),
          answer);
    }
  }

  /** Looks up a host and waits for at most this time. Returns no address if that was too short. */
  List<InetAddress> await(String host, long timeoutNanos) {
    if (isLiteral(host)) {
      return lookUp(host);
    }
    CompletableFuture<List<InetAddress>> answer = new CompletableFuture<>();
    later(() -> lookUp(host), () -> {}, answer::complete);
    try {
      return answer.get(Math.max(0, timeoutNanos), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      log.debug("No address for {} yet", host, e);
      return List.of();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return List.of();
    } catch (ExecutionException e) {
      throw new IllegalStateException("the future of a look-up must not fail", e);
    }
  }

  /** Ends the thread. Waiting look-ups are not answered. */
  public void close() {
    executor.shutdownNow();
  }

  /**
   * Runs a look-up on the resolver's thread. One that cannot be made finds no address.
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
        log.debug("Too many look-ups are waiting; this one finds no address", e);
      }
      answer.accept(List.of());
    }
  }

  private <T> List<T> resultOf(Supplier<List<T>> lookUp, Runnable ended) {
    try {
      return lookUp.get();
    } catch (Throwable e) {
      stats.add(ShellStats.Counter.LOOKUPS_FAILED);
      log.warn("The look-up of a name threw an exception; it is tried again", e);
      return List.of();
    } finally {
      ended.run();
    }
  }

  private static boolean isLiteral(String host) {
    return NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host);
  }

  private List<InetSocketAddress> lookUpService(Seed service) {
    List<InetSocketAddress> addresses = new ArrayList<>();
    List<Seed> targets = services.lookUp(service.host(), MAX_ADDRESSES);
    if (targets.isEmpty()) {
      stats.add(ShellStats.Counter.LOOKUPS_FAILED);
      log.debug("No usable SRV record for {}", service.host());
    }
    for (Seed target : targets) {
      addresses.addAll(lookUp(target));
    }
    return List.copyOf(addresses.subList(0, Math.min(addresses.size(), MAX_ADDRESSES)));
  }

  private List<InetSocketAddress> lookUp(Seed seed) {
    List<InetAddress> hosts = lookUp(seed.host());
    List<InetSocketAddress> addresses = new ArrayList<>(hosts.size());
    for (InetAddress host : hosts) {
      if (host.isLoopbackAddress() && local.mayStandFor(seed)) {
        addresses.addAll(local.inUse(host));
      } else {
        addresses.add(new InetSocketAddress(host, seed.port()));
      }
    }
    return List.copyOf(addresses);
  }

  private List<InetAddress> lookUp(String host) {
    try {
      InetAddress[] found = isLiteral(host) ? InetAddress.getAllByName(host) : lookUpNow(host);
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
