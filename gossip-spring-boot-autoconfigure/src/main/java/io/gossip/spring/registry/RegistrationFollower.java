package io.gossip.spring.registry;

/** Something that follows the registration in the cluster, as those in other registries do. */
public interface RegistrationFollower {

  /** The service is about to be announced. */
  void announce();

  /** The application begins to accept or to refuse calls. */
  void readiness(boolean accepting);

  /** The service has left, and the web server still runs. */
  void close();
}
