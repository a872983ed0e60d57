package io.gossip.addon.seeds;

import io.gossip.internal.run.AddOn;
import io.gossip.internal.run.NodeDriver;
import io.gossip.membership.Member;
import io.gossip.membership.OneLine;
import io.gossip.seed.SeedEntry;
import io.gossip.seed.SeedSource;
import io.gossip.swim.Seed;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.engine.Swim;
import io.gossip.swim.join.ListedProcess;
import io.gossip.swim.join.SourceContact;
import io.gossip.swim.join.SourceContact.Kind;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls one {@link SeedSource} when the engine asks, on a thread of its own. */
public final class SourceCalls implements AddOn {

  /** A process that exits would otherwise leave its entry behind, also in a fast source. */
  private static final long REMOVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private static final String REACH = "reach";
  private static final Logger log = LoggerFactory.getLogger(SourceCalls.class);

  private final SeedSource source;
  private final String name;
  private final boolean replacesConfigured;
  private final SourceThreads threads = new SourceThreads(System::nanoTime);
  private volatile @Nullable SourceContact contact;
  private volatile @Nullable NodeDriver driver;
  private volatile CountDownLatch removed = new CountDownLatch(0);
  private volatile long removalBegan;

  private final Set<String> failing = ConcurrentHashMap.newKeySet();
  private volatile @Nullable SeedEntry registered;

  /**
   * Starts no thread yet.
   *
   * @param replacesConfigured whether the source's lists take the place of the configured seeds
   */
  public SourceCalls(SeedSource source, boolean replacesConfigured) {
    this.source = source;
    this.name = OneLine.of(source.name());
    this.replacesConfigured = replacesConfigured;
  }

  @Override
  public void extend(Swim engine) {
    Kind own = source.isMutual() ? Kind.MUTUAL : Kind.ADDS;
    contact =
        engine.addSeedSource(name, this::ask, replacesConfigured ? Kind.REPLACES_CONFIGURED : own);
  }

  @Override
  public void begin(NodeDriver run, SwimConfig config) {
    driver = run;
    threads.keepAlive(1, TimeUnit.MINUTES);
    log.info("The gossip node asks {} for seeds", name);
  }

  private synchronized void ask(Member self, boolean reads) {
    NodeDriver run = driver;
    SourceContact asking = contact;
    if (run != null && asking != null) {
      if (threads.giveUpIfOverdue()) {
        long seconds = TimeUnit.NANOSECONDS.toSeconds(SourceThreads.TIMEOUT_NANOS);
        String silence = "no answer within " + seconds + " s";
        failed(REACH, new TimeoutException(silence));
        run.postToExtension(now -> asking.failed(now, silence));
      }
      submit(() -> {
        register(SeedEntry.of(self));
        if (reads && driver == run) {
          run.postToExtension(read(asking));
        }
        if (failing.equals(Set.of(REACH))) {
          succeeded(REACH);
        }
      });
    }
  }

  @Override
  public synchronized void refuseFurther() {
    if (driver != null) {
      driver = null;
      CountDownLatch done = new CountDownLatch(1);
      removed = done;
      removalBegan = System.nanoTime();
      submit(() -> {
        deregister();
        done.countDown();
      });
      threads.keepAlive(1, TimeUnit.MILLISECONDS);
    }
  }

  @Override
  public void awaitEnd() throws InterruptedException {
    if (!removed.await(removalBegan + REMOVAL_NANOS - System.nanoTime(), TimeUnit.NANOSECONDS)) {
      log.debug("The gossip node stops before its entry in {} is removed", name);
    }
  }

  private void submit(Runnable task) {
    try {
      threads.execute(task);
    } catch (OutOfMemoryError e) { // it would end the run of the node
      log.warn("Cannot create a thread to ask {}. Check the limit on threads", name, e);
    }
  }

  private void register(SeedEntry self) {
    if (!self.equals(registered)) {
      deregister();
    }
    try {
      source.register(self);
      registered = self;
      succeeded("write its entry to");
    } catch (Throwable e) {
      failed("write its entry to", e);
    }
  }

  private void deregister() {
    SeedEntry entry = registered;
    registered = null;
    try {
      if (entry != null) {
        source.deregister(entry);
      }
    } catch (Throwable e) {
      log.debug("The entry of the gossip node stays in {}: {}", name, OneLine.of(e));
    }
  }

  /** Returns the input for the engine. */
  private LongConsumer read(SourceContact asking) {
    List<Seed> seeds = new ArrayList<>();
    List<ListedProcess> processes = new ArrayList<>();
    try {
      for (SeedEntry entry : source.list()) {
        if (entry.process() != SeedEntry.ANY_PROCESS) {
          addProcess(entry, processes);
        } else if (replacesConfigured || seeds.size() < SeedSource.MAX_SEEDS) {
          seeds.add(entry.seed());
        }
      }
    } catch (Throwable e) {
      failed("read seeds from", e);
      String reason = OneLine.of(e).replaceFirst("\\.$", "");
      return now -> asking.failed(now, reason);
    }
    succeeded("read seeds from");
    return now -> asking.listed(now, seeds, processes);
  }

  private void addProcess(SeedEntry entry, List<ListedProcess> processes) {
    InetAddress host = NetUtil.createInetAddressFromIpAddressString(entry.seed().host());
    if (host == null) {
      log.debug("The entry {} of {} has no valid IP address", entry, name);
    } else if (processes.size() < SeedSource.MAX_PROCESSES) {
      processes.add(
          new ListedProcess(entry.process(), new InetSocketAddress(host, entry.seed().port())));
    }
  }

  private void failed(String action, Throwable e) {
    if (driver != null && failing.add(action)) {
      log.warn(
          "The gossip node cannot {} {}, and goes on trying. Members that know each other are not affected. {}",
          action,
          name,
          OneLine.of(e));
      log.debug("The failure of {}", name, OneLine.trace(e));
    }
  }

  private void succeeded(String action) {
    if (failing.remove(action)) {
      log.info("The gossip node can {} {} again", action, name);
    }
  }
}
