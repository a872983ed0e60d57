package io.gossip.spring.eureka;

/** What has become of a request. */
enum Outcome {
  OK(200),
  MALFORMED(400),
  UNAUTHORIZED(401),
  NOT_FOUND(404),
  LIMITED(429),
  UNSUPPORTED(501),

  /** Eureka's server says 403, but then not all clients ask the next server. */
  UNAVAILABLE(503);

  final int status;

  Outcome(int status) {
    this.status = status;
  }
}
