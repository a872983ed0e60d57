package io.gossip.spring.flag;

import dev.openfeature.sdk.ImmutableStructure;
import dev.openfeature.sdk.MutableStructure;
import dev.openfeature.sdk.Structure;
import dev.openfeature.sdk.Value;
import java.util.Map;

/**
 * An object flag with a large integer, for which {@code asObjectMap} of the SDK's structures
 * throws.
 */
final class StructureWithLongs extends MutableStructure {

  private StructureWithLongs(Map<String, Value> fields) {
    super(fields);
  }

  /**
   * Returns a structure of this class only where it is needed, because it equals no immutable one.
   */
  static Structure ifNeeded(Map<String, Value> fields) {
    return fields.values().stream().anyMatch(StructureWithLongs::hasLong)
        ? new StructureWithLongs(fields)
        : new ImmutableStructure(fields);
  }

  @Override
  public Object convertValue(Value value) {
    return value != null && value.asObject() instanceof Long number
        ? number
        : super.convertValue(value);
  }

  private static boolean hasLong(Value value) {
    return value.asObject() instanceof Long
        || value.asObject() instanceof StructureWithLongs
        || (value.isList() && value.asList().stream().anyMatch(StructureWithLongs::hasLong));
  }
}
