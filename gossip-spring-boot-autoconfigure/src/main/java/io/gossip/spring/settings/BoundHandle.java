package io.gossip.spring.settings;

import io.gossip.Subscription;
import io.gossip.spring.settings.binding.BindTarget;
import io.gossip.spring.support.beans.PropertyView;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** A {@link SettingsHandle}. It gets a new object first, and calls its subscribers later. */
final class BoundHandle<T> implements SettingsHandle<T> {

  final BindTarget target;
  private final Class<T> type;
  private final BiPredicate<BoundHandle<?>, Throwable> recovery;
  private final List<Subscriber> subscribers = new CopyOnWriteArrayList<>();
  private volatile T current;
  private volatile Set<ConfigurationPropertyName> properties;
  private volatile @Nullable RuntimeException failure;

  /**
   * Creates a handle with its first object.
   *
   * @param recovery gets what a first callback has thrown, and returns whether the handle has
   *     another object to try
   */
  BoundHandle(
      BindTarget target,
      Class<T> type,
      BindTarget.Bound first,
      BiPredicate<BoundHandle<?>, Throwable> recovery) {
    this.target = target;
    this.type = type;
    this.recovery = recovery;
    this.current = type.cast(first.value());
    this.properties = first.properties();
  }

  @Override
  public T get() {
    return current;
  }

  @Override
  public Subscription subscribe(Consumer<? super T> callback) {
    Subscriber subscriber = new Subscriber(Objects.requireNonNull(callback, "callback"));
    synchronized (subscriber) { // a change must neither be missed nor come first
      subscribers.add(subscriber);
      try {
        callFirst(subscriber);
      } catch (RuntimeException | Error e) {
        subscribers.remove(subscriber);
        throw e;
      }
    }
    return () -> subscribers.remove(subscriber);
  }

  /** Returns whether the current object has the value of a property. */
  boolean has(ConfigurationPropertyName property) {
    return properties.contains(property);
  }

  /** Binds a new object, and shows it unless it is a record that equals the present one. */
  void follow(PropertyView view) {
    try {
      BindTarget.Bound next = target.bind(view);
      if (!type.isRecord() || !next.value().equals(current)) {
        current = type.cast(next.value());
      }
      properties = next.properties();
      failure = null;
    } catch (RuntimeException e) {
      failure = e;
    }
  }

  /**
   * Calls the subscribers that lack the current object. Returns the first failure of these calls
   * and of the binding.
   */
  @Nullable Throwable callBack() {
    Throwable first = failure;
    for (Subscriber subscriber : subscribers) {
      try {
        subscriber.call();
      } catch (Throwable e) { // of the application's code
        first = Objects.requireNonNullElse(first, e);
      }
    }
    return first;
  }

  @Override
  public String toString() {
    return "handle " + target;
  }

  private void callFirst(Subscriber subscriber) {
    try {
      subscriber.call();
    } catch (RuntimeException e) {
      if (!recovery.test(this, e)) {
        throw e;
      }
      subscriber.call();
    }
  }

  private final class Subscriber {

    private final Consumer<? super T> callback;
    private @Nullable T told;

    Subscriber(Consumer<? super T> callback) {
      this.callback = callback;
    }

    @SuppressWarnings("ReferenceEquality") // the equals of a class may leave out properties
    synchronized void call() {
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
