package io.gossip.spring.diagnostics;

import io.gossip.membership.OneLine;
import java.util.Locale;

/** The name of a service cannot be the host of a URI. Nothing has been started. */
public final class InvalidServiceIdException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final String serviceId;
  private final String property;

  /** Names the service, and the property that the name comes from. */
  public InvalidServiceIdException(String serviceId, String property) {
    super(OneLine.of("'" + serviceId + "' from " + property + " is not a valid service id"));
    this.serviceId = serviceId;
    this.property = property;
  }

  /** Returns the invalid name. */
  public String serviceId() {
    return serviceId;
  }

  /** Returns the property that the name comes from. */
  public String property() {
    return property;
  }

  /** Returns a valid name that is similar. */
  public String proposal() {
    return proposal(serviceId);
  }

  /** Returns a valid name that is similar to this text. */
  public static String proposal(String serviceId) {
    String name =
        serviceId
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^a-z0-9.]+", "-")
            .replaceAll("\\.{2,}", ".")
            .replaceAll("-*\\.-*", ".")
            .replaceAll("^[.-]+|[.-]+$", "");
    name = name.substring(0, Math.min(name.length(), 63)).replaceAll("\\.(?=[0-9][^.]*$)", "-");
    if (name.isEmpty()) {
      return "application";
    }
    return Character.isDigit(name.charAt(0)) ? "service-" + name : name;
  }
}
