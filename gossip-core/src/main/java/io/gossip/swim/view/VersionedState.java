package io.gossip.swim.view;

import io.gossip.wire.Update;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The key-value state of one member at one moment: of this node itself, or of another member as far
 * as it is known here. Immutable, so that views can share it.
 *
 * <p>Only the owner writes ({@link StateWriter}), and each change gets the owner's next version. So
 * a member that holds version v holds all changes up to v, and lacks all changes above it (van
 * Renesse et al., "Efficient Reconciliation and Flow Control for Anti-Entropy Protocols", 2008). A
 * deletion is an entry too, until it is purged. A member that may have missed a purged deletion
 * gets the whole state again.
 *
 * @param copy the known state
 * @param resets the resets under way; the one that has grown last is at the end
 */
public record VersionedState(StateCopy copy, List<Reset> resets) {

  /** The number of resets of one member's state that are kept, each from another source. */
  public static final int MOST_RESETS = 4;

  /**
   * A copy that is received in parts, and replaces the known one when it is complete.
   *
   * @param from the source that sends it; {@code null} where the source does not matter, because
   *     nothing can be checked
   * @param target the version at which the copy is complete
   */
  record Reset(PacketOrigin.@Nullable Key from, StateCopy copy, long target) {}

  /** The result of applying a delta. */
  public enum Applied {
    /**
     * Nothing has changed: the delta is already known, older than the copy that is built up, or
     * invalid.
     */
    OLD,
    /** The visible state has changed. */
    CHANGED,
    /** The version has risen; the visible state is the same. */
    ADVANCED,
    /** An earlier change is missing; nothing has changed. */
    GAP,
    /** The delta is part of a reset that is not complete; nothing visible has changed. */
    PARTIAL
  }

  /** The result of applying a delta, and the state after it. */
  public record Outcome(Applied applied, VersionedState state) {}

  /** The state of a member about which nothing is known. */
  public static final VersionedState NONE = new VersionedState(StateCopy.EMPTY);

  /** Creates a state without resets. */
  public VersionedState(StateCopy copy) {
    this(copy, List.of());
  }

  /** Returns the version of the newest entry; 0 for none. */
  public long version() {
    return copy.version();
  }

  /** Returns the values, ordered by key; unmodifiable, and the same object until they change. */
  public Map<String, String> view() {
    return copy.valuesByKey();
  }

  /**
   * Returns what to send to a peer that holds a version: the next entries above it that fit, or the
   * first part of a reset if the peer may have missed purged deletions. {@code null} if nothing is
   * above the version, or not even one entry fits.
   */
  public Update.@Nullable State above(long handle, long held, int maxBytes) {
    long start = Math.max(0, held); // -1: the peer does not know the member
    return start < copy.purged()
        ? copy.run(handle, 0, version(), maxBytes)
        : copy.run(handle, start, 0, maxBytes);
  }

  /**
   * Returns the successive updates that bring a peer from a version to the newest. A signed state
   * is checked as a whole, so it is sent in one update or as a reset. If a single entry exceeds
   * {@code maxBytesEach}, its update has the size of a rumor, which is enough for every entry.
   */
  public List<Update.State> all(long handle, long held, int maxBytesEach) {
    List<Update.State> runs = new ArrayList<>();
    long start = Math.max(0, held); // -1: the peer does not know the member
    Update.State run =
        start < copy.purged()
            ? run(handle, 0, version(), maxBytesEach)
            : run(handle, start, 0, maxBytesEach);
    if (copy.signature() != null && run != null && run.target() == 0 && run.to() < version()) {
      run = run(handle, 0, version(), maxBytesEach);
    }
    while (run != null) {
      runs.add(run);
      run = run(handle, run.to(), run.target(), maxBytesEach);
    }
    return runs;
  }

  private Update.@Nullable State run(long handle, long from, long target, int maxBytes) {
    Update.State run = copy.run(handle, from, target, maxBytes);
    return run != null || maxBytes >= Peer.STATE_RUMOR_BYTES
        ? run
        : copy.run(handle, from, target, Peer.STATE_RUMOR_BYTES);
  }

  /**
   * Returns an update with the newest entries, as many as fit, so that a peer that has missed a few
   * can still apply them; {@code null} if there are none or not even one fits.
   */
  public Update.@Nullable State latest(long handle, int maxBytes) {
    return copy.newest(handle, maxBytes);
  }

