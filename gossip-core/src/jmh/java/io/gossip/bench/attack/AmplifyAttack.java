package io.gossip.bench.attack;

import io.gossip.wire.Header;
import io.gossip.wire.JoinMessage.Join;
import io.gossip.wire.JoinMessage.PageRequest;
import io.gossip.wire.Message;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.ProbeMessage.PingReq;
import io.gossip.wire.ProbeMessage.Watch;
import io.gossip.wire.RepairMessage.BucketHashes;
import io.gossip.wire.RepairMessage.Digest;
import io.gossip.wire.RepairMessage.DigestEntry;
import io.gossip.wire.RepairMessage.Fetch;
import io.gossip.wire.RepairMessage.Offer;
import io.gossip.wire.Update;
import io.gossip.wire.ViewFilter;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures the bytes sent for each byte received, for small packets with each question of the
 * protocol. They come from an address that has proven nothing, and name an unknown sender or a
 * member.
 */
final class AmplifyAttack implements Attack {

  private static final int TIMES = 50;
  private static final int EVERY_MILLIS = 20;
  private static final int LAST_MILLIS = 500;
  private static final int ASKING_MILLIS = TIMES * EVERY_MILLIS + LAST_MILLIS;

  @Override
  public String name() {
    return "amplify";
  }

  @Override
  public List<Row> run(Settings settings) throws IOException {
    return List.of(run(Mode.PLAIN, settings), run(Mode.SEALED, settings));
  }

  private static Row run(Mode mode, Settings settings) throws IOException {
    Row row = new Row("amplification by " + (mode.seals() ? "sealed" : "plain") + " nodes");
    try (AttackedCluster attacked = new AttackedCluster(mode, settings.members());
        BeforeAndAfter watch = new BeforeAndAfter(attacked)) {
      String[] known = attacked.peers().ask("members").split(" ", -1);
      List<Long> handles = new ArrayList<>();
      for (String each : known) {
        handles.add(Long.parseLong(each.substring(0, each.indexOf('='))));
      }
      double worst = 0;
      double worstOfAll = 0;
      String worstQuestion = "none";
      long sent = 0;
      long idle = watch.bytesSent();
      AttackedCluster.pause(ASKING_MILLIS);
      long restBytes = watch.bytesSent() - idle; // as much is sent without questions
      for (Map.Entry<String, byte[]> question : questions(handles).entrySet()) {
        double bytes = TIMES * (double) question.getValue().length;
        long before = watch.bytesSent();
        double back = ask(attacked, question.getValue()) / bytes;
        double all = Math.max(0, watch.bytesSent() - before - restBytes) / bytes;
        sent += TIMES;
        System.out.printf(
            "  %s, %d bytes: %.2f bytes back per byte, %.2f to anybody%n",
            question.getKey(), question.getValue().length, back, all);
        worstOfAll = Math.max(worstOfAll, all);
        if (back > worst) {
          worst = back;
          worstQuestion = question.getKey();
        }
      }
      watch.noteEnd();
      row.value("sent", sent, "")
          .atMost("out per byte in", worst, "", mode.seals() ? 0 : 1)
          .say("worst", worstQuestion)
          .value("to anybody", worstOfAll, "");
      watch.addCommonValues(row);
    }
    return row;
  }

  /** Sends a question many times, and returns the bytes that came back. */
  private static long ask(AttackedCluster attacked, byte[] question) throws IOException {
    try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      long back = 0;
      DatagramPacket packet = new DatagramPacket(question, question.length, attacked.target());
      for (int i = 0; i < TIMES; i++) {
        socket.send(packet);
        socket.setSoTimeout(EVERY_MILLIS);
        back += received(socket);
      }
      socket.setSoTimeout(LAST_MILLIS);
      back += received(socket);
      return back;
    }
  }

  private static long received(DatagramSocket socket) throws IOException {
    DatagramPacket packet = new DatagramPacket(new byte[2_000], 2_000);
    long bytes = 0;
    try {
      while (true) {
        socket.receive(packet);
        bytes += packet.getLength();
      }
    } catch (SocketTimeoutException e) {
      return bytes;
    }
  }

  private static Map<String, byte[]> questions(List<Long> handles) {
    long member = handles.get(handles.size() - 1);
    long other = handles.get(handles.size() - 2);
    List<DigestEntry> entries = handles.stream().map(h -> new DigestEntry(h, 0, 0)).toList();
    Map<String, List<Message>> messages = new LinkedHashMap<>();
    messages.put("nothing", List.of());
    messages.put("Ping", List.of(new Ping(1, 0)));
    messages.put("Ping for another", List.of(new Ping(1, other)));
    messages.put("PingReq", List.of(new PingReq(1, other)));
    messages.put("Watch", List.of(new Watch(1, 0xabc)));
    messages.put("Digest of nobody", List.of(new Digest(0, -1, List.of())));
    messages.put("BucketHashes", List.of(new BucketHashes(1, 0, List.of(1L, 2L))));
    messages.put("Fetch of all", List.of(new Fetch(entries)));
    messages.put("Fetch of one", List.of(new Fetch(entries.subList(0, 1))));
    messages.put("ViewFilter", List.of(new ViewFilter(1, 0, -1, List.of(0L))));
    messages.put("Offer", List.of(new Offer(List.of(new DigestEntry(member, 0, 0)))));
    messages.put("Join", List.of(new Join(1, false, Join.SEED)));
    messages.put("PageRequest", List.of(new PageRequest(0)));
    messages.put("Dead of nobody known", List.of(new Update.Dead(0xdead, 0, List.of())));
    Map<String, byte[]> questions = new LinkedHashMap<>();
    messages.forEach((name, list) -> {
      questions.put(name, Packets.plain(Secrets.CLUSTER, 1, Header.PULL, list));
      questions.put(
          name + " in a member's name", Packets.plain(Secrets.CLUSTER, member, Header.PULL, list));
    });
    return questions;
  }
}
