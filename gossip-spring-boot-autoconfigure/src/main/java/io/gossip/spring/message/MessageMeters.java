package io.gossip.spring.message;

import io.gossip.spring.actuate.MessageCounts;
import io.gossip.spring.support.beans.FirstUse;
import io.gossip.spring.support.beans.SendsMessages;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;

/** Meters for the messages of applications; {@code gossip.messages} has those of the protocol. */
public final class MessageMeters implements MeterBinder {

  private final Supplier<MessageCounts> counts;
  private final FirstUse firstUse;
  private final boolean isUsedByAddOn;

  /** Creates meters that appear when the application, or an add-on, uses messages. */
  public MessageMeters(MessageReport report, ListableBeanFactory beans) {
    this.counts = report::counts;
    this.firstUse = report.firstUse;
    this.isUsedByAddOn =
        BeanFactoryUtils.beanNamesForTypeIncludingAncestors(
                    beans, SendsMessages.class, false, false)
                .length
            > 0;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    if (isUsedByAddOn) {
      register(registry);
    } else {
      firstUse.then(() -> register(registry));
    }
  }

  private void register(MeterRegistry registry) {
    count(registry, "published", MessageCounts::published);
    count(registry, "delivered", MessageCounts::delivered);
    count(registry, "missed", MessageCounts::missed);
    count(registry, "refused", MessageCounts::refused);
    count(registry, "unknown", MessageCounts::unknown);
    count(registry, "unreadable", MessageCounts::unreadable);
    count(registry, "listener-failed", MessageCounts::listenerFailed);
    TimeGauge.builder(
            "gossip.cluster.messages.lag",
            counts,
            TimeUnit.MILLISECONDS,
            all -> (double) all.get().lagMillis())
        .description("Longest time that a recent message has waited at members")
        .register(registry);
  }

  private void count(MeterRegistry registry, String event, ToLongFunction<MessageCounts> value) {
    FunctionCounter.builder(
            "gossip.cluster.messages", counts, all -> (double) value.applyAsLong(all.get()))
        .description("Messages between applications, by what happened to them")
        .tag("event", event)
        .register(registry);
  }
}
