package io.gossip.spring.loadbalancer;

import io.gossip.membership.NodeId;
import io.gossip.membership.Problem;
import io.gossip.spring.loadbalancer.calls.FailedCall;
import io.gossip.spring.loadbalancer.calls.ServiceCalls;
import java.util.List;

/** Puts into words what is wrong with the calls to a whole service. */
final class ServiceProblems {

  private ServiceProblems() {}

  static List<Problem> of(InstanceChoice choice) {
    String service = choice.calls().name();
    FailedCall outage = choice.calls().outage();
    if (outage != null && outage.instance() != null) {
      return List.of(
          new Problem(
              Problem.Kind.SERVICE_FAILS,
              idOf(service),
              "All calls to " + service + " fail. The last one was " + outage,
              "Look in the log of that instance, and for a cause that all instances share, such as a database or a new version"));
    }
    int hanging = choice.calls().hangingCalls();
    if (hanging > 0) {
      return List.of(
          new Problem(
              Problem.Kind.SERVICE_FAILS,
              idOf(service),
              "No call to "
                  + service
                  + " has been answered for over "
                  + ServiceCalls.HANG.toSeconds()
                  + " s, and "
                  + hanging
                  + " calls wait",
              "Take a thread dump of an instance, and look for what all of them wait for, such as a database. Give the client a read timeout"));
    }
    if (outage != null && !choice.hasInstances()) {
      return List.of(
          new Problem(
              Problem.Kind.NO_INSTANCE,
              idOf(service),
              "This application calls " + service + ", which has no instance that can be called",
              "Start one, or check the name in the URL. /actuator/gossip says why an instance is not called"));
    }
    List<String> unmet = choice.calls().isInUse() ? choice.unmetVersions() : List.of();
    return unmet.isEmpty()
        ? List.of()
        : List.of(
            new Problem(
                Problem.Kind.SHARE_UNMET,
                idOf(service),
                "Version "
                    + String.join(" and ", unmet)
                    + " of "
                    + service
                    + " has a share but no working instance, so other versions get its calls",
                "Start or mend an instance, or withdraw the share at /actuator/gossiptraffic"));
  }

  /** The name comes from a URL of the application, and may be any text. */
  private static NodeId idOf(String service) {
    if (NodeId.isValid(service)) {
      return new NodeId(service);
    }
    return new NodeId(
        service
                .substring(0, Math.min(NodeId.MAX_BYTES - 1, service.length()))
                .replaceAll("[^\\w.-]", "?")
            + "?");
  }
}
