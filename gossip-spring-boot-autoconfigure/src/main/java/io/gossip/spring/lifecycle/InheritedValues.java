package io.gossip.spring.lifecycle;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the service takes over from the application's registrations in other registries. For {@code
 * null}, it keeps its own value.
 *
 * @param serviceId name of the service
 * @param host host at which it is called
 * @param port port at which it is called
 * @param scheme {@code http} or {@code https}
 * @param metadata replaces automatic metadata, but not those that the application sets
 * @param addresses where other registries list it, as {@code host:port}; with these, callers that
 *     use several registries see one instance and not two
 */
public record InheritedValues(
    @Nullable String serviceId,
    @Nullable String host,
    @Nullable Integer port,
    @Nullable String scheme,
    Map<String, String> metadata,
    List<String> addresses) {

  /** No values. */
  public static final InheritedValues NONE =
      new InheritedValues(null, null, null, null, Map.of(), List.of());

  /** Copies the collections. */
  public InheritedValues {
    metadata = Map.copyOf(metadata);
    addresses = List.copyOf(addresses);
  }

  InheritedValues withMetadata(Map<String, String> other) {
    return new InheritedValues(serviceId, host, port, scheme, other, addresses);
  }
}
