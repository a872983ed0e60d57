package io.gossip.spring.message;

import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.ResolvableType;

/**
 * The listeners of one context. {@code publishEvent} cannot be used to call them: it stops at the
 * first exception, and calls the listeners of a parent once for each child.
 */
final class MessageListeners {

  private record AnyMessage() {}

  private final AbstractApplicationContext context;

  /** The context itself lists neither prototypes nor lazy beans that are not yet created. */
  private final List<String> beanNames;

  /** The listeners at the last look that found none for messages. */
  private volatile @Nullable List<ApplicationListener<?>> uninterested;

  MessageListeners(AbstractApplicationContext context) {
    this.context = context;
    this.beanNames = List.of(context.getBeanNamesForType(ApplicationListener.class, true, false));
  }

  TypeSearch types() {
    TypeSearch search = new TypeSearch(context.getBeanFactory());
    for (ApplicationListener<?> listener : current()) {
      if (listener instanceof ApplicationListenerMethodAdapter adapter) {
        search.addListener(adapter.getTargetMethod());
      } else {
        search.addListener(ResolvableType.forInstance(listener));
      }
    }
    return search;
  }

  /**
   * Returns whether a listener could get a message that it does not name. Listeners can be added at
   * any time.
   */
  boolean mayWantMessages() {
    List<ApplicationListener<?>> now = current();
    if (!context.isActive() || now.equals(uninterested)) {
      return false;
    }
    TypeSearch search = types();
    AtomicBoolean isWanted =
        new AtomicBoolean(search.hasListener() || search.hasInterfaceListener());
    multicast(
        new PayloadApplicationEvent<>(context, new AnyMessage()),
        listener -> {
          isWanted.set(true);
          return false;
        },
        failure -> isWanted.set(true));
    uninterested = isWanted.get() ? null : now;
    return isWanted.get();
  }

  /**
   * Calls the listeners of this event in their order.
   *
   * @param called the listeners that have had the event, because one can be in several contexts
   */
  void call(ApplicationEvent event, Set<Object> called, Consumer<Throwable> onFailure) {
    if (context.isActive()) {
      multicast(event, called::add, onFailure);
    }
  }

  private void multicast(
      ApplicationEvent event, Predicate<Object> isCalled, Consumer<Throwable> onFailure) {
    var multicaster =
        new SimpleApplicationEventMulticaster(context.getBeanFactory()) {
          @Override
          protected void invokeListener(ApplicationListener<?> listener, ApplicationEvent each) {
            if (isCalled.test(listener)) {
              super.invokeListener(listener, each);
              Thread.interrupted(); // by this listener: it must not reach the next one
            }
          }
        };
    multicaster.setErrorHandler(onFailure::accept);
    current().forEach(multicaster::addApplicationListener);
    beanNames.forEach(multicaster::addApplicationListenerBean);
    try {
      multicaster.multicastEvent(event);
    } catch (RuntimeException e) { // a listener bean could not be created
      onFailure.accept(e);
    }
  }

  private List<ApplicationListener<?>> current() {
    List<ApplicationListener<?>> copy = new ArrayList<>();
    try {
      context.getApplicationListeners().forEach(copy::add);
      return copy;
    } catch (ConcurrentModificationException e) { // the context adds listeners without a lock
      return current();
    }
  }
}
