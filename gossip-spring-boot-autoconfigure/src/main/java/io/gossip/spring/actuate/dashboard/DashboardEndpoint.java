package io.gossip.spring.actuate.dashboard;

import java.nio.charset.StandardCharsets;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.util.MimeType;

/**
 * The dashboard: {@code /actuator/gossipdashboard}. The page itself contains no data. It reads the
 * other endpoints with the rights of its user.
 */
@ImportRuntimeHints(DashboardHints.class)
@WebEndpoint(id = DashboardEndpoint.ID, defaultAccess = Access.READ_ONLY)
public final class DashboardEndpoint {

  /** The endpoint's id. */
  public static final String ID = "gossipdashboard";

  private static final MimeType HTML = new MimeType("text", "html", StandardCharsets.UTF_8);

  private final BiFunction<byte[], MimeType, Object> response;
  private final Paths paths;
  private final Assets assets = new Assets();

  private DashboardEndpoint(
      BiFunction<byte[], MimeType, Object> response, Supplier<PathMappedEndpoints> endpoints) {
    this.response = response;
    this.paths = new Paths(endpoints);
  }

  /**
   * Creates the endpoint for Spring MVC, which takes the result of an operation as it is.
   *
   * @param endpoints the paths of all endpoints; read late, because this endpoint is one of them
   */
  public static DashboardEndpoint servlet(Supplier<PathMappedEndpoints> endpoints) {
    return new DashboardEndpoint(
        (bytes, type) ->
            ResponseEntity.ok()
                .headers(headers -> headers.setAll(Headers.ALL))
                .contentType(MediaType.asMediaType(type))
                .body(bytes),
        endpoints);
  }

  /** Creates the endpoint for WebFlux. It needs {@link ReactiveHeaders} as well. */
  public static DashboardEndpoint reactive(Supplier<PathMappedEndpoints> endpoints) {
    return new DashboardEndpoint(WebEndpointResponse::new, endpoints);
  }

  /** Returns the page. */
  @ReadOperation(produces = "text/html")
  public Object page() {
    return response.apply(assets.page(paths, /* hasSlash= */ false), HTML);
  }

  /** Returns a file of the page, or the page itself if its path ends with a slash. */
  @ReadOperation(produces = {"text/html", "text/javascript", "text/css"})
  public @Nullable Object file(@Selector(match = Selector.Match.ALL_REMAINING) String[] path) {
    String name = String.join("/", path);
    if (name.isEmpty()) {
      return response.apply(assets.page(paths, /* hasSlash= */ true), HTML);
    }
    byte[] file = assets.file(name);
    return file == null ? null : response.apply(file, Assets.type(name));
  }
}
