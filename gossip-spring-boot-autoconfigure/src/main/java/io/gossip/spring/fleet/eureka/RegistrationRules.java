package io.gossip.spring.fleet.eureka;

import io.gossip.spring.service.OutsideRegistration;
import io.gossip.spring.service.SharedAddresses;
import io.gossip.wire.Limits;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks a registration, and keeps the fields that clients know. A broken rule throws an {@link
 * IllegalArgumentException} with a sentence for the client.
 */
final class RegistrationRules {
  private static final int MAX_NAME = 255;
  private static final int MAX_FIELDS = 1_024;

  /** Java's parser refuses a whole list for one longer name. */
  private static final int MAX_XML_NAME = 1_000;

  private static final int DEFAULT_SECONDS = 90;
  private static final Pattern HOST = Pattern.compile("[\\p{L}\\p{N}._:%\\[\\]-]+");
  private static final Set<String> KEPT =
      Set.of(
          "instanceId",
          "hostName",
          "ipAddr",
          "status",
          "port",
          "port.@enabled",
          "securePort",
          "securePort.@enabled",
          OutsideRegistration.RENEWAL,
          OutsideRegistration.DIRTY);

  private RegistrationRules() {}

  static OutsideRegistration check(String app, Map<String, String> sent) {
    if (!name("app", sent.get("app")).equalsIgnoreCase(app) || app.contains("/")) {
      throw new IllegalArgumentException(
          "instance.app must be the name in the path, and have no slash");
    }
    boolean isOfAmazon =
        name("dataCenterInfo.name", sent.get("dataCenterInfo.name")).equalsIgnoreCase("Amazon");
    Map<String, String> fields = new TreeMap<>();
    sent.forEach((name, text) -> {
      if (name.startsWith(OutsideRegistration.METADATA)) {
        putMetadata(fields, name.substring(OutsideRegistration.METADATA.length()), text);
      } else if (!text.isBlank()
          && (KEPT.contains(name)
              || OutsideEntry.TEXTS.contains(name)
              || (isOfAmazon && name.startsWith(OutsideEntry.AMAZON)))) {
        fields.put(name, text.strip());
      }
    });
    OutsideRegistration registration = new OutsideRegistration(fields, Map.of());
    checkAddresses(registration);
    fields.put("instanceId", name("instanceId", id(registration)));
    fields.put("app", app.toUpperCase(Locale.ROOT));
    fields.put("status", fields.getOrDefault("status", "UP").toUpperCase(Locale.ROOT));
    fields.put(SharedAddresses.MARK, "0"); // a later mark must not exceed the size limit
    return registration;
  }

  static Duration duration(Map<String, String> sent) {
    long seconds =
        new OutsideRegistration(sent, Map.of()).number("leaseInfo.durationInSecs", Long.MAX_VALUE);
    return Duration.ofSeconds(
        seconds == 0 ? DEFAULT_SECONDS : Math.min(seconds, Limits.LEASE_SECONDS));
  }

  /** Returns {@code UNKNOWN} if the registration asks for none. */
  static String override(Map<String, String> sent) {
    String status =
        sent.getOrDefault("overriddenStatus", sent.getOrDefault("overriddenstatus", ""))
            .strip()
            .toUpperCase(Locale.ROOT);
    return OutsideRegistration.STATUSES.contains(status) ? status : "UNKNOWN";
  }

  static void putMetadata(Map<String, String> fields, String key, String value) {
    if (!key.isBlank() && !key.equals("@class")) {
      fields.put(OutsideRegistration.METADATA + name("metadata's keys", key), value);
    }
  }

  /** Each member decodes the fields once for each name of the instance. */
  static void checkSize(Map<String, String> fields) {
    int names = new OutsideRegistration(fields, Map.of()).names("vipAddress").size();
    if (fields.size() * Math.max(1, names) > MAX_FIELDS) {
      throw new IllegalArgumentException(
          "A registration may have "
              + MAX_FIELDS
              + " fields and metadata, which count once for each name in its vipAddress");
    }
    if (fields.keySet().stream().anyMatch(name -> XmlNames.escape(name).length() > MAX_XML_NAME)) {
      throw new IllegalArgumentException(
          "A key of metadata may have "
              + MAX_XML_NAME
              + " characters in XML, where each special one takes six");
    }
  }

  /** A client that sends no id has the one that Spring's server would give it. */
  private static String id(OutsideRegistration sent) {
    if (!sent.id().isEmpty()) {
      return sent.id();
    }
    String host = sent.text("hostName");
    String inMetadata = sent.text(OutsideRegistration.METADATA + "instanceId");
    if (inMetadata.isBlank()) {
      return sent.fields().getOrDefault(OutsideEntry.AMAZON + "instance-id", host);
    }
    return inMetadata.startsWith(host) ? inMetadata : host + ":" + inMetadata;
  }

  private static void checkAddresses(OutsideRegistration registration) {
    for (String field : List.of("hostName", "ipAddr")) {
      if (!HOST.matcher(name(field, registration.text(field))).matches()) {
        throw new IllegalArgumentException(
            "instance."
                + field
                + " must be a host name or an IP address, but was '"
                + registration.text(field)
                + "'");
      }
    }
    for (String field : List.of("port", "securePort")) {
      if (registration.port(field) == 0
          && !Set.of("", "0", "-1").contains(registration.text(field))) {
        throw new IllegalArgumentException("instance." + field + " must be a number up to 65535");
      }
    }
  }

  private static String name(String field, @Nullable String text) {
    if (text == null
        || text.isBlank()
        || text.length() > MAX_NAME
        || text.chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException(
          "instance." + field + " must have 1 to " + MAX_NAME + " printable characters");
    }
    return text;
  }
}
