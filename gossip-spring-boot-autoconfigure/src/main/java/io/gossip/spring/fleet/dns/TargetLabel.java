package io.gossip.spring.fleet.dns;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The first label of the target of an SRV record, such as {@code ip-10-0-0-7-8080}. It holds the
 * address, so every member can resolve it, also after the instance has gone. It holds the port,
 * because HAProxy gives an additional record to only one of the servers that share a target.
 */
final class TargetLabel {

  private static final Pattern LABEL = Pattern.compile("ip-([0-9a-f-]+)-[0-9]{1,5}");

  private TargetLabel() {}

  static String of(InetSocketAddress target) {
    String address = NetUtil.toAddressString(target.getAddress());
    return "ip-" + address.replace('.', '-').replace(':', '-') + "-" + target.getPort();
  }

  /** Returns the address in a label; {@code null} if it is not the label of a target. */
  static @Nullable InetAddress address(String label) {
    Matcher parts = LABEL.matcher(label);
    if (!parts.matches()) {
      return null;
    }
    InetAddress four =
        NetUtil.createInetAddressFromIpAddressString(parts.group(1).replace('-', '.'));
    return four != null
        ? four
        : NetUtil.createInetAddressFromIpAddressString(parts.group(1).replace('-', ':'));
  }
}
