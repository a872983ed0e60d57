package io.gossip.spring.registry;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.OperationFilter;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.web.WebOperation;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Makes Spring Cloud's endpoint {@code serviceregistry} read-only if only a star exposes it. It
 * exists because of the starter, and one anonymous POST would end all calls to the instance.
 */
public final class RegistryEndpointWrites implements OperationFilter<WebOperation> {

  private static final EndpointId ID = EndpointId.of("serviceregistry");

  private final Environment environment;
  private final BooleanSupplier hasOtherRegistry;

  /**
   * Creates the filter.
   *
   * @param hasOtherRegistry returns whether the endpoint would exist without the starter
   */
  public RegistryEndpointWrites(Environment environment, BooleanSupplier hasOtherRegistry) {
    this.environment = environment;
    this.hasOtherRegistry = hasOtherRegistry;
  }

  @Override
  public boolean match(WebOperation operation, EndpointId id, Access defaultAccess) {
    return !id.equals(ID)
        || operation.getType() == OperationType.READ
        || isAskedFor()
        || hasOtherRegistry.getAsBoolean();
  }

  private boolean isAskedFor() {
    List<String> exposed =
        Binder.get(environment)
            .bind("management.endpoints.web.exposure.include", Bindable.listOf(String.class))
            .orElseGet(List::of);
    return exposed.stream().anyMatch(name -> name.replace("-", "").equalsIgnoreCase(ID.toString()))
        || Stream.of(
                "management.endpoint.serviceregistry.access",
                "management.endpoint.serviceregistry.enabled",
                "management.endpoints.access.default")
            .anyMatch(environment::containsProperty);
  }
}
