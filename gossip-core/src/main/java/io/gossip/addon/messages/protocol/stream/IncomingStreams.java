package io.gossip.addon.messages.protocol.stream;

import io.gossip.message.MissedMessages;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The side of a listener: it fills the logs from the streams of others, delivers each message once,
 * and reports those that it skips.
 */
final class IncomingStreams {

  /** The publishers beyond the known members whose offers are kept. */
  private static final int MOST_UNKNOWN = 1_024;

  /** The stream of a departed or unknown member is closed when it has been idle for 10 s. */
  private static final int IDLE_TICKS = 50;

  private final MessageLogs logs;
  private final OutgoingStreams outgoing;
  private final BatchSignatures signatures;
  private final StreamOutput output;
  private final UnreachableMessages unreachable;
  private final Map<Long, IncomingStream> byId = new LinkedHashMap<>();
  private final Map<Long, IncomingStream> bySender = new LinkedHashMap<>();
  private final Map<Long, Sources> byPublisher = new LinkedHashMap<>();
  private long listensSince = MessageStreams.NOT_LISTENING;

  IncomingStreams(
      MessageLogs logs, OutgoingStreams outgoing, BatchSignatures signatures, StreamOutput output) {
    this.logs = logs;
    this.outgoing = outgoing;
    this.signatures = signatures;
    this.output = output;
    this.unreachable = new UnreachableMessages(logs, output);
  }

  void listen(long since) {
    if (since != listensSince) {
      listensSince = since;
      List.copyOf(byId.keySet()).forEach(this::close); // senders learn the time when they connect
    }
  }

  /** Handles a frame, and returns whether a sender may send it. */
  boolean received(long now, StreamView view, long id, Frame frame) {
    IncomingStream stream = byId.get(id);
    if (stream == null && frame instanceof Frame.Hello hello) {
      accept(now, view, id, hello);
    } else if (stream != null && frame instanceof Frame.Data data) {
      stream.read(data.publisher());
      append(now, view, stream, data);
    } else if (stream != null && frame instanceof Frame.Offer offer) {
      stream.read(offer.publisher());
      offered(now, view, stream, offer);
    } else {
      return false;
    }
    return true;
  }

  void receiving(long id) {
    IncomingStream stream = byId.get(id);
    if (stream != null) {
      stream.receiving();
    }
  }

  void close(long id) {
    output.close(id);
    IncomingStream stream = byId.remove(id);
    if (stream != null) {
      bySender.remove(stream.sender);
      byPublisher.values().forEach(sources -> sources.remove(stream));
    }
  }

  /** Looks at the offers again, as their publishers may be known now. */
  void viewChanged(long now, StreamView view) {
    byPublisher.values().forEach(sources -> proceed(now, view, sources));
  }

  void tick(long now, StreamView view) {
    for (IncomingStream stream : List.copyOf(byId.values())) {
      if (stream.tick() > IDLE_TICKS && !view.isActive(stream.sender)) {
        close(stream.id);
      }
    }
    byPublisher.values().removeIf(sources -> sources.isObsolete(now, view));
    for (Sources sources : byPublisher.values()) {
      MessageLog log = logs.find(sources.publisher);
      if (log != null) {
        sources.tick(log.last());
        proceed(now, view, sources);
      }
    }
    if (listensSince != MessageStreams.NOT_LISTENING) {
      unreachable.tick(view, byPublisher.values());
    }
  }

  void confirm() {
    for (IncomingStream stream : byId.values()) {
      stream.confirm(logs, output);
    }
  }

  private void accept(long now, StreamView view, long id, Frame.Hello hello) {
    if (hello.listener() != view.self().handle() || listensSince == MessageStreams.NOT_LISTENING) {
      close(id);
      return;
    }
    IncomingStream replaced = bySender.get(hello.sender());
    if (replaced != null) {
      close(replaced.id);
    }
    IncomingStream stream = new IncomingStream(id, hello.sender());
    byId.put(id, stream);
    bySender.put(stream.sender, stream);
    output.write(id, new Frame.Welcome(Math.max(0, now - listensSince)));
  }

  private void offered(long now, StreamView view, IncomingStream stream, Frame.Offer offer) {
    long publisher = offer.publisher();
    MessageLog log = logs.find(publisher);
    boolean isWanted =
        log != null
            ? !log.isOwn
            : view.others().containsKey(publisher)
                || byPublisher.size() < view.others().size() + MOST_UNKNOWN;
    if (isWanted && publisher != view.self().handle()) {
      Sources sources = byPublisher.computeIfAbsent(publisher, key -> new Sources(key, output));
      sources.add(now, stream, offer);
      proceed(now, view, sources);
    }
  }

  /** Skips what this node does not need or cannot get, and asks for the rest. */
  private void proceed(long now, StreamView view, Sources sources) {
    StreamMember known = view.others().get(sources.publisher);
    MessageLog log = known == null ? logs.find(sources.publisher) : logs.open(now, known, false);
    if (log == null) {
      return;
    }
    Sources.Source early = sources.tooEarly(log.last());
    if (early != null && isGenuine(early.stream(), log, early.offer().proof())) {
      log.skipTo(
          early.offer().tooEarly(),
          Math.min(listensSince, early.publishedAt()),
          early.offer().proof());
      grown(now, view, log);
    }
    Sources.Source late = sources.afterGap(log.last());
    if (late != null && isGenuine(late.stream(), log, late.offer().proof())) {
      output.missed(
          new MissedMessages(
              MissedMessages.Reason.EXPIRED,
              log.publisher.member().id(),
              late.offer().dropped() - log.last()));
      log.skipTo(late.offer().dropped(), late.publishedAt(), late.offer().proof());
      grown(now, view, log);
    }
    sources.choose(log.last());
  }

  private void append(long now, StreamView view, IncomingStream stream, Frame.Data data) {
    MessageLog log = logs.find(data.publisher());
    Batch batch = data.batch();
    if (log == null
        || log.isOwn
        || data.last() <= log.last()
        || data.last() - batch.count() > log.last()) {
      return; // from a member that was followed before
    }
    Frame.SignedHash proof =
        data.signature() == null
            ? null
            : new Frame.SignedHash(data.last(), batch.hash(), data.signature());
    if (isGenuine(stream, log, proof)) {
      long publishedAt = now - data.ageNanos();
      logs.release(log.append(data.last(), publishedAt, proof, batch));
      if (publishedAt + data.ageNanos() / OutgoingStream.CLOCK_TOLERANCE >= listensSince) {
        output.received(log.publisher.member().id(), batch, data.ageNanos());
      }
      grown(now, view, log);
    }
  }

  private void grown(long now, StreamView view, MessageLog log) {
    outgoing.grown(now, view, log);
    IncomingStream ofPublisher = bySender.get(log.publisher.handle());
    if (ofPublisher != null) {
      ofPublisher.confirmLater(ofPublisher.sender);
    }
  }

  /** Checks a signature, and closes the stream that has brought a false one. */
  private boolean isGenuine(
      IncomingStream stream, MessageLog log, Frame.@Nullable SignedHash proof) {
    boolean isGenuine = signatures.isFrom(log.publisher, proof);
    if (!isGenuine) {
      output.refused(stream.id, true);
      close(stream.id);
    }
    return isGenuine;
  }
}
