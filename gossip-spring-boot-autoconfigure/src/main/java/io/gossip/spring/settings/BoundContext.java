package io.gossip.spring.settings;

import io.gossip.membership.OneLine;
import io.gossip.spring.settings.binding.BindTarget;
import io.gossip.spring.settings.binding.ObjectBinder;
import io.gossip.spring.settings.binding.SettingValues;
import io.gossip.spring.support.beans.PropertyView;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.util.function.SingletonSupplier;

/** One application context with settings: its properties beans, and its listeners. */
final class BoundContext {

  private static final Logger log = LoggerFactory.getLogger(BoundContext.class);

  final ConfigurableApplicationContext context;

  /** What a listener has thrown at the last change of each key. */
  final Map<String, String> listenerFailures = new ConcurrentHashMap<>();

  private final Set<String> toTellAgain = ConcurrentHashMap.newKeySet();
  private final LongAdder failures;
  private final Supplier<List<BindTarget>> propertiesBeans;
  private volatile Map<String, String> told;
  private volatile boolean isStarted;

  /**
   * Creates a context that tells nothing yet.
   *
   * @param known the settings of which its listeners need not be told
   */
  BoundContext(
      ConfigurableApplicationContext context, Map<String, String> known, LongAdder failures) {
    this.context = context;
    this.told = known;
    this.failures = failures;
    this.propertiesBeans = SingletonSupplier.of(new ObjectBinder(context)::propertiesBeans);
  }

  List<BindTarget> propertiesBeans() {
    return propertiesBeans.get();
  }

  /** Returns the properties of this context as if these values were all the settings. */
  PropertyView viewWith(Map<String, String> values) {
    return PropertyView.with(context.getEnvironment(), new SettingValues(values).adapted());
  }

  /** Notes that the beans exist. */
  void start() {
    isStarted = true;
  }

  boolean isStarted() {
    return isStarted;
  }

  /** Lets a write of the same value reach a listener again that has failed at it. */
  void retryListeners(Set<String> written) {
    written.stream().filter(listenerFailures::containsKey).forEach(toTellAgain::add);
  }

  /** Tells the listeners what has changed since the last call. */
  void tell(Map<String, String> values) {
    if (!isStarted) {
      return;
    }
    Set<String> keys = SettingValues.differences(told, values);
    keys.addAll(toTellAgain);
    toTellAgain.removeAll(keys);
    told = values;
    listenerFailures.keySet().removeIf(key -> keys.contains(key) || !values.containsKey(key));
    if (!keys.isEmpty()) {
      publish(keys, new SettingsChangedEvent(Collections.unmodifiableSet(keys)));
    }
  }

  /** Tells the listeners of this context only, because its parent gets its own event. */
  void publish(Set<String> keys, Object event) {
    if (!isStarted) {
      return;
    }
    ApplicationEventMulticaster multicaster =
        context.getBean(
            AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME,
            ApplicationEventMulticaster.class);
    ApplicationEvent sent = new PayloadApplicationEvent<>(context, event);
    // Finding the listeners can fail too, because it creates lazy ones.
    deliver(
        keys,
        event,
        () -> EachListener.calls(multicaster, sent).forEach(call -> deliver(keys, event, call)));
  }

  private void deliver(Set<String> keys, Object event, Runnable call) {
    try {
      call.run();
    } catch (Throwable e) { // of the application's code
      Throwable own =
          e instanceof UndeclaredThrowableException
              ? Objects.requireNonNullElse(e.getCause(), e)
              : e;
      keys.forEach(key -> listenerFailures.put(key, own.getClass().getSimpleName()));
      failures.increment();
      log.warn(
          "A listener of {} failed; the change stays",
          event.getClass().getSimpleName(),
          OneLine.trace(e));
    }
  }
}
