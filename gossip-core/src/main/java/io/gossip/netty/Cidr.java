package io.gossip.netty;

import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An IP network, such as {@code 10.0.0.0/8}. Reading it never asks a name server. */
final class Cidr {
  private static final Pattern FORM = Pattern.compile("([0-9a-fA-F.:]+)(?:/([0-9]{1,3}))?");

  private final String text;
  private final IpSubnetFilterRule rule;

  private Cidr(String text, IpSubnetFilterRule rule) {
    this.text = text;
    this.rule = rule;
  }

  /**
   * Parses {@code 10.0.0.0/8}, {@code fd00::/8}, or a single address. Bits after the prefix are
   * ignored.
   *
   * @throws IllegalArgumentException if the text has none of these forms
   */
  static Cidr parse(String text) {
    Matcher parts = FORM.matcher(text);
    if (parts.matches()) {
      String host = parts.group(1);
      boolean isIpv6 = NetUtil.isValidIpV6Address(host);
      InetAddress network =
          isIpv6 ? NetUtil.getByName(host) : NetUtil.createInetAddressFromIpAddressString(host);
      int bits = isIpv6 ? 128 : 32;
      int prefix = parts.group(2) == null ? bits : Integer.parseInt(parts.group(2));
      if (network != null && prefix <= bits) {
        return new Cidr(text, new IpSubnetFilterRule(network, prefix, IpFilterRuleType.ACCEPT));
      }
    }
    throw new IllegalArgumentException(
        "'" + text + "' is not a network such as 10.0.0.0/8 or fd00::/8");
  }

  boolean contains(InetAddress address) {
    return rule.matches(new InetSocketAddress(address, 0));
  }

  @Override
  public String toString() {
    return text;
  }
}
