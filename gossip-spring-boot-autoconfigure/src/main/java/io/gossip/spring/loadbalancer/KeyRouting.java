package io.gossip.spring.loadbalancer;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;

/** Gives the calls to one service that have a key to one instance for each key. Thread-safe. */
public interface KeyRouting {

  /** Knows the routing of each service. */
  interface Source {

    /** Returns that of a service; {@code null} if its calls have no keys. */
    @Nullable KeyRouting of(String service);
  }

  /** Returns the key of a call; {@code null} if it has none. */
  @Nullable String key(@Nullable Request<?> request);

  /** Returns up to this many instances of a selection, in the order in which they own the key. */
  List<ServiceInstance> owners(String key, List<ServiceInstance> selection, int count);
}
