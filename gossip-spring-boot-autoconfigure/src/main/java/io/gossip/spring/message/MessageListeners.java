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
  private final MessageTypes records;

  /** The context itself lists neither prototypes nor lazy beans that are not yet created. */
  private final List<String> beanNames;

  /** The listeners at the last look that found none for messages. */
  private volatile @Nullable List<ApplicationListener<?>> uninterested;

  private volatile boolean isInterested;
  private volatile Set<Class<?>> interfaces = Set.of();

  /** It remembers which listeners want which type, so it is kept until the listeners change. */
  private @Nullable Multicaster multicaster;

  MessageListeners(AbstractApplicationContext context, MessageTypes records) {
    this.context = context;
    this.records = records;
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
   * Returns whether a listener could get a message. For a listener of an interface, this scans the
   * packages once.
   */
  boolean mayWantMessages() {
    lookAgain();
    if (!isInterested && !interfaces.isEmpty()) {
      records.scan();
    }
    return context.isActive() && (isInterested || mayGetMessagesByInterface());
  }

  /**
   * Returns whether the listeners may want messages, or have changed since the last look. It takes
   * no lock, and creates no bean.
   */
  boolean mayListen() {
    List<ApplicationListener<?>> known = uninterested;
    return isInterested
        || mayGetMessagesByInterface()
        || (known != null && context.getApplicationListeners().size() > known.size());
  }

  private boolean mayGetMessagesByInterface() {
    return interfaces.stream().anyMatch(records::mayHaveRecordOf);
  }

  /** Looks at the listeners if they have changed, as they can be added at any time. */
  void lookAgain() {
    if (context.isActive() && !isInterested && !current().equals(uninterested)) {
      look(types());
    }
  }

  /** Finds out whether the listeners of this search could want messages. */
  void look(TypeSearch search) {
    List<ApplicationListener<?>> now = current();
    interfaces = search.interfaces();
    AtomicBoolean isWanted = new AtomicBoolean(search.hasListener());
    if (!isWanted.get()) {
      new Multicaster(now)
          .call(
              new PayloadApplicationEvent<>(context, new AnyMessage()),
              listener -> {
                isWanted.set(true);
                return false;
              },
              failure -> isWanted.set(true));
    }
    isInterested = isWanted.get();
    uninterested = isWanted.get() ? null : now;
  }

  /**
   * Calls the listeners of this event in their order. For one thread at a time.
   *
   * @param called the listeners that have had the event, because one can be in several contexts
   */
  void call(ApplicationEvent event, Set<Object> called, Consumer<Throwable> onFailure) {
    if (context.isActive()) {
      List<ApplicationListener<?>> now = current();
      if (multicaster == null || !multicaster.listeners.equals(now)) {
        multicaster = new Multicaster(now);
      }
      multicaster.call(event, called::add, onFailure);
    }
  }

  private final class Multicaster extends SimpleApplicationEventMulticaster {
    final List<ApplicationListener<?>> listeners;
    private Predicate<Object> isCalled = listener -> false;

    Multicaster(List<ApplicationListener<?>> listeners) {
      super(context.getBeanFactory());
      this.listeners = listeners;
      listeners.forEach(this::addApplicationListener);
      beanNames.forEach(this::addApplicationListenerBean);
    }

    void call(ApplicationEvent event, Predicate<Object> filter, Consumer<Throwable> onFailure) {
      isCalled = filter;
      setErrorHandler(onFailure::accept);
      try {
        multicastEvent(event);
      } catch (RuntimeException e) { // a listener bean could not be created
        onFailure.accept(e);
      }
    }

    @Override
    protected void invokeListener(ApplicationListener<?> listener, ApplicationEvent event) {
      if (isCalled.test(listener)) {
        super.invokeListener(listener, event);
        Thread.interrupted(); // by this listener: it must not reach the next one
      }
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
