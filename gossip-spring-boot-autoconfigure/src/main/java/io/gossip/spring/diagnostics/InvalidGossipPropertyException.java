package io.gossip.spring.diagnostics;

import io.gossip.membership.OneLine;

/** A property has an invalid value. Nothing has been started. */
public final class InvalidGossipPropertyException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final String property;
  private final String value;
  private final String rule;

  /**
   * Names the property, its value and the rule that the value breaks.
   *
   * @param rule the rest of a sentence that begins with the name of the property, such as "must be
   *     1 to 10"
   */
  public InvalidGossipPropertyException(String property, Object value, String rule) {
    super(OneLine.of(property + " " + rule + ", but was '" + value + "'"));
    this.property = property;
    this.value = String.valueOf(value);
    this.rule = rule;
  }

  /** Returns the name of the property. */
  public String property() {
    return property;
  }

  /** Returns the invalid value. */
  public String value() {
    return value;
  }

  /** Returns the rule, as the rest of a sentence that begins with the name of the property. */
  public String rule() {
    return rule;
  }
}
