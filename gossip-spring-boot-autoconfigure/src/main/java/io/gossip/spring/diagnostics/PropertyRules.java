package io.gossip.spring.diagnostics;

import io.gossip.spring.GossipProperties;
import java.time.Duration;
import java.util.Map;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Checks the values of properties. */
public final class PropertyRules {

  private static final int MAX_SCORE = 1_000_000;
  private static final int MAX_HALF_LIVES = 100;

  private PropertyRules() {}

  /** Refuses a number outside of these bounds. */
  public static void between(String property, int value, int min, int max) {
    if (value < min || value > max) {
      throw new InvalidGossipPropertyException(property, value, "must be " + min + " to " + max);
    }
  }

  /** Refuses a text with a control character. */
  public static void plain(String property, String value) {
    if (hasControl(value)) {
      throw new InvalidGossipPropertyException(
          property, value, "must have no line breaks or other control characters");
    }
  }

  /** Refuses a map that has such a text as a key. */
  public static void plainKeys(String property, Map<String, ?> entries) {
    for (String key : entries.keySet()) {
      if (hasControl(key)) {
        throw new InvalidGossipPropertyException(
            property, key, "must have no key with line breaks or other control characters");
      }
    }
  }

  private static boolean hasControl(String text) {
    return text.chars().anyMatch(Character::isISOControl);
  }

  /** Refuses a negative time. */
  public static void notNegative(String property, Duration value) {
    if (value.isNegative()) {
      throw new InvalidGossipPropertyException(property, value, "must not be negative");
    }
  }

  /** Refuses a time that is not above 0. */
  public static void positive(String property, Duration value) {
    if (value.isNegative() || value.isZero()) {
      throw new InvalidGossipPropertyException(property, value, "must be longer than 0");
    }
  }

  /** Checks that a member can become damped with these numbers, and that its damping ends. */
  public static void flapDamping(GossipProperties.FlapDamping damping) {
    String prefix = "gossip.loadbalancer.flap-damping.";
    positive(prefix + "half-life", damping.halfLife());
    between(prefix + "reuse", damping.reuse(), 1, MAX_SCORE);
    between(prefix + "suppress", damping.suppress(), 1, MAX_SCORE);
    if (damping.suppress() <= damping.reuse()) {
      throw new InvalidGossipPropertyException(
          prefix + "suppress", damping.suppress(), "must exceed " + prefix + "reuse");
    }
    Duration least = leastMaxSuppress(damping);
    if (damping.maxSuppress().compareTo(least) <= 0) {
      throw new InvalidGossipPropertyException(
          prefix + "max-suppress",
          damping.maxSuppress(),
          "must be longer than the " + least + " in which a score falls from suppress to reuse");
    }
    if (damping.maxSuppress().dividedBy(damping.halfLife()) > MAX_HALF_LIVES) {
      throw new InvalidGossipPropertyException(
          prefix + "max-suppress",
          damping.maxSuppress(),
          "must be at most " + MAX_HALF_LIVES + " times " + prefix + "half-life");
    }
  }

  /**
   * Returns the time in which a score falls from {@code suppress} to {@code reuse}. {@code
   * max-suppress} must be longer: it limits the score, and the score must be able to exceed {@code
   * suppress}.
   */
  private static Duration leastMaxSuppress(GossipProperties.FlapDamping damping) {
    double halfLives = Math.log((double) damping.suppress() / damping.reuse()) / Math.log(2);
    return Duration.ofMillis((long) (halfLives * damping.halfLife().toMillis()));
  }

  /** Refuses a list that is written as a map, of which Spring Boot binds nothing. */
  public static void noMap(String property, Environment environment, String rule) {
    Binder binder = Binder.get(environment);
    if (!environment.containsProperty(property)) {
      binder
          .bind(property, Bindable.mapOf(String.class, String.class))
          .ifBound(map -> {
            if (!map.isEmpty()) {
              throw new InvalidGossipPropertyException(property, map, rule);
            }
          });
    }
  }
}
