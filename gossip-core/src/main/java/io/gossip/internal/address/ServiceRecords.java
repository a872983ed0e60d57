package io.gossip.internal.address;

import io.gossip.netty.ShellStartException;
import io.gossip.swim.Seed;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks up DNS SRV records (RFC 2782): the hosts and ports of a service such as {@code
 * _gossip._tcp.shop.internal}. The JDK's own DNS provider asks the name servers of this machine.
 */
public final class ServiceRecords {

  private static final Logger log = LoggerFactory.getLogger(ServiceRecords.class);
  private static final Pattern SERVICE =
      Pattern.compile("_[a-z0-9-]+\\._(tcp|udp)\\.[a-z0-9._-]+", Pattern.CASE_INSENSITIVE);
  private static final String MODULE = "jdk.naming.dns";
  private static final int FIELDS = 4; // priority, weight, port, target

  private final String servers;
  private final Supplier<SearchList> searchList;

  /** Creates a look-up with the name servers and search domains of this machine. */
  ServiceRecords() {
    this("dns:", SearchList::ofThisMachine);
  }

  /**
   * Creates a look-up at these name servers.
   *
   * @param servers {@code dns:} for those of this machine, or {@code dns://host:port}
   */
  ServiceRecords(String servers, Supplier<SearchList> searchList) {
    this.servers = servers;
    this.searchList = searchList;
  }

  /** Returns whether the seed is the name of a service, so that its port comes from DNS as well. */
  static boolean isService(Seed seed) {
    return SERVICE.matcher(seed.host()).matches();
  }

  /**
   * Returns the seeds that this Java runtime can look up, and warns of the others.
   *
   * @throws ShellStartException if there are seeds, and it can look up none of them
   */
  public static List<Seed> usable(List<Seed> seeds) throws ShellStartException {
    List<String> services =
        seeds.stream().filter(ServiceRecords::isService).map(Seed::host).toList();
    if (services.isEmpty() || hasProvider()) {
      return seeds;
    }
    String problem =
        "gossip.seeds has the SRV name "
            + String.join(", ", services)
            + ", and this Java runtime lacks the module "
            + MODULE
            + " to look it up: add the module (jlink --add-modules "
            + MODULE
            + "), or give host names or addresses as seeds";
    if (services.size() == seeds.size()) {
      throw ShellStartException.moduleMissing(problem);
    }
    log.warn("{}. The node uses only its other seeds", problem);
    return seeds.stream().filter(seed -> !isService(seed)).toList();
  }

  private static boolean hasProvider() {
    try {
      Class.forName(
          "com.sun.jndi.dns.DnsContextFactory", false, ClassLoader.getSystemClassLoader());
      return true;
    } catch (ClassNotFoundException e) {
      return false;
    }
  }

  /**
   * Returns the hosts and ports of the service, from the first search domain that has records.
   *
   * @param most largest number of results; further ones are left out
   */
  List<Seed> lookUp(String service, int most) {
    for (String name : searchList.get().candidates(service)) {
      try {
        List<String> records = NameServerClient.serviceRecords(servers, name);
        if (!records.isEmpty()) {
          return records.stream().flatMap(ServiceRecords::target).limit(most).toList();
        }
      } catch (IOException e) {
        log.debug("No answer for the SRV records of {}", name, e); // the next domain may have one
      }
    }
    return List.of();
  }

  /** Returns the host and port of a record; nothing if no connection can be opened to them. */
  private static Stream<Seed> target(String record) {
    String[] fields = record.split(" ", -1);
    if (fields.length != FIELDS || fields[3].equals(".")) { // "." means that there is none
      return Stream.empty();
    }
    String host = fields[3].replaceFirst("\\.$", ""); // host files have names without the dot
    try {
      return Stream.of(new Seed(host, Integer.parseInt(fields[2])));
    } catch (IllegalArgumentException e) {
      log.debug("The SRV record '{}' is skipped", record, e);
      return Stream.empty();
    }
  }
}
