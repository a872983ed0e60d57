package io.gossip.spring.fleet.dns;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.dns.DefaultDnsRawRecord;
import io.netty.handler.codec.dns.DnsQuery;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponseCode;
import io.netty.handler.codec.dns.DnsSection;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The OPT records of a query (RFC 6891). Their class holds a size, and their TTL holds the upper
 * bits of the response code, the version and flags.
 */
record Edns(List<DnsRecord> records) {

  private static final int PLAIN_DATAGRAM_SIZE = 512;
  private static final int OWN_DATAGRAM_SIZE = 1232;
  private static final int RECORD_SIZE = 11;
  private static final int VERSION = 0xff_0000;
  private static final int DNSSEC_OK = 0x8000;

  static Edns of(DnsQuery query) {
    return new Edns(
        IntStream.range(0, query.count(DnsSection.ADDITIONAL))
            .<DnsRecord>mapToObj(i -> query.recordAt(DnsSection.ADDITIONAL, i))
            .filter(each -> each.type().equals(DnsRecordType.OPT))
            .toList());
  }

  /** Returns why the query cannot be answered; {@code null} if it can. */
  @Nullable DnsResponseCode error() {
    if (records.isEmpty()) {
      return null;
    }
    if (records.size() > 1 || !records.get(0).name().equals(".")) {
      return DnsResponseCode.FORMERR;
    }
    return (records.get(0).timeToLive() & VERSION) == 0 ? null : DnsResponseCode.BADVERS_OR_BADSIG;
  }

  /** Returns the size of the largest datagram that the client accepts. */
  int datagramSize() {
    return Math.max(PLAIN_DATAGRAM_SIZE, records.isEmpty() ? 0 : records.get(0).dnsClass());
  }

  int replySize() {
    return records.isEmpty() ? 0 : RECORD_SIZE;
  }

  /** Returns the OPT record of the response, if the query has one. */
  List<DnsRecord> reply(DnsResponseCode code) {
    if (records.isEmpty()) {
      return List.of();
    }
    long bits = ((long) (code.intValue() >> 4) << 24) | (records.get(0).timeToLive() & DNSSEC_OK);
    return List.of(
        new DefaultDnsRawRecord(
            ".", DnsRecordType.OPT, OWN_DATAGRAM_SIZE, bits, Unpooled.EMPTY_BUFFER));
  }
}
