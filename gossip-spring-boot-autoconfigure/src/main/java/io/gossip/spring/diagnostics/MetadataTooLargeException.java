package io.gossip.spring.diagnostics;

import io.gossip.membership.OneLine;

/**
 * The application would announce more than the state of a member may hold. Nothing has been
 * started.
 */
public final class MetadataTooLargeException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final String property;
  private final String what;
  private final int size;
  private final int limit;
  private final String unit;

  /**
   * Names the property and the limit.
   *
   * @param what the part that is too large, such as "value"
   */
  public MetadataTooLargeException(String property, String what, int size, int limit, String unit) {
    super(
        "the "
            + what
            + " of "
            + OneLine.of(property)
            + " has "
            + size
            + " "
            + unit
            + ", limit "
            + limit);
    this.property = property;
    this.what = what;
    this.size = size;
    this.limit = limit;
    this.unit = unit;
  }

  /** Returns the name of the property. */
  public String property() {
    return property;
  }

  /** Returns the part of the property that is too large, such as "value". */
  public String what() {
    return what;
  }

  /** Returns the size of this part. */
  public int size() {
    return size;
  }

  /** Returns the greatest size that it may have. */
  public int limit() {
    return limit;
  }

  /** Returns the unit of size and limit, such as "bytes". */
  public String unit() {
    return unit;
  }
}
