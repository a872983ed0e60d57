package io.gossip.spring.fleet.eureka;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells operators what keeps registrations from working. Thread-safe. */
final class RegistryProblems {

  private static final Logger log = LoggerFactory.getLogger(RegistryProblems.class);

  private final LeaseKeeper keeper;
  private Set<String> logged = Set.of();

  RegistryProblems(LeaseKeeper keeper) {
    this.keeper = keeper;
  }

  synchronized void logNew() {
    Map<String, String> problems = current();
    problems.forEach((name, text) -> {
      if (!logged.contains(name)) {
        log.warn("{}", text);
      }
    });
    logged = problems.keySet();
  }

  /** Returns sentences by the name of their health detail. */
  Map<String, String> current() {
    Map<String, String> problems = new TreeMap<>();
    Optional.ofNullable(keeper.whyReadOnly()).ifPresent(why -> problems.put("eurekaReadOnly", why));
    String keptOverdue = keeper.latelyKeptOverdue();
    if (keptOverdue != null) {
      problems.put(
          "eurekaHeartbeatsMissing",
          "Instances such as "
              + keptOverdue
              + " accept connections but send no heartbeats, and stay listed for up to 15 minutes. Check the URLs and the password of Eureka's clients, and the network between the answering members. Cancel the registration of one that is gone");
    }
    return problems;
  }
}
