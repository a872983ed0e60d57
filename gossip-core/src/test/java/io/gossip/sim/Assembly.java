package io.gossip.sim;

import io.gossip.membership.Member;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.ProtocolRange;
import io.gossip.swim.Output;
import io.gossip.swim.Seed;
import io.gossip.wire.Header;
import io.gossip.wire.JoinMessage.Join;
import io.gossip.wire.JoinMessage.JoinAccepted;
import io.gossip.wire.JoinMessage.Page;
import io.gossip.wire.JoinMessage.PageRequest;
import io.gossip.wire.Limits;
import io.gossip.wire.MalformedPacketException;
import io.gossip.wire.Message;
import io.gossip.wire.PacketReader;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.Update;
import io.gossip.wire.ViewHash;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Starts many processes that are already members of one cluster. Each process asks a seed over a
 * stream, as usual. The answer has the frames of a seed that knows all members; but these frames
 * are written only once for each seed, and no time passes.
 */
final class Assembly {
  private static final int PAGE_BYTES = 32 * 1024;

  private final SimWorld world;
  private final PacketReader reader;
  private final PacketWriter writer = new PacketWriter(Limits.FRAME_BYTES);
  private final long cluster;
  private final List<Joiner> joiners = new ArrayList<>();
  private final Map<InetSocketAddress, PagedView> books = new HashMap<>(); // never iterated
  private long hash;

  /** The view as one seed sends it, page by page. */
  private record PagedView(Header header, List<ByteBuffer> pages, List<Long> ends) {
    ByteBuffer after(long handle) {
      return pages.get(ends.indexOf(handle) + 1);
    }
  }

  Assembly(SimWorld world, String clusterName) {
    this.world = world;
    cluster = Header.clusterHash(clusterName);
    reader = new PacketReader(cluster, new ProtocolRange(1, 255));
  }

  /** Starts a process. It looks up its seeds, connects to one of them and asks to join. */
  void begin(SimNode node) {
    Joiner joiner = new Joiner(node);
    joiners.add(joiner);
    node.output().receive(joiner);
    node.begin();
    joiner.ask();
  }

  /**
   * Starts this many processes that know each other already. The world must be empty.
   *
   * @param run lets time pass until the given moment
   */
  static void of(SimWorld world, NodeDefaults defaults, int count, LongConsumer run) {
    if (world.slots().count() > 0) {
      throw new IllegalStateException(
          "the world already has processes, which would not know the new ones");
    }
    Assembly assembly = new Assembly(world, defaults.config.cluster());
    long interval = defaults.config.probeInterval().toNanos();
    for (int i = 0; i < count; i++) {
      SimNode node = world.process(defaults.spec(i));
      world.slots().add(node);
      world.queue().after(interval * i / count, () -> assembly.begin(node));
    }
    boolean kept = world.keepsEvents();
    world.keepEvents(false);
    run.accept(world.now() + interval);
    assembly.complete();
    world.keepEvents(kept);
  }

  /** Completes the join of all processes: each receives the list of all members. */
  void complete() {
    for (Joiner joiner : joiners) {
      hash += joiner.term();
    }
    joiners.sort(Comparator.comparing(Joiner::handle, Long::compareUnsigned));
    for (Joiner joiner : joiners) {
      joiner.read();
    }
  }

  /** A process that is joining. Until it has joined, its streams and look-ups end here. */
  private final class Joiner implements Output {
    private final SimNode node;
    private final List<Seed> lookUps = new ArrayList<>();
    private final List<Message> record = new ArrayList<>();
    private @Nullable InetSocketAddress seed;
    private long stream;
    private long nonce;
    private long handle;
    private int answeredLookUps;
    private @Nullable Message lastRequest;

    Joiner(SimNode node) {
      this.node = node;
    }

    long handle() {
      return handle;
    }

    long term() {
      Member self = node.self();
      return ViewHash.of(handle, self.incarnation(), self.stateVersion());
    }

    /** Resolves one seed after the other, until the process can connect to one. */
    void ask() {
      while (seed == null && answeredLookUps < lookUps.size()) {
        answerLookUp();
      }
      if (seed == null) {
        throw new IllegalArgumentException(node + " needs a seed other than itself");
      }
      node.loop().take(new Input.Connected(stream));
      node.loop().settle();
    }

    private void answerLookUp() {
      Seed next = lookUps.get(answeredLookUps++);
      node.loop().take(new Input.Resolved(next, onlyOneOf(world.lookUp(next))));
    }

