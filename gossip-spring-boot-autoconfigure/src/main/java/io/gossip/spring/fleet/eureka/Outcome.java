package io.gossip.spring.fleet.eureka;

import java.util.stream.Stream;

/** What has become of a request. */
enum Outcome {
  OK(200),
  REGISTERED(204),
  MALFORMED(400),
  UNAUTHORIZED(401),
  FORBIDDEN(403),
  NOT_FOUND(404),
  UNSUPPORTED(405),
  CONFLICT(409),
  TOO_LARGE(413),
  LIMITED(429),
  FAILED(500),

  /** Eureka's server says 403, but then not all clients ask the next server. */
  UNAVAILABLE(503);

  final int status;

  Outcome(int status) {
    this.status = status;
  }

  static Outcome of(int status) {
    return Stream.of(values()).filter(each -> each.status == status).findFirst().orElseThrow();
  }
}
