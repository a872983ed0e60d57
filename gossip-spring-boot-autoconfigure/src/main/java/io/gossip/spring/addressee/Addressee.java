package io.gossip.spring.addressee;

import io.gossip.membership.Member;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The cluster and the service for which a call is meant, and the address that was called.
 *
 * @param text the value of the header, such as {@code production/stock@10.0.0.2:8080}
 */
public record Addressee(String text) {

  /** The header of a call. */
  public static final String HEADER = "Gossip-Addressee";

  /** The header with the {@linkplain #mark mark} of a refusal. */
  public static final String REFUSED = "Gossip-Refused";

  /** The status of a refusal: Misdirected Request (RFC 9110, section 15.5.20). */
  public static final int STATUS = 421;

  /** The key of a member's state that lists its {@link Server}s, separated by commas. */
  public static final String STATE_KEY = "gossip.addressee";

  private static final String IN_LOWER_CASE = HEADER.toLowerCase(Locale.ROOT);

  /** The kinds of servers that understand the header. */
  public enum Server {
    /** A web server, also for gRPC in a servlet container. */
    WEB("web"),
    /** A gRPC server with a port of its own. */
    GRPC("grpc");

    final String word;

    Server(String word) {
      this.word = word;
    }

    /** Returns whether a member has announced such a server. */
    public boolean isAt(Member member) {
      return member.state().getOrDefault(STATE_KEY, "").contains(word);
    }
  }

  /** The addressees in one cluster. */
  public static final class Cluster {
    private final String prefix;

    /** Takes any name; it is escaped for the header. */
    public Cluster(String name) {
      prefix = URLEncoder.encode(name, StandardCharsets.UTF_8) + "/";
    }

    /** Returns the addressee of a call to a service at this address. */
    public Addressee of(String service, String host, int port) {
      return new Addressee(prefix + service + "@" + host + ":" + port);
    }

    /** Returns how the text of each addressee of a service begins. */
    String prefixOf(String service) {
      return prefix + service + "@";
    }

    /** Returns the service that is meant; {@code null} if it is one of another cluster. */
    @Nullable String serviceIn(Addressee addressee) {
      int end = addressee.text.indexOf('@');
      return end >= prefix.length() && addressee.text.startsWith(prefix)
          ? addressee.text.substring(prefix.length(), end)
          : null;
    }
  }

  /**
   * Returns the mark with which the receiver refuses this very request. It does not fit a refusal
   * that is relayed from another address, or one that follows a redirect. It is a hash, because a
   * gateway may pass it on to a browser.
   */
  public String mark(String method, @Nullable String rawPath) {
    String path = rawPath == null || rawPath.isEmpty() ? "/" : rawPath;
    return Integer.toHexString(text.hashCode())
        + "-"
        + Integer.toHexString((method + " " + path).hashCode());
  }

  /**
   * Returns whether the value of another header names this one, as a signature does with what it
   * covers. The header must then stay, or the application could not verify the request.
   */
  static boolean isNamedIn(String value) {
    return value.contains(IN_LOWER_CASE) || value.contains(HEADER);
  }

  /** Returns the address as {@code host:port}; empty if the text has none. */
  String address() {
    int at = text.indexOf('@');
    return at < 0 ? "" : text.substring(at + 1);
  }
}
