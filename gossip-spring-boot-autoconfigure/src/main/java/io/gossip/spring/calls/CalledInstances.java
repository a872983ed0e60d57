package io.gossip.spring.calls;

import java.util.List;

/** The instances that this application has called, for parts that work without Spring Cloud. */
public interface CalledInstances {

  /** Returns the instances, ordered by service and id. */
  List<CalledInstance> current();
}
