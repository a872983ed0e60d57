package io.gossip.spring.actuate.dashboard;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Headers of all responses of the dashboard. The page itself repeats most of the security policy,
 * in case a proxy removes the headers.
 */
final class Headers {

  static final Map<String, String> ALL = new LinkedHashMap<>();

  static {
    ALL.put(
        "Content-Security-Policy",
        "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; "
            + "img-src 'self' data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'");
    ALL.put("X-Content-Type-Options", "nosniff");
    ALL.put("Referrer-Policy", "no-referrer");
    ALL.put("Cache-Control", "no-cache");
  }

  private Headers() {}
}
