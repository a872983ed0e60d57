package io.gossip.spring.number;

import io.gossip.GossipNode;
import io.gossip.MembershipListener;
import io.gossip.Subscription;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.number.NumberSummary;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToDoubleFunction;

/**
 * The meters {@code gossip.numbers*}. Once the application uses numbers, they exist while an active
 * member has the number. Names come from the network, so only {@value #MAX_NAMES} get meters.
 */
public final class NumberMeters implements MeterBinder, AutoCloseable {

  static final int MAX_NAMES = 32;

  private static final String STATE_KEY = "gossip.numbers";

  private final GossipNode node;
  private final SharedNumbers numbers;
  private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();

  /** Creates the meters for the numbers that this node knows. */
  public NumberMeters(GossipNode node, SharedNumbers numbers) {
    this.node = node;
    this.numbers = numbers;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    numbers.firstUse().then(() -> follow(registry));
  }

  private void follow(MeterRegistry registry) {
    Gauges gauges = new Gauges(registry);
    subscriptions.add(node.subscribe(gauges));
    numbers.onNewName(gauges::update);
    gauges.update();
  }

  @Override
  public void close() {
    subscriptions.forEach(Subscription::close);
  }

  /** The gauges in one registry. */
  private final class Gauges implements MembershipListener {

    private final MeterRegistry registry;
    private final Map<String, List<Meter>> byName = new HashMap<>();
    private final AtomicInteger omitted = new AtomicInteger();

    Gauges(MeterRegistry registry) {
      this.registry = registry;
      Gauge.builder("gossip.numbers.omitted", omitted::get)
          .description("Numbers without meters, because the cluster has too many names")
          .register(registry);
    }

    @Override
    public void onEvent(MembershipEvent event, Membership view) {
      if (event.member().state().containsKey(STATE_KEY)
          || event instanceof MembershipEvent.Restarted) {
        update();
      }
    }

    @Override
    public void onResync(Membership view, int dropped) {
      update();
    }

    synchronized void update() {
      List<String> all = numbers.namesOwnFirst();
      List<String> shown = all.subList(0, Math.min(all.size(), MAX_NAMES));
      byName.forEach((name, meters) -> {
        if (!shown.contains(name)) {
          meters.forEach(registry::remove);
        }
      });
      byName.keySet().retainAll(shown);
      shown.forEach(name -> byName.computeIfAbsent(name, this::register));
      omitted.set(all.size() - shown.size());
    }

    private List<Meter> register(String name) {
      return List.of(
          value(name, "sum", summary -> summary.count() == 0 ? Double.NaN : summary.sum()),
          value(name, "average", NumberSummary::average),
          value(name, "min", NumberSummary::min),
          value(name, "max", NumberSummary::max),
          members(name, "counted", NumberSummary::count),
          members(name, "missing", summary -> summary.members() - summary.count()),
          TimeGauge.builder(
                  "gossip.numbers.age",
                  () -> node.numbers().of(name).oldest().toMillis(),
                  TimeUnit.MILLISECONDS)
              .description("Age of the oldest value that is counted")
              .tag("name", name)
              .register(registry));
    }

    private Meter value(String name, String aggregate, ToDoubleFunction<NumberSummary> part) {
      return Gauge.builder("gossip.numbers", () -> part.applyAsDouble(node.numbers().of(name)))
          .description("A number over all members that have it")
          .tags("name", name, "aggregate", aggregate)
          .register(registry);
    }

    private Meter members(String name, String state, ToDoubleFunction<NumberSummary> part) {
      return Gauge.builder(
              "gossip.numbers.members", () -> part.applyAsDouble(node.numbers().of(name)))
          .description("Members that have a number, by whether a recent value is known")
          .tags("name", name, "state", state)
          .register(registry);
    }
  }
}
