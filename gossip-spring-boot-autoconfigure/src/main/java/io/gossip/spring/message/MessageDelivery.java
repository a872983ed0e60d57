package io.gossip.spring.message;

import io.gossip.GossipNode;
import io.gossip.Messages;
import io.gossip.Subscription;
import io.gossip.message.MessageListener;
import io.gossip.message.MissedMessages;
import io.gossip.message.Publication;
import io.gossip.message.ReceivedMessage;
import io.gossip.spring.support.beans.FirstUse;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.util.function.SingletonSupplier;

/**
 * Turns records into messages of the node, and its messages into events for the listeners of a
 * context, its ancestors and its descendants.
 *
 * <p>It subscribes before the node starts. While a context starts, the thread of the subscription
 * waits, and the node's buffer keeps the messages. Delivery goes on while the application shuts
 * down, because it still answers requests then.
 */
public final class MessageDelivery
    implements SmartInitializingSingleton,
        ApplicationListener<ApplicationContextEvent>,
        DisposableBean {

  private final Messages messages;
  private final ApplicationContext context;
  private final MessageTypes types = new MessageTypes();
  private final DeliveryLog log = new DeliveryLog();
  private final FirstUse firstUse = new FirstUse();

  /** A lambda, because a reference to the constructor would load Jackson at once. */
  private final SingletonSupplier<MessageJson> json = SingletonSupplier.of(() -> new MessageJson());

  private final Subscription subscription;
  private final List<Consumer<ReceivedMessage>> observers = new CopyOnWriteArrayList<>();

  // Guarded by this
  private final Map<ApplicationContext, MessageListeners> listeners = new LinkedHashMap<>();
  private final Set<ApplicationContext> starting = new HashSet<>();

  /** Subscribes to the messages. None is delivered before the context has been refreshed. */
  public MessageDelivery(Messages messages, ApplicationContext context) {
    this.messages = messages;
    this.context = context;
    starting.add(context);
    this.subscription = messages.subscribe(new Subscriber());
  }

  /** Returns the first use of messages by the application. */
  public FirstUse firstUse() {
    return firstUse;
  }

  /** Does the work of {@link ClusterMessages#publish}. */
  public Publication publish(Object message) {
    String name = types.register(Objects.requireNonNull(message, "message").getClass());
    return messages.publish(name, json.obtain().write(message));
  }

  /**
   * Publishes through any node of this process, for tests.
   *
   * @return completes when the listeners of this application have returned; cancel it if it does
   *     not
   */
  public CompletableFuture<Void> publishThrough(GossipNode publisher, Object message) {
    String name = types.register(message.getClass());
    byte[] payload = json.obtain().write(message);
    CompletableFuture<Void> handled = new CompletableFuture<>();
    Consumer<ReceivedMessage> observer =
        each -> {
          if (each.publisher().equals(publisher.id())
              && each.name().equals(name)
              && Arrays.equals(each.payload(), payload)) {
            handled.complete(null);
          }
        };
    observers.add(observer);
    handled.whenComplete((done, failure) -> observers.remove(observer));
    try {
      publisher.messages().publish(name, payload);
    } catch (RuntimeException e) {
      observers.remove(observer);
      throw e;
    }
    return handled;
  }

  /** Finds the types, so that a wrong one fails the start before the node joins. */
  @Override
  public void afterSingletonsInstantiated() {
    for (ApplicationContext each = context; each != null; each = each.getParent()) {
      add(each);
    }
  }

  @Override
  public void onApplicationEvent(ApplicationContextEvent event) {
    ApplicationContext source = event.getApplicationContext();
    if (event instanceof ContextRefreshedEvent) {
      add(source);
      release(source);
      mayListen().forEach(MessageListeners::lookAgain);
    } else if (event instanceof ContextClosedEvent && !context.equals(source)) {
      remove(source);
    }
  }

  @Override
  public boolean supportsAsyncExecution() {
    return false;
  }

  @Override
  public void destroy() {
    subscription.close();
    synchronized (this) {
      listeners.clear();
      starting.clear();
      notifyAll();
    }
  }

  /** Lets messages wait until this context is refreshed or removed. */
  synchronized void waitFor(ApplicationContext child) {
    starting.add(child);
  }

  synchronized void remove(ApplicationContext child) {
    listeners.remove(child);
    release(child);
  }

  DeliveryLog log() {
    return log;
  }

  private void add(ApplicationContext added) {
    if (!has(added) && added instanceof AbstractApplicationContext known && known.isActive()) {
      MessageListeners found = new MessageListeners(known, types);
      TypeSearch search = found.types();
      types.add(search);
      found.look(search);
      if (search.hasListener()) {
        firstUse.note();
      }
      synchronized (this) {
        listeners.put(added, found);
      }
    }
  }

  /**
   * Returns the listeners for which the node listens, until a closer look shows that they want no
   * messages.
   */
  private synchronized List<MessageListeners> mayListen() {
    return starting.isEmpty()
        ? listeners.values().stream().filter(MessageListeners::mayListen).toList()
        : List.of();
  }

  private synchronized boolean has(ApplicationContext other) {
    return listeners.containsKey(other);
  }

  private synchronized void release(ApplicationContext started) {
    starting.remove(started);
    notifyAll();
  }

  /** Returns the listeners as soon as no context starts; none after the end. */
  private synchronized List<MessageListeners> awaitListeners() {
    try {
      while (!starting.isEmpty()) {
        wait();
      }
    } catch (InterruptedException e) { // the node stops
      Thread.currentThread().interrupt();
      return List.of();
    }
    return List.copyOf(listeners.values());
  }

  private final class Subscriber implements MessageListener {

    /** A child context that starts may bring listeners. */
    @Override
    public boolean isListening() {
      synchronized (MessageDelivery.this) {
        return !observers.isEmpty()
            || starting.stream().anyMatch(each -> !context.equals(each))
            || listeners.values().stream().anyMatch(MessageListeners::mayListen);
      }
    }

    @Override
    public void onMessage(ReceivedMessage message) {
      if (message.name().startsWith(MessageTypes.RESERVED)) {
        mayListen()
            .forEach(
                firstUse.hasHappened()
                    ? MessageListeners::lookAgain
                    : MessageListeners::mayWantMessages);
        return;
      }
      List<MessageListeners> all = awaitListeners();
      ApplicationEvent event = all.isEmpty() ? null : read(message, all);
      if (event != null) {
        call(all, event, message);
      }
      observers.forEach(observer -> observer.accept(message));
    }

    @Override
    public void onMissed(MissedMessages missed) {
      MessagesMissedEvent event = new MessagesMissedEvent(context, missed);
      call(awaitListeners(), event, event);
    }

    private @Nullable ApplicationEvent read(ReceivedMessage message, List<MessageListeners> all) {
      try {
        if (!firstUse.hasHappened() && all.stream().anyMatch(MessageListeners::mayWantMessages)) {
          firstUse.note();
        }
        Class<?> type = firstUse.hasHappened() ? types.find(message.name()) : null;
        if (type == null) {
          log.unknown(message);
          return null;
        }
        return new PayloadApplicationEvent<>(context, json.obtain().read(message.payload(), type));
      } catch (RuntimeException | LinkageError e) {
        log.unreadable(message, e);
        return new MessagesMissedEvent(context, message);
      }
    }

    private void call(List<MessageListeners> all, ApplicationEvent event, Object subject) {
      Set<Object> called = Collections.newSetFromMap(new IdentityHashMap<>());
      for (MessageListeners each : all) {
        each.call(event, called, failure -> log.listenerFailed(subject, failure));
      }
    }
  }
}
