package io.gossip.samples.chaos;

import java.util.Locale;

/** The load balancer of the customers. */
enum Balancer {
  /** Spring Cloud's default. */
  ROUND_ROBIN,
  /** Spring Cloud's {@code RandomLoadBalancer}. */
  RANDOM,
  /** The strategy {@code least-busy}. */
  LEAST_BUSY;

  String title() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the argument with which a customer uses it. */
  String argument() {
    return this == RANDOM ? "--random-balancer=true" : "--gossip.loadbalancer.strategy=" + title();
  }
}
