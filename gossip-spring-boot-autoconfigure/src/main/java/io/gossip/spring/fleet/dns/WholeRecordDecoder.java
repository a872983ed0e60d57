package io.gossip.spring.fleet.dns;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.CorruptedFrameException;
import io.netty.handler.codec.dns.DnsQuestion;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordDecoder;

/** Refuses a query that ends within a record. Netty would pass on the records before it. */
final class WholeRecordDecoder implements DnsRecordDecoder {

  @Override
  public DnsQuestion decodeQuestion(ByteBuf in) throws Exception {
    return DEFAULT.decodeQuestion(in);
  }

  @Override
  @SuppressWarnings("TypeParameterUnusedInFormals") // as inherited
  public <T extends DnsRecord> T decodeRecord(ByteBuf in) throws Exception {
    T record = DEFAULT.decodeRecord(in);
    if (record == null) {
      throw new CorruptedFrameException("the query ends within a record");
    }
    return record;
  }
}
