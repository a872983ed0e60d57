package io.gossip.addon.table.protocol;

import io.gossip.swim.StreamEnd;
import io.gossip.swim.kernel.Alarm;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Streams;
import io.gossip.swim.kernel.Timers;
import io.gossip.swim.view.Peer;
import io.gossip.wire.TableMessage.TablePage;
import io.gossip.wire.TableMessage.TableRequest;
import io.gossip.wire.TableName;
import java.util.List;

/**
 * Gets the rest of a large table over a stream, once in the life of a process. The repair by
 * datagrams goes on beside it, and does the work if the stream fails.
 */
final class TableDownload implements Streams.Owner {
  private static final int MOST_ATTEMPTS = 5;
  private static final long PAUSE_NANOS = 1_000_000_000L;
  private static final long TIMEOUT_NANOS = 10_000_000_000L;

  private final Kernel kernel;
  private final TableName name;
  private int attemptsLeft = MOST_ATTEMPTS;
  private long notBefore = Long.MIN_VALUE;
  private long open; // 0 for no stream
  private long nextHash;
  private final Alarm pageTimeout;

  TableDownload(Kernel kernel, TableName name) {
    this.kernel = kernel;
    this.name = name;
    this.pageTimeout = kernel.timers.alarm(Timers.Scope.ALWAYS, _ -> close());
  }

  /** Notes that a member has more entries from this hash on. */
  void moreAt(long now, Peer member, long hash) {
    if (open != 0 || attemptsLeft == 0 || now < notBefore) {
      return;
    }
    long stream = kernel.streams.next(this);
    open = stream;
    attemptsLeft--;
    notBefore = now + PAUSE_NANOS;
    nextHash = hash;
    pageTimeout.at(now + TIMEOUT_NANOS);
    kernel.streams.connect(stream, member.address());
  }

  boolean owns(long stream) {
    return open == stream;
  }

  @Override
  public void connected(long now, long stream) {
    ask(now);
  }

  void pageReceived(long now, TablePage page) {
    if (page.last() == -1) {
      attemptsLeft = 0;
      close();
    } else {
      nextHash = page.last() + 1;
      pageTimeout.at(now + TIMEOUT_NANOS);
      ask(now);
    }
  }

  @Override
  public void closed(long now, long stream, StreamEnd end) {
    open = 0;
  }

  private void ask(long now) {
    kernel.outbox.frame(now, open, List.of(new TableRequest(name, 0, nextHash, -1, List.of())));
  }

  private void close() {
    if (open != 0) {
      kernel.streams.close(open);
      open = 0;
    }
  }
}
