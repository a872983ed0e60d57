package io.gossip.addon.messages.protocol.stream;

import io.gossip.membership.MemberStatus;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Keeps a stream open to each of the nearest listeners, from the first message on. */
final class OutgoingStreams {

  /** With more listeners, members relay. A listener accepts about as many streams as it opens. */
  static final int MOST = 24;

  /**
   * A stream without an answer for 5 s is replaced, because TCP retries ever more rarely during a
   * cut.
   */
  private static final int SILENT_TICKS = 25;

  private static final int LONGEST_RETRY_TICKS = 4;

  /** The streams take turns with their offers, so each gets them once a second. */
  private static final int OFFER_TICKS = 5;

  /** A listener to which this node sends. */
  private static final class Target {
    StreamMember member;
    @Nullable OutgoingStream stream;
    int failures;
    int retryTicks;
    long ownConfirmed;
    int ticksWithoutProgress;

    Target(StreamMember member) {
      this.member = member;
    }
  }

  private final MessageLogs logs;
  private final StreamOutput output;
  private final Map<Long, Target> targets = new LinkedHashMap<>();
  private final Map<Long, OutgoingStream> byId = new LinkedHashMap<>();
  private long lastId;
  private long offerTurns;

  OutgoingStreams(MessageLogs logs, StreamOutput output) {
    this.logs = logs;
    this.output = output;
  }

  int listeners() {
    return targets.size();
  }

  Collection<OutgoingStream> all() {
    return byId.values();
  }

  void viewChanged(long now, StreamView view) {
    Map<Long, StreamMember> nearest = new LinkedHashMap<>();
    view.nearestListeners(MOST).forEach(member -> nearest.put(member.handle(), member));
    for (OutgoingStream stream : List.copyOf(all())) {
      StreamMember member = nearest.get(stream.listener.handle());
      if (member == null || !member.member().address().equals(stream.listener.member().address())) {
        close(stream.id);
      }
    }
    targets.keySet().retainAll(nearest.keySet());
    nearest.forEach((handle, member) ->
        targets.computeIfAbsent(handle, key -> new Target(member)).member = member);
    connect(now, view);
  }

  void grown(long now, StreamView view, MessageLog log) {
    for (Target target : targets.values()) {
      if (target.stream != null) {
        target.stream.grown(log);
      } else if (target.retryTicks == 0 && target.member.handle() != log.publisher.handle()) {
        connect(now, view);
      }
    }
  }

  /** Handles a frame, and returns whether a listener may send it. */
  boolean received(long id, Frame frame) {
    OutgoingStream stream = byId.get(id);
    if (stream != null && frame instanceof Frame.Confirm) {
      targetOf(stream).failures = 0;
    }
    return stream == null || stream.received(frame, logs);
  }

  void close(long id) {
    OutgoingStream stream = byId.remove(id);
    if (stream != null) {
      output.close(id);
      Target target = targetOf(stream);
      target.stream = null;
      target.failures = Math.min(target.failures + 1, LONGEST_RETRY_TICKS);
      target.retryTicks = target.failures;
    }
  }

  /** Begins anew, because this node has another handle. */
  void closeAll() {
    List.copyOf(byId.keySet()).forEach(this::close);
    targets.clear();
  }

  void tick(long now, StreamView view) {
    List<MessageLog> offered = logs.offered(now, view);
    List<OutgoingStream> streams = List.copyOf(all());
    for (int served = 0; served < streams.size(); served += OFFER_TICKS) {
      offered.forEach(streams.get(Math.floorMod(offerTurns++, streams.size()))::offer);
    }
    for (OutgoingStream stream : streams) {
      if (stream.tick(logs) > SILENT_TICKS) {
        close(stream.id);
      }
    }
    MessageLog own = logs.find(view.self().handle());
    for (Target target : targets.values()) {
      target.retryTicks = Math.max(0, target.retryTicks - 1);
      if (own != null) {
        noteProgress(target, own);
      }
    }
    connect(now, view);
  }

  /** Returns whether a listener is alive, but does not get the messages of this node. */
  boolean isAnyBlocked() {
    return targets.values().stream().anyMatch(target -> target.ticksWithoutProgress > SILENT_TICKS);
  }

  private static void noteProgress(Target target, MessageLog own) {
    long confirmed = target.stream == null ? 0 : target.stream.confirmed(own);
    boolean waits =
        confirmed <= target.ownConfirmed
            && target.ownConfirmed < own.last()
            && target.member.member().status() == MemberStatus.ALIVE;
    target.ticksWithoutProgress = waits ? target.ticksWithoutProgress + 1 : 0;
    target.ownConfirmed = Math.max(target.ownConfirmed, confirmed);
  }

  private void connect(long now, StreamView view) {
    List<MessageLog> offered = logs.offered(now, view);
    for (Target target : targets.values()) {
      long listener = target.member.handle();
      if (target.stream == null
          && target.retryTicks == 0
          && offered.stream().anyMatch(log -> log.publisher.handle() != listener)) {
        OutgoingStream stream = new OutgoingStream(now, ++lastId, target.member, output);
        offered.forEach(stream::offer);
        target.stream = stream;
        byId.put(stream.id, stream);
        output.connect(
            stream.id,
            target.member.member().address(),
            new Frame.Hello(view.self().handle(), listener));
      }
    }
  }

  private Target targetOf(OutgoingStream stream) {
    return Objects.requireNonNull(targets.get(stream.listener.handle()));
  }
}
