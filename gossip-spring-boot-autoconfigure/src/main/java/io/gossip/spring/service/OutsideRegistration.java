package io.gossip.spring.service;

import io.gossip.membership.Member;
import io.gossip.registry.Lease;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * The meaning of a lease. Its fields are those of Eureka's document, with dots between the levels,
 * such as {@code metadata.zone}. Any of them may be missing or invalid.
 *
 * @param note the status that an operator has set, and its cause
 */
public record OutsideRegistration(Map<String, String> fields, Map<String, String> note) {
  public static final String METADATA = "metadata.";
  public static final String DIRTY = "lastDirtyTimestamp";
  public static final String RENEWAL = "leaseInfo.renewalIntervalInSecs";

  /** Clients refuse a whole list for one status that is not among these. */
  public static final List<String> STATUSES =
      List.of("UP", "DOWN", "STARTING", "OUT_OF_SERVICE", "UNKNOWN");

  /** A gateway makes a URI of each name, and loses all routes if that fails. */
  private static final Pattern SERVICE_NAME = Pattern.compile("[A-Za-z0-9._-]{1,255}");

  private static final Pattern HEALTH_URL =
      Pattern.compile("https?://[^/]+(?<base>/[^?#]+)/health");

  public static OutsideRegistration of(Lease lease) {
    return new OutsideRegistration(lease.fields(), lease.note());
  }

  /** Returns the key of a lease. An id is unique only within its application. */
  public static String key(String app, String id) {
    return app.toUpperCase(Locale.ROOT) + "/" + id;
  }

  /** Returns the note for a status that an operator sets. */
  public Map<String, String> noteOf(String status, String cause) {
    return Map.of("status", status, "cause", cause, "over", ownStatusWithTime());
  }

  /** Returns the note for an override in a registration, which yields to DOWN and STARTING. */
  public static Map<String, String> noteOfRegistration(String status, String cause) {
    return Map.of("status", status, "cause", cause);
  }

  public String key() {
    return key(app(), id());
  }

  public String app() {
    return text("app");
  }

  public String id() {
    return text("instanceId");
  }

  public String text(String name) {
    return fields.getOrDefault(name, "");
  }

  /** Returns a field that is a whole number up to {@code most}; otherwise 0. */
  public long number(String name, long most) {
    String text = text(name);
    boolean isNumber =
        !text.isEmpty()
            && text.length() < 19
            && text.chars().allMatch(each -> each >= '0' && each <= '9');
    return isNumber && Long.parseLong(text) <= most ? Long.parseLong(text) : 0;
  }

  public int port(String name) {
    return (int) number(name, 65_535);
  }

  /** Returns the time between two heartbeats. */
  public long renewalSeconds() {
    long seconds = number(RENEWAL, Integer.MAX_VALUE);
    return seconds == 0 ? 30 : seconds;
  }

  public boolean isSecure() {
    return text("securePort.@enabled").equalsIgnoreCase("true");
  }

  /** Returns the port at which Spring's clients call it. */
  public int calledPort() {
    return port(isSecure() ? "securePort" : "port");
  }

  /**
   * Returns its host name, or its IP address if a URI cannot have that name; {@code null} if it can
   * have neither.
   */
  public @Nullable String calledHost() {
    return hosts().findFirst().orElse(null);
  }

  /** Returns where it can be reached, in the form of {@link ServiceRecord#addresses}. */
  public List<String> addresses() {
    return hosts().map(host -> host + ":" + calledPort()).toList();
  }

  public boolean isAtAddressOf(Member member) {
    return ServiceRecord.addresses(member).stream()
        .anyMatch(address -> addresses().stream().anyMatch(address::equalsIgnoreCase));
  }

  /** Returns the fields with this prefix, without it. */
  public Map<String, String> below(String prefix) {
    Map<String, String> found = new TreeMap<>();
    fields.forEach((name, text) -> {
      if (name.startsWith(prefix)) {
        found.put(name.substring(prefix.length()), text);
      }
    });
    return found;
  }

  /** Returns the operator's status; {@code UNKNOWN} if there is none. */
  public String override() {
    return known(note.getOrDefault("status", ""));
  }

  /** An override counts unless the instance has said since then that it is down or starts. */
  public String status() {
    String own = known(text("status"));
    boolean isSound = own.equals("UP") || own.equals("OUT_OF_SERVICE");
    boolean isOverridden = isSound ? !note.isEmpty() : ownStatusWithTime().equals(note.get("over"));
    return isOverridden ? override() : own;
  }

  public @Nullable String statusCause() {
    boolean isOwn = note.isEmpty() || (override().equals("UP") && !status().equals("UP"));
    return isOwn ? null : StatusCause.plain(note.getOrDefault("cause", ""));
  }

  /** Returns the names in a field such as {@code vipAddress}. */
  public List<String> names(String field) {
    return List.of(StringUtils.tokenizeToStringArray(text(field), ","));
  }

  /**
   * Returns the instances that members can call. Spring's clients also find them by the virtual
   * host names.
   */
  List<OutsideInstance> instances() {
    String host = calledHost();
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    names("vipAddress").stream().filter(SERVICE_NAME.asMatchPredicate()).forEach(names::add);
    if (names.isEmpty() && SERVICE_NAME.matcher(app()).matches()) {
      names.add(app().toLowerCase(Locale.ROOT));
    }
    Map<String, String> metadata = metadata();
    return host == null
        ? List.of()
        : names.stream()
            .map(name -> new OutsideInstance(app(), service(name, host, metadata), statusCause()))
            .toList();
  }

  private ServiceRecord service(String name, String host, Map<String, String> metadata) {
    int grpcPort = port(METADATA + "gRPC_port");
    return new ServiceRecord(
        name,
        id(),
        host,
        calledPort(),
        isSecure() ? "https" : "http",
        status().equals("UNKNOWN") ? ServiceStatus.DOWN : ServiceStatus.valueOf(status()),
        (int) Math.max(1, number(METADATA + "weight", Integer.MAX_VALUE)),
        fields.get(METADATA + "version"),
        fields.get(METADATA + "region"),
        grpcPort == 0 ? Map.of() : Map.of("grpc", grpcPort),
        metadata);
  }

  /** Eureka's clients tell a context path only in the URL of their health. */
  private Map<String, String> metadata() {
    Map<String, String> metadata = below(METADATA);
    Matcher health = HEALTH_URL.matcher(text("healthCheckUrl"));
    if (health.matches() && !health.group("base").equals("/actuator")) {
      metadata.putIfAbsent("management.context-path", health.group("base"));
    }
    return metadata;
  }

  private String ownStatusWithTime() {
    return known(text("status")) + "@" + number(DIRTY, Long.MAX_VALUE);
  }

  /** Returns its host name and its IP address, as far as a URI can have them. */
  public Stream<String> hosts() {
    return Stream.of("hostName", "ipAddr")
        .map(name -> StringUtils.deleteAny(text(name), "[]"))
        .distinct()
        .filter(ServiceRecord::isHost);
  }

  private static String known(String status) {
    return STATUSES.contains(status) ? status : "UNKNOWN";
  }
}
