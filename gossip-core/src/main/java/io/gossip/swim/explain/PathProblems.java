package io.gossip.swim.explain;

import io.gossip.membership.AddressText;
import io.gossip.membership.Problem;
import io.gossip.membership.Problem.Kind;
import io.gossip.swim.Phrases;
import io.gossip.swim.detect.TcpChecks;
import io.gossip.swim.detect.UdpChecks;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.AddressFamilies;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Limits;
import io.gossip.wire.PacketWriter;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;

/** Describes the problems on the way to members that are alive. */
final class PathProblems {
  private final Kernel kernel;
  private final UdpChecks udp;
  private final TcpChecks tcp;
  private final int smallestPacketSize;

  PathProblems(Kernel kernel, UdpChecks udp, TcpChecks tcp) {
    this.kernel = kernel;
    this.udp = udp;
    this.tcp = tcp;
    this.smallestPacketSize =
        Limits.MIN_DATAGRAM_BYTES
            + kernel.config.datagramOverhead()
            + (kernel.signatures.areChecked() ? PacketWriter.SIGNATURE_OVERHEAD : 0);
  }

  /** Returns whether a member has answered since then, though perhaps not over UDP. */
  boolean hasAnswerSince(long time) {
    return udp.lastIndirectAnswer() > time;
  }

  /**
   * Adds the present problems.
   *
   * @param hearsMembers whether any datagram of a member has arrived lately
   */
  void addTo(List<Problem> problems, boolean hearsMembers) {
    if (udp.isBlockedForAll()) {
      problems.add(udpOfThisNode(hearsMembers));
    } else {
      udp.blocked().forEach(path -> problems.add(udp(path)));
    }
    tcp.blocked().forEach(member -> problems.add(tcp(member)));
    List<Peer> narrow =
        kernel.packetSizes.narrowCount() == 0
            ? List.of()
            : kernel.list.all().stream().filter(kernel.packetSizes::isNarrow).toList();
    if (!narrow.isEmpty()) {
      problems.add(largeDatagrams(narrow));
    }
    InetAddress sidecar = kernel.proxy.address();
    if (sidecar != null) {
      problems.add(mesh(sidecar));
    }
  }

  private Problem udpOfThisNode(boolean hearsMembers) {
    return new Problem(
        Kind.UDP_BLOCKED,
        kernel.list.self().member.id(),
        (hearsMembers
                ? "The UDP datagrams of this node reach no member"
                : "No UDP datagram arrives at this node")
            + ", though members answer it over TCP",
        "Allow UDP to and from " + AddressText.of(kernel.list.self().address()));
  }

  private Problem udp(UdpChecks.Blocked path) {
    Peer member = path.member();
    InetSocketAddress own = kernel.list.self().address();
    return new Problem(
        Kind.UDP_BLOCKED,
        member.member.id(),
        path.isHeard()
            ? "UDP datagrams of this node do not reach "
                + Names.of(member)
                + ", though its datagrams arrive here"
            : "No UDP datagram comes back from " + Names.of(member) + ", though it is alive",
        AddressFamilies.differ(own, member.address())
            ? "It announces an "
                + AddressFamilies.of(member.address())
                + " address, and this node an "
                + AddressFamilies.of(own)
                + " address. Set gossip.advertise.family at all members to a family that each host"
                + " has"
            : "Allow UDP between "
                + AddressText.of(own)
                + " and "
                + AddressText.of(member.address())
                + " in both directions");
  }

  private Problem tcp(Peer member) {
    return new Problem(
        Kind.TCP_BLOCKED,
        member.member.id(),
        "No TCP connection to "
            + Names.of(member)
            + ", though UDP answers; if it is killed, this node notices that after seconds instead"
            + " of at once",
        "Allow TCP from "
            + kernel.list.self().address().getAddress().getHostAddress()
            + " to "
            + AddressText.of(member.address()));
  }

  private Problem largeDatagrams(List<Peer> members) {
    int headers = kernel.list.self().address().getAddress() instanceof Inet6Address ? 48 : 28;
    return new Problem(
        Kind.LARGE_DATAGRAMS_LOST,
        (members.size() == 1 ? members.get(0) : kernel.list.self()).member.id(),
        "Small datagrams reach "
            + Names.of(members)
            + ", but none of "
            + kernel.config.maxPacketSize()
            + " bytes; values of more than about 300 bytes may not arrive there. The limit can be"
            + " at either end, and this node tests few members",
        "Set the MTU of the network interfaces at both ends to that of the path. If the path"
            + " carries "
            + (smallestPacketSize + headers)
            + " bytes or more, you can instead set gossip.transport.max-packet-size to its MTU"
            + " minus "
            + headers);
  }

  private Problem mesh(InetAddress sidecar) {
    return new Problem(
        Kind.SERVICE_MESH,
        kernel.list.self().member.id(),
        "The TCP connections of other members come from "
            + sidecar.getHostAddress()
            + ": the sidecar of a service mesh forwards them, so a killed process is noticed after"
            + " seconds instead of at once",
        Phrases.EXCLUDE_FROM_MESH);
  }
}
