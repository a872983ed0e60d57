package io.gossip.spring.support.beans;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** The texts in the names of configuration properties. */
public final class PropertyNames {

  private PropertyNames() {}

  /** Returns the elements from an index on, spelled as they were written and joined by dots. */
  public static String asWritten(ConfigurationPropertyName name, int first) {
    return IntStream.range(first, name.getNumberOfElements())
        .mapToObj(index -> name.getElement(index, ConfigurationPropertyName.Form.ORIGINAL))
        .collect(Collectors.joining("."));
  }
}
