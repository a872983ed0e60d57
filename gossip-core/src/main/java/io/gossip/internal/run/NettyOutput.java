package io.gossip.internal.run;

import io.gossip.internal.address.SeedResolver;
import io.gossip.internal.io.Datagrams;
import io.gossip.internal.io.Streams;
import io.gossip.membership.AddressText;
import io.gossip.membership.Member;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.NodeId;
import io.gossip.netty.Protection;
import io.gossip.netty.Refusals;
import io.gossip.swim.Merge;
import io.gossip.swim.Misconduct;
import io.gossip.swim.Output;
import io.gossip.swim.Seed;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does what the state machine asks for: sends packets, opens streams, looks up seeds. Keeps events
 * until the driver takes them. For the event loop only.
 */
final class NettyOutput implements Output {

  private static final Logger log = LoggerFactory.getLogger(NettyOutput.class);

  private final Datagrams datagrams;
  private final Streams streams;
  private final SeedResolver resolver;
  private final Protection protection;

  private final BiConsumer<Seed, List<InetSocketAddress>> resolved;
  private final Consumer<InetSocketAddress> joiners;
  private final List<MembershipEvent> events = new ArrayList<>();

  /**
   * Creates the output from the parts that do the work.
   *
   * @param resolved receives the result of a look-up, on any thread
   * @param joiners receives the address of a process that asks to join, during a call of the state
   *     machine
   */
  NettyOutput(
      Datagrams datagrams,
      Streams streams,
      SeedResolver resolver,
      Protection protection,
      BiConsumer<Seed, List<InetSocketAddress>> resolved,
      Consumer<InetSocketAddress> joiners) {

    this.datagrams = datagrams;
    this.streams = streams;
    this.resolver = resolver;
    this.protection = protection;
    this.resolved = resolved;
    this.joiners = joiners;
  }

  /** Returns the events since the last call. */
  List<MembershipEvent> takeEvents() {
    if (events.isEmpty()) {
      return List.of();
    }
    List<MembershipEvent> taken = List.copyOf(events);
    events.clear();
    return taken;
  }

  @Override
  public void send(InetSocketAddress to, ByteBuffer packet) {
    datagrams.send(to, packet);
  }

  @Override
  public void connect(long stream, InetSocketAddress to) {
    streams.connect(stream, to);
  }

  @Override
  public void write(long stream, ByteBuffer frame) {
    streams.write(stream, frame);
  }

  @Override
  public void keep(long stream) {
    streams.keep(stream);
  }

  @Override
  public void close(long stream) {
    streams.close(stream);
  }

  @Override
  public void resolve(Seed seed) {
    resolver.resolve(seed, found -> resolved.accept(seed, found));
  }

  @Override
  public @Nullable InetSocketAddress otherEnd(long stream) {
    return streams.otherEnd(stream);
  }

  @Override
  public boolean isOnThisMachine(InetAddress address) {
    try {
      return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException e) {
      return false; // then it counts as an address of another machine
    }
  }

  @Override
  public void askedToJoin(long stream) {
    InetSocketAddress joiner = streams.otherEnd(stream);
    if (joiner != null) {
      joiners.accept(joiner);
    }
  }

  @Override
  public void merged(Merge merge) {
    log.info(
        "This gossip node merges with the cluster of {}, because {}",
        AddressText.of(merge.with()),
        switch (merge.reason()) {
          case OWN_SEED -> "that is the address of one of its seeds";
          case COMMON_MEMBER -> "both know the same member";
          case COMMON_SEED -> "both have a seed at the same address";
        });
  }

  @Override
  public boolean allows(InetAddress address) {
    return protection.allows(address);
  }

  @Override
  public boolean accepts(Member member) {
    return protection.accepts(member);
  }

  @Override
  public boolean permits(long stream, NodeId name) {
    return streams.permits(stream, name);
  }

  @Override
  public void refused(@Nullable InetSocketAddress source, Misconduct misconduct, String detail) {
    Refusals.Reason reason =
        switch (misconduct) {
          case FORGED -> Refusals.Reason.UNSIGNED;
          case UNCHECKED -> Refusals.Reason.UNCHECKED;
          case ACCUSER -> Refusals.Reason.ACCUSER;
        };
    protection.refusals().add(source == null ? null : source.getAddress(), reason, detail);
  }

  @Override
  public void publish(MembershipEvent event) {
    events.add(event);
  }
}
