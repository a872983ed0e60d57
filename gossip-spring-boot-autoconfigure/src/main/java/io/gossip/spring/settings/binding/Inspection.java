package io.gossip.spring.settings.binding;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * What the byte code and the stacks of one context suggest. These are guesses, so a finding only
 * makes a member more careful: it reports a restart, refuses a value, or leaves code alone. Each
 * default is "nothing found", with which the contract of settings holds. Thread-safe.
 */
public interface Inspection {

  /** Looks at nothing. */
  Inspection NONE = new Inspection() {};

  /** A part of the code of a class. */
  enum Code {
    CONSTRUCTORS,
    SETTERS,
    /** Runners, and listeners of the events of the start. */
    LAUNCH
  }

  /** A call such as {@code environment.getProperty("shop.limit", Integer.class)}. */
  record LookUp(String key, Class<?> type, boolean isRequired) {}

  /** Whether code that reads a property during the start may keep the value. */
  enum Copy {
    NOT_FOUND,
    /** Unless the property is read again later. */
    POSSIBLE,
    /** The code runs only once. */
    LIKELY
  }

  /** Returns the inspection of another context. */
  default Inspection of(ConfigurableApplicationContext other) {
    return this;
  }

  /**
   * Returns the singletons that have taken a value from a bean during the start.
   *
   * @param getter {@code null} for any getter of a scoped bean
   * @param atLaunch whether to look at runners and listeners, instead of the creation of beans
   */
  default List<String> copiers(String bean, @Nullable Method getter, boolean atLaunch) {
    return List.of();
  }

  /** Judges the look-up of a property that this thread is making during the start. */
  default Copy presentLookUp() {
    return Copy.NOT_FOUND;
  }

  /** Returns whether this thread goes through all properties, which is no use of them. */
  default boolean isListing() {
    return false;
  }

  /** Returns whether a condition has read a property. */
  default boolean isReadByCondition(ConfigurationPropertyName property) {
    return false;
  }

  /** Returns the look-ups with a constant key and a type in the class of a bean. */
  default List<LookUp> lookUpsIn(Class<?> type) {
    return List.of();
  }

  /** Returns whether code starts, opens or fills something that outlasts it. */
  default boolean hasLastingEffect(Class<?> type, Code code) {
    return false;
  }

  /** Returns whether a second call of a setter or an init method would add to the first. */
  default boolean isUnsafeToRepeat(Class<?> type, Method method) {
    return false;
  }

  /** Returns whether an init method reads a field, and its setter would only store a new value. */
  default boolean needsInit(Class<?> type, Method init, Field field, @Nullable Method setter) {
    return false;
  }

  /**
   * Returns the only field that a setter changes, so that a deletion can leave the setter alone.
   */
  default @Nullable Field onlyWrittenBy(Method setter) {
    return null;
  }

  /** Returns whether a method with this name takes a lock. */
  default boolean locks(Class<?> type, String method) {
    return false;
  }

  /** Returns the harm of replacing this instance of a scoped bean. */
  default @Nullable String whyKept(String bean, Object instance, boolean hasDestroyMethod) {
    return null;
  }
}
