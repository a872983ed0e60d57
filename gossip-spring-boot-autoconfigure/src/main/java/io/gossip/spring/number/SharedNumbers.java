package io.gossip.spring.number;

import io.gossip.GossipNode;
import io.gossip.Numbers;
import io.gossip.membership.Member;
import io.gossip.number.NumberSummary;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.spring.support.beans.FirstUse;
import io.gossip.spring.support.tasks.BackgroundLifecycle;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;
import org.springframework.util.function.SingletonSupplier;

/** The numbers of an application. It has threads only while it runs and has a supplier to read. */
public final class SharedNumbers extends BackgroundLifecycle {

  private static final Duration INTERVAL = Duration.ofMillis(250);

  private final Supplier<Numbers> numbers;
  private final Function<Member, @Nullable String> serviceOf;
  private final Map<String, OwnNumber> own = new ConcurrentSkipListMap<>();
  private final List<Runnable> nameListeners = new CopyOnWriteArrayList<>();
  private final FirstUse firstUse = new FirstUse();

  // Guarded by this
  private boolean hasSuppliers;
  private @Nullable ExecutorService readers;

  private SharedNumbers(Supplier<Numbers> numbers, Function<Member, @Nullable String> serviceOf) {
    super("gossip-numbers");
    this.numbers = numbers;
    this.serviceOf = serviceOf;
  }

  /** Shares numbers through a node. */
  public static SharedNumbers through(GossipNode node) {
    return new SharedNumbers(node::numbers, ServiceRecord::serviceId);
  }

  /** Keeps numbers inside an application without a node, as the only instance of this service. */
  public static SharedNumbers alone(String service) {
    Supplier<Numbers> ofUnstartedNode =
        () ->
            GossipNode.builder()
                .id("local")
                .bindHost(InetAddress.getLoopbackAddress())
                .build()
                .numbers();
    return new SharedNumbers(SingletonSupplier.of(ofUnstartedNode), member -> service);
  }

  /** Returns the first use of numbers by the application. */
  public FirstUse firstUse() {
    return firstUse;
  }

  /** Calls the listener when this application gets a further number. */
  public void onNewName(Runnable listener) {
    nameListeners.add(listener);
  }

  @Override
  protected synchronized void begin() {
    startSampling();
  }

  @Override
  public synchronized void stop() {
    super.stop();
    own.values().forEach(OwnNumber::pause);
    if (readers != null) {
      readers.shutdownNow();
      readers = null;
    }
  }

  /** Returns a phase between the node and the web server: the last requests still count. */
  @Override
  public int getPhase() {
    return 0;
  }

  /** Returns what the application uses. It is a bean of its own, so that a test can mock it. */
  public ClusterNumbers forApplication() {
    return new ForApplication();
  }

  /** Returns how the numbers of this application are read, ordered by name. */
  public List<NumberStatus> statuses() {
    return own.values().stream().map(OwnNumber::status).toList();
  }

  /** Returns the names with those of this application first, so that no limit cuts them off. */
  public List<String> namesOwnFirst() {
    return Stream.concat(own.keySet().stream(), numbers.get().names().stream()).distinct().toList();
  }

  private OwnNumber own(String name) {
    OwnNumber known = own.get(name);
    if (known == null) {
      known = add(name);
      firstUse.note();
      nameListeners.forEach(Runnable::run);
    }
    return known;
  }

  private synchronized OwnNumber add(String name) {
    return own.computeIfAbsent(
        name,
        added -> {
          numbers.get().set(added, Double.NaN); // checks and announces the name
          return new OwnNumber(added, numbers.get());
        });
  }

  private void startSampling() {
    if (hasSuppliers && readers == null && background.isRunning()) {
      CustomizableThreadFactory threads = new CustomizableThreadFactory("gossip-numbers-");
      threads.setDaemon(true);
      readers = Executors.newCachedThreadPool(threads); // one reading for each number at most
      background.repeat(this::sample, Duration.ZERO, INTERVAL);
    }
  }

  private synchronized void sample() {
    if (readers != null) {
      for (OwnNumber number : own.values()) {
        number.sample(System.nanoTime(), readers);
      }
    }
  }

  private final class ForApplication implements ClusterNumbers {

    @Override
    public void set(String name, double value) {
      own(name).set(value, null);
    }

    @Override
    public void set(String name, DoubleSupplier supplier) {
      Objects.requireNonNull(supplier, "supplier");
      own(name).set(Double.NaN, supplier);
      synchronized (SharedNumbers.this) {
        hasSuppliers = true;
        startSampling();
      }
    }

    @Override
    public List<String> names() {
      return numbers.get().names();
    }

    @Override
    public NumberSummary of(String name) {
      return numbers.get().of(name);
    }

    @Override
    public NumberSummary of(String name, String service) {
      return numbers.get().of(name, member -> service.equalsIgnoreCase(serviceOf.apply(member)));
    }
  }
}
