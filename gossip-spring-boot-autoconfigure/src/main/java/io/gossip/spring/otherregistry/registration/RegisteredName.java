package io.gossip.spring.otherregistry.registration;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.cloud.client.serviceregistry.Registration;

/** The name by which callers find a registration. Code may have set it, so no property tells it. */
final class RegisteredName {

  /** Eureka's name for an application that has none. */
  private static final String NONE = "unknown";

  private RegisteredName() {}

  /** Returns the name; that is {@code own} if the registration has this name too, or none. */
  static String of(Registration registration, String own) {
    EurekaInstance eureka = EurekaInstance.of(registration);
    String all = eureka == null ? registration.getServiceId() : eureka.virtualHostNames();
    List<String> names =
        Stream.of(Objects.requireNonNullElse(all, "").split(","))
            .map(String::strip)
            .filter(each -> !each.isEmpty() && !each.equalsIgnoreCase(NONE))
            .toList();
    return names.isEmpty() || names.stream().anyMatch(own::equalsIgnoreCase) ? own : names.get(0);
  }
}
