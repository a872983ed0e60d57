package io.gossip.spring.settings;

import io.gossip.Subscription;
import io.gossip.spring.settings.binding.BindTargets.PropertiesBean;
import io.gossip.spring.settings.binding.KeyReads;
import io.gossip.spring.settings.binding.WholeObjects;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A {@link SettingsHandle}. A new object is prepared first, and shown when the change has ended.
 */
final class BoundHandle<T> implements SettingsHandle<T> {

  final PropertiesBean target;

  private final Class<T> type;
  private final WholeObjects objects;
  private final List<Subscriber> subscribers = new CopyOnWriteArrayList<>();

  private volatile T current;
  private volatile T prepared;

  /** Binds the first object, or throws why that fails. */
  BoundHandle(PropertiesBean target, Class<T> type, WholeObjects objects) {
    this.target = target;
    this.type = type;
    this.objects = objects;
    this.prepared = bind();
    this.current = prepared;
  }

  @Override
  public T get() {
    return current;
  }

  @Override
  public Subscription subscribe(Consumer<? super T> callback) {
    Subscriber subscriber = new Subscriber(callback);
    synchronized (subscriber) { // a change must neither be missed nor come first
      subscribers.add(subscriber);
      try {
        subscriber.run();
      } catch (RuntimeException | Error e) {
        subscribers.remove(subscriber);
        throw e;
      }
    }
    return () -> subscribers.remove(subscriber);
  }

  /** Binds the next object, or throws why that fails. */
  void prepare() {
    prepared = bind();
  }

  /** Shows the prepared object, unless it is a record that equals the present one. */
  void settle() {
    T next = prepared;
    if (!type.isRecord() || !next.equals(current)) {
      current = next;
    }
  }

  /** Returns a call for each subscriber. It does nothing if that one has the current object. */
  List<? extends Runnable> calls() {
    return subscribers;
  }

  @Override
  public String toString() {
    return target.name();
  }

  private T bind() {
    return type.cast(KeyReads.ignoredIn(() -> objects.bind(target)));
  }

  private final class Subscriber implements Runnable {

    private final Consumer<? super T> callback;
    private @Nullable T told;

    Subscriber(Consumer<? super T> callback) {
      this.callback = Objects.requireNonNull(callback, "callback");
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // the equals of a class may leave out properties
    public synchronized void run() {
      T now = current;
      if (now != told && subscribers.contains(this)) {
        told = now;
        try {
          callback.accept(now);
        } catch (RuntimeException | Error e) {
          told = null; // so that a write of the same value tries again
          throw e;
        }
      }
    }
  }
}
