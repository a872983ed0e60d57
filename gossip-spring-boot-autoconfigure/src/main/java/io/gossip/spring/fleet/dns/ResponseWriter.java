package io.gossip.spring.fleet.dns;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.dns.DefaultDnsRecordEncoder;
import io.netty.handler.codec.dns.DnsQuery;
import io.netty.handler.codec.dns.DnsQuestion;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsSection;
import java.util.List;

/**
 * Writes one response of limited size (RFC 1035 §4.1). Netty's encoders of whole messages neither
 * truncate nor compress.
 */
final class ResponseWriter extends DefaultDnsRecordEncoder {

  static final int MAX_STREAM_SIZE = 65_535;

  private static final int HEADER_SIZE = 12;
  private static final int POINTER_TO_QUESTION = 0xc000 | HEADER_SIZE;
  private static final int RESPONSE = 1 << 15;
  private static final int AUTHORITATIVE = 1 << 10;
  private static final int TRUNCATED = 1 << 9;
  private static final int RECURSION_DESIRED = 1 << 8;

  private final DnsQuery query;
  private final DnsQuestion question;
  private final ByteBuf out = Unpooled.buffer();

  ResponseWriter(DnsQuery query) {
    this.query = query;
    this.question = query.recordAt(DnsSection.QUESTION);
  }

  /** Returns the message. Additional records that do not fit are no truncation (RFC 2181 §9). */
  ByteBuf write(Answer answer, Edns edns, int maxSize) throws Exception {
    out.writeZero(HEADER_SIZE);
    encodeQuestion(question, out);
    int room = maxSize - edns.replySize();
    int records = writeFitting(answer.records(), room);
    int authority = writeFitting(answer.authority(), room);
    boolean isWhole = records == answer.records().size() && authority == answer.authority().size();
    int additional = isWhole ? writeFitting(answer.additional(), room) : 0;
    additional += writeFitting(edns.reply(answer.code()), maxSize);
    int flags =
        RESPONSE
            | (query.opCode().byteValue() << 11)
            | (answer.isAuthoritative() ? AUTHORITATIVE : 0)
            | (isWhole || maxSize == MAX_STREAM_SIZE ? 0 : TRUNCATED) // TCP is the last resort
            | (query.isRecursionDesired() ? RECURSION_DESIRED : 0)
            | (answer.code().intValue() & 0xf);
    out.slice(0, HEADER_SIZE)
        .clear()
        .writeShort(query.id())
        .writeShort(flags)
        .writeShort(1)
        .writeShort(records)
        .writeShort(authority)
        .writeShort(additional);
    return out;
  }

  /** Returns how many records have fitted. */
  private int writeFitting(List<DnsRecord> records, int room) throws Exception {
    for (int count = 0; count < records.size(); count++) {
      int before = out.writerIndex();
      encodeRecord(records.get(count), out);
      if (out.writerIndex() > room) {
        out.writerIndex(before);
        return count;
      }
    }
    return records.size();
  }

  @Override
  protected void encodeName(String name, ByteBuf to) throws Exception {
    if (to.writerIndex() > HEADER_SIZE && name.equals(question.name()) && !name.equals(".")) {
      to.writeShort(POINTER_TO_QUESTION);
    } else {
      super.encodeName(name, to);
    }
  }
}
