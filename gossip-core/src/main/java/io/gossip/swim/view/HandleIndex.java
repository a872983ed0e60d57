package io.gossip.swim.view;

import java.util.Arrays;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * The members in the unsigned order of their handles. It takes four bytes for each member, and a
 * search allocates nothing. Handles are spread evenly, so the position of a member is estimated
 * from its handle and found close by.
 */
final class HandleIndex extends InterpolationSearch {

  private Peer[] peers = new Peer[8];
  private int size;

  @Override
  int size() {
    return size;
  }

  @Nullable Peer find(long handle) {
    int place = place(handle);
    return place < size && peers[place].handle == handle ? peers[place] : null;
  }

  /** Adds a member. No member with its handle may be in the index. */
  void add(Peer peer) {
    int place = place(peer.handle);
    if (size == peers.length) {
      peers = Arrays.copyOf(peers, size + size / 4 + 1);
    }
    System.arraycopy(peers, place, peers, place + 1, size - place);
    peers[place] = peer;
    size++;
  }

  /** Removes a member, which must be in the index. */
  @SuppressWarnings("NullAway") // there is no member after the last one
  void remove(Peer peer) {
    int place = place(peer.handle);
    size--;
    System.arraycopy(peers, place + 1, peers, place, size - place);
    peers[size] = null;
  }

  /** Returns the members with handles from {@code from} to {@code to}, both included, in order. */
  Iterable<Peer> range(long from, long to) {
    return () -> new Range(place(from), to);
  }

  /** Returns how many members have a lower handle. */
  private int place(long handle) {
    return place(handle, (int) Math.multiplyHigh(handle >>> 1, (long) size << 1));
  }

  @Override
  boolean isLower(int place, long handle) {
    return Long.compareUnsigned(peers[place].handle, handle) < 0;
  }

  private final class Range implements Iterator<Peer> {
    private int next;
    private final long to;

    Range(int next, long to) {
      this.next = next;
      this.to = to;
    }

    @Override
    public boolean hasNext() {
      return next < size && Long.compareUnsigned(peers[next].handle, to) <= 0;
    }

    @Override
    public Peer next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      return peers[next++];
    }
  }
}
