package io.gossip.spring.fleet.dns;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.dns.DefaultDnsRawRecord;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;

/** Creates the records for whose data Netty has no class. */
final class Records {

  private static final int TTL_SECONDS = 1;

  /** A target's address never changes, and nginx drops a server if it asks for it in vain. */
  private static final int TARGET_TTL_SECONDS = 86_400;

  private Records() {}

  static DnsRecord address(String name, InetAddress address) {
    return address(name, address, TTL_SECONDS);
  }

  private static DnsRecord address(String name, InetAddress address, int ttlSeconds) {
    DnsRecordType type = address instanceof Inet4Address ? DnsRecordType.A : DnsRecordType.AAAA;
    return new DefaultDnsRawRecord(
        name, type, ttlSeconds, Unpooled.wrappedBuffer(address.getAddress()));
  }

  static DnsRecord target(String name, InetAddress address) {
    return address(name, address, TARGET_TTL_SECONDS);
  }

  /** All instances have the same priority. The target must not be compressed (RFC 2782). */
  static DnsRecord service(String name, int weight, int port, String target) {
    ByteBuf data = heap(7 + target.length()).writeShort(1).writeShort(weight).writeShort(port);
    return new DefaultDnsRawRecord(name, DnsRecordType.SRV, TTL_SECONDS, writeName(target, data));
  }

  /** Only its last field matters, which limits the caching of negative answers (RFC 2308). */
  static DnsRecord startOfAuthority(String domain) {
    ByteBuf data = writeName(domain, heap(22 + domain.length())).writeByte(0); // no mailbox
    data.writeInt(1).writeInt(3600).writeInt(600).writeInt(86_400).writeInt(TTL_SECONDS);
    return new DefaultDnsRawRecord(domain, DnsRecordType.SOA, TTL_SECONDS, data);
  }

  private static ByteBuf heap(int size) {
    return Unpooled.wrappedBuffer(new byte[size]).clear();
  }

  /** The dot at the end of the name gives the empty label of the root. */
  private static ByteBuf writeName(String name, ByteBuf out) {
    for (String label : name.split("\\.", -1)) {
      out.writeByte(label.length()).writeCharSequence(label, StandardCharsets.US_ASCII);
    }
    return out;
  }
}