  /**
   * Applies a delta that another member sent. Never throws, whatever the delta contains.
   *
   * @param from the source, where a state can be checked only once it is complete: then no source
   *     can spoil what another one sends; {@code null} elsewhere
   */
  public Outcome applyDelta(Update.State delta, PacketOrigin.@Nullable Key from) {
    boolean isKnown = delta.to() <= version();
    if (!StateLimits.isPossible(delta) || (isKnown && delta.target() <= version())) {
      return unchanged(Applied.OLD);
    }
    // A signed state is checked as a whole, so it is built up beside the visible copy.
    boolean inParts = delta.target() > 0 && copy.signature() != null;
    boolean missedNothing = version() >= delta.purged() && version() > 0 && !inParts;
    boolean fromScratch = version() == 0 && delta.target() == 0;
    if (missedNothing || fromScratch) {
      return isKnown ? unchanged(Applied.OLD) : extend(delta);
    }
    return delta.target() == 0 ? unchanged(Applied.GAP) : rebuild(delta, from);
  }

  private Outcome extend(Update.State delta) {
    if (delta.from() > version()) {
      return unchanged(Applied.GAP);
    }
    StateCopy extended = extended(copy, delta);
    return StateLimits.fitReplica(extended.entries()) ? show(extended) : unchanged(Applied.OLD);
  }

  /** Returns the same state without the reset from this source. */
  public VersionedState without(PacketOrigin.@Nullable Key from) {
    List<Reset> others = new ArrayList<>(resets);
    others.removeIf(reset -> Objects.equals(reset.from, from));
    return new VersionedState(copy, List.copyOf(others));
  }

  /**
   * Adds a delta to a reset. Resets with the same target contain the same state, whatever their
   * source. But if the state has to be checked, each reset comes from one source, and starts again
   * if that source sends something else.
   */
  private Outcome rebuild(Update.State delta, PacketOrigin.@Nullable Key from) {
    Reset underWay = resetOf(from);
    StateCopy base = underWay != null && goesOn(underWay, delta) ? underWay.copy : StateCopy.EMPTY;
    if (delta.from() > base.version()) {
      return unchanged(Applied.GAP);
    }
    boolean completes = delta.to() == delta.target();
    boolean outdated =
        from == null && underWay != null && delta.target() < underWay.target && !completes;
    if (delta.to() <= base.version() || outdated) {
      return unchanged(Applied.OLD);
    }
    StateCopy extended = extended(base, delta);
    if (!StateLimits.fitReplica(extended.entries())) {
      return unchanged(Applied.OLD);
    }
    return completes
        ? show(extended)
        : new Outcome(Applied.PARTIAL, applyDelta(new Reset(from, extended, delta.target())));
  }

  private static boolean goesOn(Reset underWay, Update.State delta) {
    return delta.target() == underWay.target
        && (underWay.from == null || delta.from() > 0 || agree(underWay.copy, delta));
  }

  private @Nullable Reset resetOf(PacketOrigin.@Nullable Key from) {
    for (Reset reset : resets) {
      if (Objects.equals(reset.from, from)) {
        return reset;
      }
    }
    return null;
  }

  /** Returns whether the copy and the delta begin with the same entries, as far as both go. */
  private static boolean agree(StateCopy copy, Update.State delta) {
    int both = Math.min(copy.entries().size(), delta.entries().size());
    return copy.entries().subList(0, both).equals(delta.entries().subList(0, both));
  }

  private VersionedState applyDelta(Reset grown) {
    List<Reset> all = new ArrayList<>(without(grown.from).resets);
    if (all.size() == MOST_RESETS) {
      all.remove(0);
    }
    all.add(grown);
    return new VersionedState(copy, List.copyOf(all));
  }

  private static StateCopy extended(StateCopy base, Update.State delta) {
    List<Update.Entry> newer = new ArrayList<>(delta.entries().size());
    for (Update.Entry entry : delta.entries()) {
      if (entry.version() > base.version()) {
        newer.add(entry);
      }
    }
    return base.with(newer).purgedTo(delta.purged()).signed(delta.signature());
  }

  /** Makes a copy the visible one. Resets to a newer version go on. */
  @SuppressWarnings("ReferenceEquality") // reusingValuesOf keeps the map if nothing has changed
  private Outcome show(StateCopy newer) {
    assert newer.entries().isEmpty() || newer.version() > newer.purged() : newer;
    StateCopy shown = newer.reusingValuesOf(copy);
    Applied applied = shown.valuesByKey() == view() ? Applied.ADVANCED : Applied.CHANGED;
    List<Reset> newerStill = new ArrayList<>(resets);
    newerStill.removeIf(reset -> reset.target <= newer.version());
    return new Outcome(applied, new VersionedState(shown, List.copyOf(newerStill)));
  }

  private Outcome unchanged(Applied applied) {
    return new Outcome(applied, this);
  }
}
