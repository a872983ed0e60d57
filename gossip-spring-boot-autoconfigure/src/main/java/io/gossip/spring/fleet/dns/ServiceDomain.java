package io.gossip.spring.fleet.dns;

import io.gossip.spring.service.ServiceRecord;
import io.netty.handler.codec.dns.DnsQuestion;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponseCode;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/** The names below the domain, and their records. Not thread-safe. */
final class ServiceDomain {

  /** {@code books}, {@code _tcp.books} or {@code _http._tcp.books}. */
  private static final Pattern SERVICE =
      Pattern.compile("(?<prefix>(_(?<port>[^.]+)\\.)?_tcp\\.)?(?<service>.+)");

  /** HAProxy divides weights by this. */
  private static final int WEIGHT_UNIT = 256;

  private static final int MAX_UNITS = 255;

  private final String domain;
  private final ListedServices services;
  private final HostAddresses hosts;
  private final BooleanSupplier isCatchingUp;
  private final DnsRecord startOfAuthority;

  /**
   * Creates the domain.
   *
   * @param domain in lower case, with a dot at the end
   */
  ServiceDomain(
      String domain, ListedServices services, HostAddresses hosts, BooleanSupplier isCatchingUp) {
    this.domain = domain;
    this.services = services;
    this.hosts = hosts;
    this.isCatchingUp = isCatchingUp;
    this.startOfAuthority = Records.startOfAuthority(domain);
  }

  Answer answer(DnsQuestion question, long now) {
    String name = question.name().toLowerCase(Locale.ROOT);
    if (question.dnsClass() != DnsRecord.CLASS_IN
        || !("." + name).endsWith("." + domain)
        || question.type().equals(DnsRecordType.AXFR)
        || question.type().equals(DnsRecordType.IXFR)) {
      return Answer.error(DnsResponseCode.REFUSED);
    }
    if (name.equals(domain)) {
      return existing(question, List.of(startOfAuthority));
    }
    String inner = name.substring(0, name.length() - domain.length() - 1);
    InetAddress target = TargetLabel.address(inner);
    if (target != null) {
      return existing(question, List.of(Records.target(question.name(), target)));
    }
    return services.knowsCluster() && !isCatchingUp.getAsBoolean()
        ? ofService(question, inner, now)
        : Answer.error(DnsResponseCode.SERVFAIL);
  }

  private Answer ofService(DnsQuestion question, String name, long now) {
    Matcher parts = SERVICE.matcher(name);
    if (!parts.matches()) {
      return negative(DnsResponseCode.NXDOMAIN);
    }
    String port = parts.group("port");
    List<ServiceRecord> instances =
        services.instances(parts.group("service")).stream()
            .filter(each -> port(each, port) > 0)
            .toList();
    if (instances.isEmpty()) {
      return services.mayRunElsewhere(parts.group("service"))
          ? Answer.error(DnsResponseCode.SERVFAIL)
          : negative(hasNamesBelow(name) ? DnsResponseCode.NOERROR : DnsResponseCode.NXDOMAIN);
    }
    Map<InetSocketAddress, Integer> weights = weights(instances, port, now);
    if (weights.isEmpty()) {
      return Answer.error(DnsResponseCode.SERVFAIL); // no host can be resolved
    }
    boolean isPlain = parts.group("prefix") == null;
    if (asksFor(question, DnsRecordType.SRV) && (isPlain || port != null)) {
      return targets(question.name(), weights);
    }
    return existing(question, isPlain ? addresses(question.name(), weights.keySet()) : List.of());
  }

  /** Returns the port with this name, or the main port; 0 if the instance has no such port. */
  private static int port(ServiceRecord service, @Nullable String name) {
    for (Map.Entry<String, Integer> each : service.ports().entrySet()) {
      if (each.getKey().equalsIgnoreCase(name)) {
        return each.getValue();
      }
    }
    return name == null || ServiceRecord.isScheme(name) ? service.port() : 0;
  }

  /** NXDOMAIN for {@code shop} would also deny {@code books.shop} (RFC 8020). */
  private boolean hasNamesBelow(String name) {
    String ending = "." + name;
    return services.names().stream().anyMatch(each -> StringUtils.endsWithIgnoreCase(each, ending));
  }

  private Map<InetSocketAddress, Integer> weights(
      List<ServiceRecord> instances, @Nullable String port, long now) {
    Map<String, InetAddress> addresses =
        hosts.of(instances.stream().map(ServiceRecord::host).toList(), now);
    Map<InetSocketAddress, Integer> weights = new LinkedHashMap<>();
    for (ServiceRecord each : instances) {
      InetAddress address = addresses.computeIfAbsent(each.host(), services::registeredAddress);
      if (address != null) {
        weights.put(new InetSocketAddress(address, port(each, port)), each.weight());
      }
    }
    return weights;
  }

  /** The order stays, so that a proxy that uses a truncated answer keeps the same servers. */
  private Answer targets(String name, Map<InetSocketAddress, Integer> weights) {
    long greatest = Math.max(MAX_UNITS, Collections.max(weights.values()));
    List<DnsRecord> records = new ArrayList<>();
    List<DnsRecord> additional = new ArrayList<>();
    weights.forEach((address, weight) -> {
      String target = TargetLabel.of(address) + "." + domain;
      int scaled = (int) Math.max(1, (long) weight * WEIGHT_UNIT * MAX_UNITS / greatest);
      records.add(Records.service(name, scaled, address.getPort(), target));
      additional.add(Records.target(target, address.getAddress()));
    });
    return new Answer(DnsResponseCode.NOERROR, records, List.of(), additional);
  }

  /** The order is random, because most clients take the first address. */
  private static List<DnsRecord> addresses(String name, Set<InetSocketAddress> instances) {
    List<DnsRecord> records =
        instances.stream()
            .map(InetSocketAddress::getAddress)
            .distinct()
            .map(address -> Records.address(name, address))
            .collect(Collectors.toCollection(ArrayList::new));
    Collections.shuffle(records, ThreadLocalRandom.current());
    return records;
  }

  private Answer existing(DnsQuestion question, List<DnsRecord> records) {
    List<DnsRecord> asked =
        records.stream().filter(each -> asksFor(question, each.type())).toList();
    return asked.isEmpty()
        ? negative(DnsResponseCode.NOERROR)
        : new Answer(DnsResponseCode.NOERROR, asked, List.of(), List.of());
  }

  /** One of the types is a sufficient answer to ANY (RFC 8482). */
  private static boolean asksFor(DnsQuestion question, DnsRecordType type) {
    return question.type().equals(type) || question.type().equals(DnsRecordType.ANY);
  }

  private Answer negative(DnsResponseCode code) {
    return new Answer(code, List.of(), List.of(startOfAuthority), List.of());
  }
}
