package io.gossip.samples.chaos;

import io.gossip.GossipNode;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.NodeId;
import io.gossip.message.MessageListener;
import io.gossip.message.MissedMessages;
import io.gossip.message.ReceivedMessage;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

/**
 * A node with default settings that publishes numbered messages, and checks those of all members.
 * Its commands are {@code members}, {@code publish RATE}, {@code stop}, {@code busy THREADS} and
 * {@code receipts MEMBER PUBLISHED}.
 */
public final class MessagingInstance implements MessageListener {

  /** {@code suspected TIME ID}: this node suspects a member. */
  static final String SUSPECTED = "#suspected";

  /** {@code dead TIME ID}: this node knows that a member has failed. */
  static final String DEAD = "#dead";

  /** {@code missed TIME REASON}: the listener has got a missed event. */
  static final String MISSED = "#missed";

  private final List<Receipts> receipts =
      Stream.generate(Receipts::new).limit(MessagingGroup.SIZE).toList();

  private MessagingInstance() {}

  /** Starts the node; the arguments are its index, host, port and seed. */
  public static void main(String[] args) throws Exception {
    Worker.begin();
    LoggingSystem.get(MessagingInstance.class.getClassLoader()).setLogLevel(null, LogLevel.INFO);
    int index = Integer.parseInt(args[0]);
    GossipNode node =
        GossipNode.builder()
            .id(name(index))
            .cluster("chaos")
            .bindHost(InetAddress.getAllByName(args[1])[0])
            .bindPort(Integer.parseInt(args[2]))
            .seeds(args[3])
            .insecure() // in network namespaces of its own
            .build();
    MessagingInstance listener = new MessagingInstance();
    node.messages().subscribe(listener);
    node.subscribe((event, view) -> report(event));
    node.start();
    NumberedPublisher publisher = new NumberedPublisher(node.messages(), index);
    Worker.serve(words ->
        switch (words.get(0)) {
          case "members" -> List.of(node.members().count(MemberStatus.ALIVE));
          case "publish" -> {
            publisher.start(Integer.parseInt(words.get(1)));
            yield List.of();
          }
          case "busy" -> {
            for (int left = Integer.parseInt(words.get(1)); left > 0; left--) {
              new Thread(MessagingInstance::spin, "busy").start();
            }
            yield List.of();
          }
          case "stop" -> List.of(publisher.stop());
          case "receipts" ->
              listener
                  .receipts
                  .get(Integer.parseInt(words.get(1)))
                  .summary(Long.parseLong(words.get(2)))
                  .words();
          default -> throw new IllegalArgumentException("Unknown command " + words);
        });
  }

  static String name(int index) {
    return "member-" + (index + 1);
  }

  @Override
  public void onMessage(ReceivedMessage message) {
    ByteBuffer fields = ByteBuffer.wrap(message.payload());
    receipts.get(fields.getInt()).message(fields.getLong());
  }

  @Override
  public void onMissed(MissedMessages missed) {
    NodeId publisher = missed.publisher();
    for (int index = 0; index < receipts.size(); index++) {
      if (publisher == null || publisher.value().equals(name(index))) {
        receipts.get(index).missed();
      }
    }
    Line.report(MISSED, Line.now(), missed.reason());
  }

  private static void spin() {
    while (!Thread.interrupted()) {
      Thread.onSpinWait();
    }
  }

  private static void report(MembershipEvent event) {
    if (event instanceof MembershipEvent.Suspected) {
      Line.report(SUSPECTED, Line.now(), event.member().id());
    } else if (event instanceof MembershipEvent.Failed) {
      Line.report(DEAD, Line.now(), event.member().id());
    }
  }
}
