package io.gossip.spring.actuate.dashboard;

import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.util.MimeType;

/**
 * The dashboard: {@code /actuator/gossipdashboard}. The page itself contains no data. It reads the
 * endpoint {@code gossip} with the rights of its user, and learns here only when to read again.
 */
@ImportRuntimeHints(DashboardHints.class)
@WebEndpoint(id = DashboardEndpoint.ID, defaultAccess = Access.READ_ONLY)
public final class DashboardEndpoint {

  /** The endpoint's id. */
  public static final String ID = "gossipdashboard";

  /** Name of the event stream. It must differ from the names of the files. */
  static final String STREAM = "signals";

  private static final MimeType HTML = new MimeType("text", "html", StandardCharsets.UTF_8);

  private final Web web;
  private final ViewChanges signals;
  private final Paths paths;
  private final Assets assets = new Assets();

  private DashboardEndpoint(Web web, ViewChanges signals, Supplier<PathMappedEndpoints> endpoints) {
    this.web = web;
    this.signals = signals;
    this.paths = new Paths(endpoints);
  }

  /**
   * Creates the endpoint for Spring MVC.
   *
   * @param endpoints the paths of all endpoints; read late, because this endpoint is one of them
   */
  public static DashboardEndpoint servlet(
      ViewChanges signals, Supplier<PathMappedEndpoints> endpoints) {
    return new DashboardEndpoint(new ServletWeb(), signals, endpoints);
  }

  /** Creates the endpoint for WebFlux. It needs {@link ReactiveHeaders} as well. */
  public static DashboardEndpoint reactive(
      ViewChanges signals, Supplier<PathMappedEndpoints> endpoints) {
    return new DashboardEndpoint(new ReactiveWeb(), signals, endpoints);
  }

  /** Returns the page. */
  @ReadOperation(produces = "text/html")
  public Object page() {
    return web.bytes(assets.page(paths), HTML);
  }

  /**
   * Returns a file of the page, or the event stream.
   *
   * @param name name of a file, or {@value #STREAM}
   */
  @ReadOperation(produces = {"text/javascript", "text/css", "text/event-stream"})
  public @Nullable Object part(@Selector String name) {
    if (name.equals(STREAM)) {
      Object stream = web.stream(signals);
      return stream == null
          ? new WebEndpointResponse<>(WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE)
          : stream;
    }
    byte[] file = assets.file(name);
    return file == null ? null : web.bytes(file, Assets.type(name));
  }
}
