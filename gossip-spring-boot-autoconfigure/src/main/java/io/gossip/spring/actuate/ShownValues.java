package io.gossip.spring.actuate;

import io.gossip.spring.service.ServiceRecord;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.Sanitizer;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;

/**
 * The values of metadata and settings that one request to an endpoint may see. As at {@code
 * /actuator/env}, that depends on the endpoint's {@code show-values} and {@code roles}, and on the
 * application's {@link SanitizingFunction}s.
 *
 * @param showsAll whether the request may see more than what is never secret
 */
public record ShownValues(boolean showsAll, Sanitizer sanitizer) {

  /** The metadata that the starter writes, or that say only where an instance runs. */
  private static final Set<String> PLAIN_METADATA =
      Set.of(
          "management.port",
          "management.scheme",
          "management.address",
          "management.context-path",
          "health.path",
          "configPath",
          "zone",
          "region",
          "version",
          "weight",
          "gRPC_port",
          ServiceRecord.REGISTERED_AT,
          ServiceRecord.REGISTERED_IN,
          ServiceRecord.REGISTERED_HOST,
          ServiceRecord.REGISTERED_ID);

  /** Returns what each request to the endpoint with this id may see. */
  public static Function<SecurityContext, ShownValues> at(String id, ApplicationContext context) {
    Binder binder = Binder.get(context.getEnvironment());
    String prefix = "management.endpoint." + id + ".";
    Show show = binder.bind(prefix + "show-values", Show.class).orElse(Show.NEVER);
    List<String> roles =
        binder.bind(prefix + "roles", Bindable.listOf(String.class)).orElseGet(List::of);
    Sanitizer sanitizer =
        new Sanitizer(context.getBeanProvider(SanitizingFunction.class).orderedStream().toList());
    return user -> new ShownValues(show.isShown(user, roles), sanitizer);
  }

  /** Returns the metadata of an instance as the request may see them. */
  public Map<String, String> metadata(Map<String, String> metadata) {
    Map<String, String> shown = new TreeMap<>(MetadataSecrets.hide(metadata));
    shown.replaceAll((key, value) ->
        value(key, value, PLAIN_METADATA.contains(key) || key.startsWith("prometheus.")));
    return shown;
  }

  /**
   * Returns a value as the request may see it.
   *
   * @param isPlain whether values of this kind are never secret
   */
  public String value(String key, String value, boolean isPlain) {
    Object shown = sanitizer.sanitize(new SanitizableData(null, key, value), showsAll || isPlain);
    return shown == null ? SanitizableData.SANITIZED_VALUE : shown.toString();
  }
}
