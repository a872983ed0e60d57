package io.gossip.spring.fleet.dns;

import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsResponseCode;
import java.util.List;

/**
 * The response to one question, before it is cut to the size of a message. Its records are on the
 * heap, and need no release.
 */
record Answer(
    DnsResponseCode code,
    List<DnsRecord> records,
    List<DnsRecord> authority,
    List<DnsRecord> additional) {

  static Answer error(DnsResponseCode code) {
    return new Answer(code, List.of(), List.of(), List.of());
  }

  boolean isAuthoritative() {
    return code.equals(DnsResponseCode.NOERROR) || code.equals(DnsResponseCode.NXDOMAIN);
  }
}
