package io.gossip.swim.engine;

import io.gossip.membership.AddressText;
import io.gossip.swim.Output;
import io.gossip.swim.StreamEnd;
import io.gossip.swim.SwimStats;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.extension.Extension;
import io.gossip.swim.join.Admission;
import io.gossip.swim.join.IntroductionAnswers;
import io.gossip.swim.join.Introductions;
import io.gossip.swim.join.Joining;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.PacketOrigin;
import io.gossip.swim.members.Streams;
import io.gossip.swim.probe.IncomingWatchLinks;
import io.gossip.swim.probe.WatchLinks;
import io.gossip.swim.transmit.Outbox;
import io.gossip.swim.transmit.StreamPings;
import io.gossip.wire.Header;
import io.gossip.wire.JoinMessage.Busy;
import io.gossip.wire.JoinMessage.Introduction;
import io.gossip.wire.JoinMessage.IntroductionAnswer;
import io.gossip.wire.JoinMessage.Join;
import io.gossip.wire.JoinMessage.JoinAccepted;
import io.gossip.wire.JoinMessage.JoinRefused;
import io.gossip.wire.JoinMessage.Page;
import io.gossip.wire.JoinMessage.PageRequest;
import io.gossip.wire.Message;
import io.gossip.wire.Packet;
import io.gossip.wire.ProbeMessage.Ack;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.ProbeMessage.Watch;
import io.gossip.wire.ProbeMessage.WrongTarget;
import io.gossip.wire.RefusalReason;
import io.gossip.wire.UnreachableZone;
import io.gossip.wire.Update;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handles what happens on streams. Pings, introductions, joins, exchanges of extensions and watch
 * links each have a stream of their own.
 */
final class StreamReceiver {

  private final MembershipList list;
  private final Receiver receiver;
  private final MemberNews news;
  private final Streams streams;
  private final StreamPings streamPings;
  private final Joining joining;
  private final Admission admission;
  private final Introductions introductions;
  private final IntroductionAnswers introductionAnswers;
  private final WatchLinks links;
  private final IncomingWatchLinks incomingLinks;
  private final Extensions extensions;
  private final Outbox outbox;
  private final PacketOrigin source;
  private final SwimStats stats;
  private final Output output;

  StreamReceiver(
      EngineContext context,
      Receiver receiver,
      MemberNews news,
      Streams streams,
      StreamPings streamPings,
      JoinParts joins,
      Admission admission,
      WatchLinks links,
      IncomingWatchLinks incomingLinks,
      Extensions extensions,
      Outbox outbox,
      PacketOrigin source) {
    this.list = context.list();
    this.receiver = receiver;
    this.news = news;
    this.streams = streams;
    this.streamPings = streamPings;
    this.joining = joins.joining;
    this.introductions = joins.introductions;
    this.introductionAnswers = joins.introductionAnswers;
    this.admission = admission;
    this.links = links;
    this.incomingLinks = incomingLinks;
    this.extensions = extensions;
    this.outbox = outbox;
    this.source = source;
    this.stats = context.stats();
    this.output = context.output();
  }

  void frame(long now, long stream, ByteBuffer bytes) {
    Packet packet = receiver.read(bytes, true);
    if (packet == null) {
      // A frame that cannot be read gets no answer, and its stream is closed.
      closed(now, stream, StreamEnd.CLOSED);
      output.close(stream);
      return;
    }
    source.frame(now, output.otherEnd(stream), packet.header().sender());
    List<Message> messages = packet.messages();
    if (!messages.isEmpty() && messages.get(0) instanceof Join join) {
      if (isFreeFor(stream, incomingLinks.owns(stream))) {
        join(now, stream, packet.header(), join, messages);
      }
      return;
    }
    Extension owner = messages.isEmpty() ? null : extensions.ownerOf(messages.get(0));
    if (owner != null) {
      if (!owner.frame(now, stream, packet.header().sender(), messages)) {
        stats.drop(Drop.UNEXPECTED);
        closed(now, stream, StreamEnd.FAILED);
        output.close(stream);
      }
      return;
    }
    if (!messages.isEmpty() && messages.get(0) instanceof Page) {
      joining.pageArrived(now, stream, packet.header().sender(), messages);
    }
    for (int i = 0; i < messages.size(); i++) {
      handle(now, stream, packet.header(), messages.get(i));
    }
    answerPages(now, stream, messages);
  }

