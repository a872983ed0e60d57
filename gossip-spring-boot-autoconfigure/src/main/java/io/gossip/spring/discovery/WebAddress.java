package io.gossip.spring.discovery;

import io.gossip.membership.AddressText;
import io.gossip.membership.Identity;
import io.gossip.membership.NodeId;
import io.gossip.spring.service.ServiceRecord;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * The address of a web server, in one form for all ways to write it.
 *
 * @param host a name in lower case, or an IP address without brackets
 * @param port the port on which it listens
 */
public record WebAddress(String host, int port) {

  /**
   * Generation of an identity that stands for an address. That of a member is the time of its
   * start.
   */
  private static final long NO_MEMBER = 0;

  /** Converts the host to the common form. */
  public WebAddress {
    host = plain(host);
  }

  /** Returns the address at which an instance is called; without a port, at that of its scheme. */
  public static WebAddress of(ServiceInstance instance) {
    int port = instance.getPort();
    if (port <= 0) {
      port = instance.isSecure() || "https".equalsIgnoreCase(instance.getScheme()) ? 443 : 80;
    }
    return new WebAddress(instance.getHost(), port);
  }

  /** Returns the address of a service. */
  public static WebAddress of(ServiceRecord service) {
    return new WebAddress(service.host(), service.port());
  }

  /** Returns the address of a socket; {@code null} if it has no IP address. */
  public static @Nullable WebAddress ofSocket(@Nullable SocketAddress socket) {
    return socket instanceof InetSocketAddress ip && !ip.isUnresolved()
        ? new WebAddress(NetUtil.toAddressString(ip.getAddress()), ip.getPort())
        : null;
  }

  /**
   * Reads {@code host:port}.
   *
   * @return {@code null} if the text has another form
   */
  public static @Nullable WebAddress parse(String text) {
    int colon = text.lastIndexOf(':');
    if (colon < 1) {
      return null;
    }
    try {
      return new WebAddress(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
    } catch (NumberFormatException e) {
      return null;
    }
  }

  /** Returns the addresses among these texts. */
  public static List<WebAddress> parseAll(List<String> texts) {
    return texts.stream().map(WebAddress::parse).filter(Objects::nonNull).toList();
  }

  /** Returns an identity that stands for the instance at this address, because it has no member. */
  public Identity identity() {
    String name = toString();
    return new Identity(
        new NodeId(NodeId.isValid(name) ? name : Integer.toHexString(name.hashCode())), NO_MEMBER);
  }

  /**
   * Returns the address that an identity stands for.
   *
   * @return {@code null} if it is the identity of a member
   */
  public static @Nullable WebAddress of(Identity identity) {
    return identity.generation() == NO_MEMBER ? parse(identity.id().value()) : null;
  }

  private static String plain(String host) {
    String text = host.toLowerCase(Locale.ROOT);
    if (text.startsWith("[") && text.endsWith("]")) {
      text = text.substring(1, text.length() - 1);
    }
    byte[] address =
        text.indexOf(':') < 0 ? null : NetUtil.createByteArrayFromIpAddressString(text);
    return address == null ? text : NetUtil.bytesToIpAddress(address);
  }

  @Override
  public String toString() {
    return AddressText.of(host, port);
  }
}
