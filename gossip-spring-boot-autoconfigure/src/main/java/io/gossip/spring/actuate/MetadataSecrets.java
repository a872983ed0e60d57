package io.gossip.spring.actuate;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.springframework.boot.actuate.endpoint.SanitizableData;

/** Keeps the secrets in the metadata of an instance out of the answers of endpoints. */
public final class MetadataSecrets {

  private static final Pattern SECRET = Pattern.compile("(?i).*(password|secret|token)");

  private MetadataSecrets() {}

  /** Clients of a Config Server and Spring Boot Admin read passwords from metadata. */
  public static Map<String, String> hide(Map<String, String> metadata) {
    Map<String, String> shown = new TreeMap<>(metadata);
    shown.replaceAll(
        (key, value) -> SECRET.matcher(key).matches() ? SanitizableData.SANITIZED_VALUE : value);
    return shown;
  }
}