  /** Handles a frame while another process has this node's id: only a joiner gets an answer. */
  void whileSilent(long now, long stream, ByteBuffer bytes, InetSocketAddress otherProcess) {
    stats.drop(Drop.SILENT);
    Packet packet = receiver.read(bytes, false);
    if (packet != null
        && stream < 0
        && !packet.messages().isEmpty()
        && packet.messages().get(0) instanceof Join join) {
      String detail =
          "this seed is silent, because another process has its id, at "
              + AddressText.of(otherProcess);
      outbox.frame(
          now, stream, List.of(new JoinRefused(join.nonce(), RefusalReason.IDENTITY, 0, detail)));
    }
  }

  /**
   * Returns whether a stream may be used for a join, an introduction or a watch link: another node
   * has opened it, and it has no other use yet. Otherwise its end would be told to one of the two
   * only.
   */
  private boolean isFreeFor(long stream, boolean hasOtherUse) {
    boolean isFree = stream < 0 && !hasOtherUse;
    if (!isFree) {
      stats.drop(Drop.UNEXPECTED);
    }
    return isFree;
  }

  /**
   * Handles the frame of a joining node. Its record and state are used only after this node has
   * reached it.
   */
  private void join(long now, long stream, Header header, Join join, List<Message> messages) {
    Update.@Nullable Alive record = null;
    List<Update> state = new ArrayList<>();
    for (int i = 1; i < messages.size(); i++) {
      Message message = messages.get(i);
      if (message instanceof Update.Alive alive && record == null) {
        record = alive;
      } else if (message instanceof Update.State run) {
        state.add(run);
      }
    }
    if (record == null || record.handle() != header.sender()) {
      stats.drop(Drop.UNEXPECTED);
      closed(now, stream, StreamEnd.FAILED);
      output.close(stream);
      return;
    }
    admission.requested(now, stream, header.sender(), join, record, state);
  }

  private void handle(long now, long stream, Header header, Message message) {
    if (message instanceof Update update) {
      if (joining.owns(stream)) {
        news.page(now, update);
      } else if (links.owns(stream)) {
        news.update(now, null, update);
      } else if (update instanceof Update.Left && admission.withdraw(stream, update.handle())) {
        news.leftWhileJoining(now, update);
      } else {
        stats.drop(Drop.UNEXPECTED);
      }
    } else if (message instanceof UnreachableZone zone && joining.owns(stream)) {
      news.unreachable(now, zone);
    } else if (message instanceof Ping ping) {
      pinged(now, stream, ping);
    } else if (message instanceof Watch watch) {
      if (isFreeFor(stream, admission.owns(stream))) {
        incomingLinks.watchRequested(now, stream, watch, header.sender());
      }
    } else if (message instanceof Ack ack) {
      answered(now, stream, ack.nonce(), header.sender());
    } else if (message instanceof WrongTarget wrong) {
      answered(now, stream, wrong.nonce(), header.sender());
    } else if (message instanceof JoinAccepted accepted) {
      joining.accepted(now, stream, header.sender(), accepted);
    } else if (message instanceof JoinRefused refused) {
      joining.refused(now, stream, header.sender(), refused);
    } else if (message instanceof Busy busy) {
      joining.busy(now, stream, header.sender(), busy);
    } else if (message instanceof Introduction introduction) {
      if (isFreeFor(stream, admission.owns(stream) || incomingLinks.owns(stream))) {
        introductionAnswers.requested(now, stream, header.sender(), introduction);
      }
    } else if (message instanceof IntroductionAnswer answer) {
      introductions.answered(now, stream, header.sender(), answer);
    } else if (!(message instanceof Page || message instanceof PageRequest)) {
      stats.drop(Drop.UNEXPECTED);
    }
  }

  private void answered(long now, long stream, long nonce, long sender) {
    if (!links.answered(now, stream, nonce, sender)) {
      streamPings.answered(now, stream, nonce, sender);
    }
  }

  /**
   * Handles the pages and page requests of a frame. A page comes first in its frame, but it is
   * complete only when the updates after it have been applied.
   */
  private void answerPages(long now, long stream, List<Message> messages) {
    for (int i = 0; i < messages.size(); i++) {
      Message message = messages.get(i);
      if (message instanceof Page page) {
        joining.page(now, stream, page);
      } else if (message instanceof PageRequest request) {
        admission.pageRequested(now, stream, request.after());
      }
    }
  }

  private void pinged(long now, long stream, Ping ping) {
    boolean meant = ping.target() == 0 || ping.target() == list.self().handle;

    outbox.frame(
        now,
        stream,
        List.of(meant ? new Ack(ping.nonce(), 0) : new WrongTarget(ping.nonce(), ping.target())));
  }

  void closed(long now, long stream, StreamEnd end) {
    if (!streams.closed(now, stream, end)) {
      admission.closed(stream);
      incomingLinks.closed(now, stream, end);
    }
  }
}