    /**
     * Returns at most one address, which is not that of this process: a process that starts here
     * asks only one seed.
     */
    private List<InetSocketAddress> onlyOneOf(List<InetSocketAddress> addresses) {
      return addresses.size() < 2
          ? addresses
          : addresses.stream().filter(each -> !each.equals(node.address())).limit(1).toList();
    }

    /** Accepts the process and answers its requests, page by page. */
    void read() {
      PagedView book = book(seed);
      node.loop().take(new Input.Frame(stream, accepted(book.header)));
      while (lastRequest instanceof PageRequest request) {
        lastRequest = null;
        node.loop().take(new Input.Frame(stream, book.after(request.after())));
      }
      if (stream != 0) {
        throw new IllegalStateException(node + " did not read all pages");
      }
      node.output().receive(null);
      while (answeredLookUps < lookUps.size()) {
        answerLookUp(); // it knows members now, and asks further seeds as usual
      }
      node.loop().settle();
    }

    private ByteBuffer accepted(Header header) {
      writer.begin(header, Limits.FRAME_BYTES);
      require(writer.add(new JoinAccepted(nonce, joiners.size())));
      return copy(writer.finish());
    }

    @Override
    public void resolve(Seed next) {
      lookUps.add(next);
    }

    @Override
    public void connect(long number, InetSocketAddress to) {
      if (seed != null) {
        throw new IllegalStateException(node + " asks a second seed: " + to);
      }
      seed = world.paths().leadsTo(to, node);
      stream = number;
    }

    @Override
    public void write(long number, ByteBuffer frame) {
      for (Message message : messages(frame)) {
        if (message instanceof Join join) {
          nonce = join.nonce();
        } else if (message instanceof Update update) {
          record.add(update);
          handle = update.handle();
        } else {
          lastRequest = message;
        }
      }
    }

    @Override
    public void keep(long stream) {}

    @Override
    public void close(long number) {
      stream = 0;
    }

    @Override
    public void send(InetSocketAddress to, ByteBuffer packet) {
      throw new IllegalStateException("datagrams are not sent through this output");
    }

    @Override
    public void publish(MembershipEvent event) {
      throw new IllegalStateException("events are not published through this output");
    }
  }

  private List<Message> messages(ByteBuffer frame) {
    try {
      return reader.read(frame).messages();
    } catch (MalformedPacketException e) {
      throw new Violation("a frame of a joiner cannot be read", e);
    }
  }

  /** Returns the pages that this seed sends. */
  private PagedView book(@Nullable InetSocketAddress seed) {
    PagedView known = books.get(seed);
    if (known != null) {
      return known;
    }
    for (Joiner joiner : joiners) {
      if (joiner.node.address().equals(seed)) {
        int incarnation = joiner.node.self().incarnation();
        PagedView book = write(new Header(1, 0, cluster, joiner.handle, incarnation, hash));
        books.put(seed, book);
        return book;
      }
    }
    throw new IllegalArgumentException("there is no process at the seed's address " + seed);
  }

  private PagedView write(Header header) {
    PagedView book = new PagedView(header, new ArrayList<>(), new ArrayList<>());
    List<Message> page = new ArrayList<>();
    int bytes = 0;
    for (int i = 0; i < joiners.size(); i++) {
      Joiner joiner = joiners.get(i);
      for (Message message : joiner.record) {
        page.add(message);
        bytes += PacketWriter.sizeOf(message);
      }
      boolean last = i == joiners.size() - 1;
      if (last || bytes >= PAGE_BYTES) {
        book.pages.add(page(header, last ? 0 : joiner.handle, page));
        book.ends.add(joiner.handle);
        page.clear();
        bytes = 0;
      }
    }
    return book;
  }

  private ByteBuffer page(Header header, long end, List<Message> records) {
    writer.begin(header, Limits.FRAME_BYTES);
    require(writer.add(new Page(end)));
    for (Message record : records) {
      require(writer.add(record));
    }
    return copy(writer.finish());
  }

  private static void require(boolean written) {
    if (!written) {
      throw new IllegalStateException("there is no room in the frame");
    }
  }

  private static ByteBuffer copy(ByteBuffer frame) {
    byte[] bytes = new byte[frame.remaining()];
    frame.duplicate().get(bytes);
    return ByteBuffer.wrap(bytes).asReadOnlyBuffer();
  }
}
