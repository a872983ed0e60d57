package io.gossip.swim;

/** Thrown when a value of {@link SwimConfig} breaks a rule. No settings have been created. */
public final class InvalidSettingException extends IllegalArgumentException {

  private static final long serialVersionUID = 1L;

  public final String name;
  public final String value;

  /** The rule, such as "must be at least 1". */
  public final String rule;

  InvalidSettingException(String name, String value, String rule) {
    super(name + " " + rule + ", but was " + value);
    this.name = name;
    this.value = value;
    this.rule = rule;
  }
}
