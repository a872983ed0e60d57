package io.gossip.spring.actuate;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.util.StringUtils;

/** Hides the metadata that are secrets by their names, also from those who may see all others. */
public final class MetadataSecrets {

  private static final List<String> ENDINGS = List.of("password", "secret", "token");

  private MetadataSecrets() {}

  /** Clients of a Config Server and Spring Boot Admin read passwords from metadata. */
  public static Map<String, String> hide(Map<String, String> metadata) {
    Map<String, String> shown = new TreeMap<>(metadata);
    shown.replaceAll((key, value) -> isSecret(key) ? SanitizableData.SANITIZED_VALUE : value);
    return shown;
  }

  private static boolean isSecret(String key) {
    for (String ending : ENDINGS) {
      if (StringUtils.endsWithIgnoreCase(key, ending)) {
        return true;
      }
    }
    return false;
  }
}
