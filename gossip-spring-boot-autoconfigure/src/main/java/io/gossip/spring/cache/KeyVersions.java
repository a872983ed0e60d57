package io.gossip.spring.cache;

import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Tells whether another instance of this service may form the keys of a cache differently. Other
 * services are not compared, because they have other methods for good. Thread-safe.
 *
 * <p>A version is a hash of the service's name and a hash of the cached methods, each as eight
 * hexadecimal digits. It is empty if no method fills the cache.
 */
final class KeyVersions {

  static final KeyVersions NONE = new KeyVersions("", cache -> List.of());

  private static final int MOST_REMEMBERED = 10_000;

  private final String service;
  private final Function<String, List<String>> keyForms;
  private final Map<String, String> byCache = new ConcurrentHashMap<>();

  KeyVersions(String service, Function<String, List<String>> keyForms) {
    this.service = hash(service.toLowerCase(Locale.ROOT));
    this.keyForms = keyForms;
  }

  String of(String cache) {
    String version = byCache.get(cache);
    if (version == null) {
      List<String> forms = keyForms.apply(cache);
      version = forms.isEmpty() ? "" : service + hash(forms.toString());
      if (byCache.size() < MOST_REMEMBERED) {
        byCache.put(cache, version);
      }
    }
    return version;
  }

  boolean differsFrom(Eviction eviction) {
    String own = of(eviction.cache());
    return !own.isEmpty()
        && eviction.keyVersion().startsWith(service)
        && !eviction.keyVersion().equals(own);
  }

  private static String hash(String text) {
    return HexFormat.of().toHexDigits(text.hashCode());
  }
}
