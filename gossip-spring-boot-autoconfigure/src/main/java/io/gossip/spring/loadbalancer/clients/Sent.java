package io.gossip.spring.loadbalancer.clients;

/** What a client knows about the request of an attempt that has failed. */
enum Sent {
  /** It is proved that no server has received it. */
  NEVER,
  /** A server may have received it, and it can be sent again. */
  PERHAPS,
  /** It cannot be sent again, because its body is used up. */
  FOR_GOOD
}
