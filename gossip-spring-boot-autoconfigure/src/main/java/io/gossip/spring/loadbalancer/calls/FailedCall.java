package io.gossip.spring.loadbalancer.calls;

import io.gossip.membership.OneLine;
import io.gossip.spring.service.StatusCause;
import java.time.Instant;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An attempt that has ended without an answer, or with the status 429 or 5xx.
 *
 * @param instance {@code null} if the service had none
 * @param address host and port of the instance
 * @param path without the query and other parameters, which may be secrets
 */
public record FailedCall(
    Instant time,
    @Nullable String instance,
    @Nullable String address,
    @Nullable String version,
    @Nullable String lane,
    @Nullable String method,
    @Nullable String path,
    String cause) {

  private static final Pattern PATH_PARAMETERS = Pattern.compile(";[^/]*");

  static FailedCall of(CallLabel label, @Nullable Callee callee, String cause) {
    String path = label.url() == null ? null : label.url().getRawPath();
    return new FailedCall(
        Instant.now(),
        label.instance() == null && callee != null
            ? callee.identity().id().value()
            : label.instance(),
        callee == null ? null : callee.host() + ":" + callee.port(),
        label.version(),
        label.lane(),
        label.method(),
        path == null
            ? null
            : StatusCause.plain(
                path.isEmpty() ? "/" : PATH_PARAMETERS.matcher(path).replaceAll("")),
        cause);
  }

  /** Returns it as one line, such as {@code GET /apples at stock-2 (version 2, …): status 500}. */
  @Override
  public String toString() {
    String request = method == null || path == null ? "a call" : method + " " + path;
    String place =
        instance == null
            ? ""
            : " at "
                + instance
                + " ("
                + (version == null ? "" : "version " + version + ", ")
                + (lane == null ? "" : "lane " + lane + ", ")
                + address
                + ")";
    return OneLine.of(request + place + ": " + cause);
  }
}
