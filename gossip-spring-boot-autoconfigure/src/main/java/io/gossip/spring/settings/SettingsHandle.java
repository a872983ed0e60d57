package io.gossip.spring.settings;

import io.gossip.Subscription;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The properties below a prefix as one object, which is replaced whole when one of them changes.
 * Thread-safe.
 *
 * @param <T> a record, or a class that Spring Boot can bind
 * @see ClusterSettings#bind
 */
public interface SettingsHandle<T> extends Supplier<T> {

  /** Returns the current object, at the cost of a volatile read. Do not change it. */
  @Override
  T get();

  /**
   * Calls back with the current object before it returns, and then with each new one. The calls
   * never overlap, and may skip an object that was replaced meanwhile.
   *
   * <p>What the first call throws reaches the caller, who is then not subscribed. If a later call
   * throws, the member refuses all new values of the object, and calls back with the last good
   * object.
   */
  Subscription subscribe(Consumer<? super T> callback);
}
