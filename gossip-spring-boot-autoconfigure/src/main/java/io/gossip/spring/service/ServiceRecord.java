package io.gossip.spring.service;

import io.gossip.membership.AddressText;
import io.gossip.membership.Member;
import io.gossip.membership.OneLine;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A service that a member offers. It is kept in the member's state with one key for each field, so
 * that only a changed field is sent to the other members.
 *
 * @param serviceId name of the service, a valid host name
 * @param instanceId id of the instance
 * @param host host at which it is called: a name, or an IP address without brackets
 * @param port port at which it is called; 0 if it cannot be called
 * @param scheme {@code http} or {@code https}
 * @param status whether the instance accepts calls
 * @param weight share of the calls, relative to other instances; 0 for none
 * @param version version of the application, if it is announced
 * @param region region in which it runs, if it is announced
 * @param ports further ports by name, ordered
 * @param metadata all other entries, ordered by key
 */
public record ServiceRecord(
    String serviceId,
    String instanceId,
    String host,
    int port,
    String scheme,
    ServiceStatus status,
    int weight,
    @Nullable String version,
    @Nullable String region,
    Map<String, Integer> ports,
    Map<String, String> metadata) {

  /** Prefix of the keys of metadata. */
  public static final String METADATA_PREFIX = "meta.";

  /**
   * Metadata entry with the addresses under which other registries know the instance, if they
   * differ from its own: {@code host:port}, several separated by commas.
   */
  public static final String REGISTERED_AT = "registered-at";

  /**
   * Metadata entry with the other registry that has the instance under the same name: {@code
   * eureka}, {@code consul}, {@code zookeeper} or {@code nacos}.
   */
  public static final String REGISTERED_IN = "registered-in";

  /**
   * Metadata entry with the host that the client of another registry has detected, if it differs
   * from the instance's own and no property names that. Callers that use that registry call it.
   */
  public static final String REGISTERED_HOST = "registered-host";

  /** Metadata entry with the id that the instance has in Eureka or Consul. */
  public static final String REGISTERED_ID = "registered-id";

  /**
   * Metadata entry with the {@link ConsulTags} of the instance, for callers cut off from Consul.
   */
  public static final String REGISTERED_TAGS = "registered-tags";

  private static final String PREFIX = "service.";
  static final String ID = PREFIX + "id";
  private static final String INSTANCE = PREFIX + "instance";
  private static final String HOST = PREFIX + "host";
  private static final String PORT = PREFIX + "port";
  private static final String SCHEME = PREFIX + "scheme";
  private static final String STATUS = PREFIX + "status";
  private static final String WEIGHT = PREFIX + "weight";
  private static final String VERSION = PREFIX + "version";
  private static final String REGION = PREFIX + "region";
  private static final String PORTS = PORT + ".";

  private static final int MAX_PORT = 65_535;
  private static final Pattern SERVICE_ID =
      Pattern.compile(
          "(?!.{254})[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?"
              + "(\\.[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?)*");
  private static final Pattern HOST_TEXT =
      Pattern.compile("[A-Za-z0-9.-]{1,253}|[0-9A-Fa-f:.]{2,45}");

  /** Copies the maps and orders them. */
  public ServiceRecord {
    ports = Collections.unmodifiableMap(new TreeMap<>(ports));
    metadata = Collections.unmodifiableMap(new TreeMap<>(metadata));
  }

  /**
   * Returns whether a text can be the name of a service, which becomes the host of {@code
   * http://name/}. The last part of a host does not begin with a digit, unless the host is an IP
   * address.
   */
  public static boolean isServiceId(String text) {
    return SERVICE_ID.matcher(text).matches() && isHost(text);
  }

  /** Returns whether a text can be a host: a name, or an IP address without brackets and scope. */
  public static boolean isHost(String text) {
    if (!HOST_TEXT.matcher(text).matches()) {
      return false;
    }
    try {
      return new URI("http://" + uriHost(text) + ":1").getHost() != null;
    } catch (URISyntaxException e) {
      return false; // such as 1::2::3, which only looks like an address
    }
  }

  /** Returns only the name of the service that a member offers; {@code null} if it names none. */
  public static @Nullable String serviceId(Member member) {
    String id = member.state().get(ID);
    return id == null || !SERVICE_ID.matcher(id).matches() ? null : id;
  }

  /** Returns only the id that a member has in another registry; {@code null} if it names none. */
  public static @Nullable String registeredId(Member member) {
    return member.state().get(METADATA_PREFIX + REGISTERED_ID);
  }

  /** Returns only whether a member's service has the status UP. */
  public static boolean isUp(Member member) {
    return ServiceStatus.UP.name().equals(member.state().get(STATUS));
  }

  /** Returns only whether a member's service is called at the host of the member itself. */
  static boolean isAtOwnHost(Member member) {
    return !member.state().containsKey(HOST);
  }

  /** Returns only the id of the instance that a member offers. */
  public static String instanceId(Member member) {
    return member.state().getOrDefault(INSTANCE, member.id().value());
  }

  /**
   * Returns only the addresses of a member's service, in the cluster and in other registries, as
   * {@code host:port}. They are not checked.
   */
  public static List<String> addresses(Member member) {
    Map<String, String> state = member.state();
    String port = state.get(PORT);
    if (port == null) {
      return List.of();
    }
    String host = state.getOrDefault(HOST, member.address().getAddress().getHostAddress());
    String others = state.get(METADATA_PREFIX + REGISTERED_AT);
    String own = host + ":" + port;
    return others == null
        ? List.of(own)
        : Stream.concat(Stream.of(own), Stream.of(others.split(","))).toList();
  }

  /**
   * Returns the service that a member offers.
   *
   * @return {@code null} if it offers none, or if a field is invalid; never throws, because any
   *     member can send any state
   */
  public static @Nullable ServiceRecord read(Member member) {
    String id = serviceId(member);
    return id == null ? null : read(member, id);
  }

  static @Nullable ServiceRecord read(Member member, String id) {
    Map<String, String> state = member.state();
    String instance = state.getOrDefault(INSTANCE, member.id().value());
    String host = state.getOrDefault(HOST, member.address().getAddress().getHostAddress());
    String scheme = state.getOrDefault(SCHEME, "http");
    int port = number(state.getOrDefault(PORT, "0"), MAX_PORT);
    int weight = number(state.getOrDefault(WEIGHT, "1"), Integer.MAX_VALUE);
    ServiceStatus status = status(state.get(STATUS));
    Map<String, Integer> ports = ports(state);
    if (instance.isBlank() || !isHost(host) || !isScheme(scheme)) {
      return null;
    }
    if (port < 0 || weight < 0 || status == null || ports == null) {
      return null;
    }
    Map<String, String> metadata = metadata(state);
    String version = state.get(VERSION);
    String region = state.get(REGION);
    return new ServiceRecord(
        id, instance, host, port, scheme, status, weight, version, region, ports, metadata);
  }

  /** Returns whether a service can have this scheme. */
  public static boolean isScheme(String text) {
    return text.equals("http") || text.equals("https");
  }

  /** Returns the entries of a member's state that describe this service. */
  public Map<String, String> toState() {
    Map<String, String> state = new TreeMap<>();
    state.put(ID, serviceId);
    state.put(INSTANCE, instanceId);
    state.put(HOST, host);
    state.put(SCHEME, scheme);
    state.put(STATUS, status.name());
    if (port > 0) {
      state.put(PORT, Integer.toString(port));
    }
    if (weight != 1) {
      state.put(WEIGHT, Integer.toString(weight));
    }
    if (version != null) {
      state.put(VERSION, version);
    }
    if (region != null) {
      state.put(REGION, region);
    }
    ports.forEach((name, number) -> state.put(PORTS + name, number.toString()));
    metadata.forEach((key, value) -> state.put(METADATA_PREFIX + key, value));
    return state;
  }

  Map<String, String> toState(String memberHost) {
    Map<String, String> state = toState();
    state.remove(HOST, memberHost);
    return state;
  }

  /**
   * Returns the entries that must change in a member's state so that it offers {@code wanted}.
   * Entries that do not describe a service stay.
   *
   * @param wanted {@code null} to offer no service
   */
  public static Map<String, @Nullable String> changes(
      Map<String, String> state, @Nullable ServiceRecord wanted) {
    return difference(state, wanted == null ? Map.of() : wanted.toState());
  }

  /**
   * Returns the changes as {@link #changes(Map, ServiceRecord)} does, for a member with this
   * address. A service that is called at its member's address announces no host, so that it follows
   * the member when the address changes.
   */
  public static Map<String, @Nullable String> changes(
      Map<String, String> state, @Nullable ServiceRecord wanted, String memberHost) {
    return difference(state, wanted == null ? Map.of() : wanted.toState(memberHost));
  }

  static Map<String, @Nullable String> difference(
      Map<String, String> state, Map<String, String> target) {
    Map<String, @Nullable String> changes = new TreeMap<>();
    target.forEach((key, value) -> {
      if (!value.equals(state.get(key))) {
        changes.put(key, value);
      }
    });
    for (String key : state.keySet()) {
      boolean ours = key.startsWith(PREFIX) || key.startsWith(METADATA_PREFIX);
      if (ours && !target.containsKey(key)) {
        changes.put(key, null);
      }
    }
    return changes;
  }

  /**
   * Returns whether the instance can be called at all: over HTTP, or at one of its further ports.
   */
  public boolean hasPort() {
    return port > 0 || !ports.isEmpty();
  }

  /** Returns the version, which an outside instance has among its metadata. */
  public @Nullable String announcedVersion() {
    return version != null ? version : metadata.get("version");
  }

  /** Returns the URI at which the instance is called. */
  public URI uri() {
    return URI.create(scheme + "://" + AddressText.of(host, port));
  }

  /** Returns the host as it is written in a URI, where an IPv6 address is in brackets. */
  public String uriHost() {
    return uriHost(host);
  }

  /** Returns the {@link #REGISTERED_HOST} as in a URI; {@code null} if there is no valid one. */
  public @Nullable String registeredHost() {
    String registered = metadata.get(REGISTERED_HOST);
    return registered != null && isHost(registered) ? uriHost(registered) : null;
  }

  private static String uriHost(String host) {
    return host.indexOf(':') < 0 ? host : "[" + host + "]";
  }

  /** Returns the same service with another scheme and port. */
  public ServiceRecord at(String newScheme, int newPort) {
    return new ServiceRecord(
        serviceId,
        instanceId,
        host,
        newPort,
        newScheme,
        status,
        weight,
        version,
        region,
        ports,
        metadata);
  }

  /** Returns the same service with another status. */
  public ServiceRecord with(ServiceStatus newStatus) {
    return new ServiceRecord(
        serviceId,
        instanceId,
        host,
        port,
        scheme,
        newStatus,
        weight,
        version,
        region,
        ports,
        metadata);
  }

  private static @Nullable ServiceStatus status(@Nullable String text) {
    for (ServiceStatus status : ServiceStatus.values()) {
      if (status.name().equals(text)) {
        return status;
      }
    }
    return null;
  }

  private static @Nullable Map<String, Integer> ports(Map<String, String> state) {
    Map<String, Integer> ports = new TreeMap<>();
    for (Map.Entry<String, String> entry : state.entrySet()) {
      if (entry.getKey().startsWith(PORTS)) {
        int port = number(entry.getValue(), MAX_PORT);
        if (port < 1) {
          return null;
        }
        ports.put(entry.getKey().substring(PORTS.length()), port);
      }
    }
    return ports;
  }

  private static Map<String, String> metadata(Map<String, String> state) {
    Map<String, String> metadata = new TreeMap<>();
    for (Map.Entry<String, String> entry : state.entrySet()) {
      if (entry.getKey().startsWith(METADATA_PREFIX)) {
        metadata.put(entry.getKey().substring(METADATA_PREFIX.length()), entry.getValue());
      }
    }
    return metadata;
  }

  /**
   * Reads a plain decimal number. Returns -1 for any other text, and for a number above {@code
   * max}.
   */
  private static int number(String text, int max) {
    if (text.isEmpty() || text.length() > 10) {
      return -1;
    }
    long number = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < '0' || c > '9') {
        return -1;
      }
      number = number * 10 + (c - '0');
    }
    return number <= max ? (int) number : -1;
  }

  @Override
  public String toString() {
    return serviceId + "/" + OneLine.of(instanceId) + " " + status.name().toLowerCase(Locale.ROOT);
  }
}
