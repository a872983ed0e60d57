package io.gossip.swim.spread;

import io.gossip.swim.kernel.BandwidthShares.Share;
import io.gossip.wire.Message;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.Update;
import java.util.List;
import java.util.function.LongFunction;

/**
 * The content of a broadcast.
 *
 * @param share the part of the bandwidth that it uses
 * @param messages returns what is sent at a given time, because published messages get older
 */
public record News(Share share, LongFunction<List<? extends Message>> messages) {

  static News of(List<Update> updates) {
    boolean liveness = updates.stream().anyMatch(News::isAboutLiveness);
    return new News(liveness ? Share.LIVENESS : Share.CHANGES, now -> updates);
  }

  private static boolean isAboutLiveness(Update update) {
    return update instanceof Update.Alive alive
        ? alive.incarnation() != 0
        : !(update instanceof Update.State);
  }

  int bytes(long now) {
    return messages.apply(now).stream().mapToInt(PacketWriter::sizeOf).sum();
  }
}
