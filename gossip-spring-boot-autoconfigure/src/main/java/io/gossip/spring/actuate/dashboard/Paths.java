package io.gossip.spring.actuate.dashboard;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.ExposableEndpoint;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;

/**
 * Paths of endpoints below the management path, also where the application has changed them.
 *
 * @param endpoints the paths of all endpoints; read late, because the dashboard is one of them
 */
record Paths(Supplier<PathMappedEndpoints> endpoints) {

  private static final EndpointId DASHBOARD = EndpointId.of(DashboardEndpoint.ID);

  /** Returns the path of the page without the context path; {@code null} if it is not served. */
  @Nullable String page() {
    return endpoints.get().getPath(DASHBOARD);
  }

  /** Returns whether a URL pattern belongs to the dashboard. */
  boolean isDashboardPattern(String pattern) {
    String page = page();
    return page != null && (pattern.equals(page) || pattern.startsWith(page + "/"));
  }

  /** Returns the path of the directory of scripts, relative to the page. */
  String assets() {
    String root = root(DashboardEndpoint.ID);
    return root.substring(root.lastIndexOf('/') + 1);
  }

  /** Returns the path of another endpoint, relative to the page. */
  String relativePath(String id) {
    long depth = root(DashboardEndpoint.ID).chars().filter(c -> c == '/').count();
    return "../".repeat((int) depth) + root(id);
  }

  /**
   * Returns the ids of the starter's endpoints that are exposed, so that the page asks no other.
   */
  List<String> exposed() {
    return endpoints.get().stream()
        .filter(ExposableEndpoint.class::isInstance)
        .map(each -> ((ExposableEndpoint<?>) each).getEndpointId().toString())
        .filter(id -> id.startsWith("gossip"))
        .toList();
  }

  /**
   * Returns the path of an endpoint below the management path; its id if there is no such endpoint.
   */
  private String root(String id) {
    String root = endpoints.get().getRootPath(EndpointId.of(id));
    return root == null ? id : root.startsWith("/") ? root.substring(1) : root;
  }
}
