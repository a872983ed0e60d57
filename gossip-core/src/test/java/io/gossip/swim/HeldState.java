package io.gossip.swim;

import io.gossip.swim.view.StateWriter;
import io.gossip.swim.view.VersionedState;
import io.gossip.wire.Update;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state of a member: at its owner, which writes it, or at another member, which applies deltas.
 */
public final class HeldState {
  private final @Nullable StateWriter writer;
  private VersionedState state;

  /** An empty replica. */
  public HeldState() {
    writer = null;
    state = VersionedState.NONE;
  }

  private HeldState(StateWriter writer) {
    this.writer = writer;
    state = writer.state();
  }

  public static HeldState own(Map<String, String> initial) {
    return new HeldState(new StateWriter(initial));
  }

  public boolean write(long now, Map<String, ? extends @Nullable String> changes) {
    boolean changed = writer().write(now, changes);
    state = writer().state();
    return changed;
  }

  public void purge(long now, long grace) {
    writer().purge(now, grace);
    state = writer().state();
  }

  VersionedState.Applied apply(Update.State delta) {
    VersionedState.Outcome outcome = state.applyDelta(delta, null);
    state = outcome.state();
    return outcome.applied();
  }

  public long version() {
    return state.version();
  }

  public Map<String, String> view() {
    return state.view();
  }

  public Update.@Nullable State above(long handle, long held, int maxBytes) {
    return state.above(handle, held, maxBytes);
  }

  public List<Update.State> all(long handle, long held, int maxBytesEach) {
    return state.all(handle, held, maxBytesEach);
  }

  public Update.@Nullable State latest(long handle, int maxBytes) {
    return state.latest(handle, maxBytes);
  }

  private StateWriter writer() {
    if (writer == null) {
      throw new IllegalStateException("a replica cannot be written");
    }
    return writer;
  }
}
