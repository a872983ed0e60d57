package io.gossip.spring.seeds;

import java.util.Map;
import java.util.Properties;

/**
 * The properties with which a driver gives up a database that accepts the connection and then stays
 * silent. JDBC has such a timeout only for the whole JVM. They act sooner than {@link
 * LimitedLogin}, and also where a driver logs in on a thread of its own.
 */
final class LoginTimeouts {

  private static final Map<String, Map<String, String>> BY_PART_OF_URL =
      Map.of(
          ":postgresql:", Map.of("socketTimeout", "10"),
          ":mysql:", Map.of("connectTimeout", "10000", "socketTimeout", "10000"),
          ":oracle:", Map.of("oracle.jdbc.ReadTimeout", "10000"));

  private LoginTimeouts() {}

  /** Returns a copy with the timeouts that neither the URL nor the properties name. */
  static Properties addedTo(Properties given, String url) {
    Properties all = new Properties();
    all.putAll(given);
    BY_PART_OF_URL.forEach((part, timeouts) ->
        timeouts.forEach((name, value) -> {
          if (url.contains(part) && !url.contains(name + "=")) {
            all.putIfAbsent(name, value);
          }
        }));
    return all;
  }
}
