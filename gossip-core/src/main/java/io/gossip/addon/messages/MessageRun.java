package io.gossip.addon.messages;

import io.gossip.addon.messages.protocol.stream.Frame;
import io.gossip.addon.messages.protocol.stream.FrameFormat;
import io.gossip.addon.messages.protocol.stream.MemberWatch;
import io.gossip.addon.messages.protocol.stream.MessageStreams;
import io.gossip.addon.messages.protocol.stream.StreamMember;
import io.gossip.addon.messages.protocol.stream.StreamView;
import io.gossip.internal.io.BulkStreams;
import io.gossip.internal.run.NodeDriver;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.message.MissedMessages;
import io.gossip.message.Publication;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimReport;
import io.gossip.swim.SwimStats;
import io.gossip.swim.engine.Swim;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The messages of one run of a node. The loop of the streams starts with the first message that
 * this node sends or is offered.
 */
final class MessageRun implements MemberWatch.Owner {

  private static final int UNUSED_SECONDS = 5;
  private static final Logger log = LoggerFactory.getLogger(MessageExchange.class);

  private final MessageParts parts;
  private final LongSupplier subscribedAt;
  private final long startedAt;
  private final OwnBatches own;
  private volatile @Nullable NodeDriver node;
  private volatile @Nullable StreamDriver streams;
  private volatile boolean hasPublished;

  /** Whether the last message had no listener when it was published. */
  private volatile boolean isLastUnheard;

  private volatile Audience audience = new Audience(-1, 0);

  // For the loop of membership only
  private String cluster = "";
  private long unusedSeconds;
  private @Nullable StreamView view;

  MessageRun(MessageParts parts, Swim engine, LongSupplier subscribedAt) {
    this.parts = parts;
    this.subscribedAt = subscribedAt;
    this.startedAt = parts.now();
    this.own = new OwnBatches(parts);
    engine.extend(host -> new MemberWatch(host, this));
  }

  void begin(NodeDriver driver, SwimConfig config) {
    node = driver;
    cluster = config.cluster();
    driver.passBulkStreamsTo(this::take);
  }

  boolean isSilent() {
    return node().phase() == SwimReport.Phase.CONFLICT;
  }

  /** Publishes a valid message for which there is room. For one thread at a time. */
  Publication publish(byte[] nameBytes, byte[] payload) {
    if (!hasPublished) {
      notePublished();
    }
    long now = parts.now();
    Audience to = audience();
    isLastUnheard = to.listeners() == 0;
    CompletionStage<Void> held = own.add(now, nameBytes, payload);
    StreamDriver running = streams;
    if (running != null) {
      running.streams.proceedSoon();
    }

    return new Publication(to.listeners(), held);
  }

  private synchronized void notePublished() {
    hasPublished = true;
    node().postToExtension(now -> startStreams());
  }

  /** Frees thread, streams and logs of a node that has listened only for a while. */
  private synchronized void endStreamsIfUnused() {
    unusedSeconds = hasPublished || listens() ? 0 : unusedSeconds + 1;
    StreamDriver running = streams;
    if (unusedSeconds >= UNUSED_SECONDS && running != null) {
      streams = null;
      running.streams.end();
    }
  }

  void sweep() {
    endStreamsIfUnused();
    if (hasPublished) {
      startStreams(); // again, if the process had no file descriptor left
    }
  }

  void end() {
    StreamDriver running = streams;
    if (running != null) {
      running.streams.end();
    }
    if (!own.isAllHeld() && audience().listeners() > 0) {
      log.warn(
          "This node stops before other members have confirmed its last messages or cache evictions, which may be lost. If it has left in good order, check TCP on the gossip port, or raise gossip.shutdown.leave-timeout");
    } else if (isLastUnheard && audience().listeners() == 0 && isCutOff()) {
      log.warn(
          "This node stops without contact to other members. Its last messages or cache evictions have reached none of them, and are lost");
    }
    own.end();
  }

  @Override
  public boolean usesMessages() {
    return hasPublished || view != null || listens();
  }

  @Override
  public void viewChanged(StreamView next) {
    view = next;
    StreamDriver running = streams;
    if (running != null) {
      running.viewChanged(next);
    } else if (hasPublished
        || (listens()
            && next.others().values().stream().anyMatch(other -> other.undelivered() > 0))) {
      node().postToExtension(now -> startStreams());
    }
  }

  @Override
  public void missed(MissedMessages missed) {
    if (listens()) {
      parts.listeners().missed(missed);
    }
  }

  @Override
  public boolean awaitsListeners() {
    return !own.isAllHeld() && (audience().listeners() > 0 || view == null || view.isComplete());
  }

  /** Returns whether listeners may exist that this node does not reach. */
  private boolean isCutOff() {
    return view == null
        || !view.isComplete()
        || parts.dispatcher().view().departed().stream()
            .anyMatch(other -> other.status() == MemberStatus.DEAD && StreamMember.listens(other));
  }

  private boolean listens() {
    return subscribedAt.getAsLong() != MessageStreams.NOT_LISTENING;
  }

  private @Nullable BulkStreams take(ByteBuffer greeting) {
    if (view == null
        || !listens()
        || !(FrameFormat.read(greeting) instanceof Frame.Hello hello)
        || hello.listener() != view.self().handle()) {
      node().swimStats().drop(SwimStats.Drop.UNEXPECTED);
      return null;
    }
    startStreams();
    return Objects.requireNonNull(streams).streams;
  }

  private void startStreams() {
    if (streams == null && view != null) {
      StreamDriver started =
          new StreamDriver(
              parts,
              node(),
              cluster,
              own,
              view,
              () -> Math.max(startedAt, subscribedAt.getAsLong()));
      streams = started;
      started.streams.proceedSoon();
    }
  }

  private Audience audience() {
    Membership present = parts.dispatcher().view();
    Audience known = audience;
    if (known.version() != present.version()) {
      known = Audience.of(present);
      audience = known;
    }
    return known;
  }

  private NodeDriver node() {
    return Objects.requireNonNull(node);
  }
}
