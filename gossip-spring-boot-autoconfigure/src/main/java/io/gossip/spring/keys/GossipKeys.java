package io.gossip.spring.keys;

import io.gossip.GossipNode;
import io.gossip.crypto.Key;
import io.gossip.crypto.Keyring;
import io.gossip.membership.Member;
import io.gossip.spring.support.tasks.Background;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * The gossip keys of this application's node, which can be changed while it runs. Thread-safe.
 *
 * <p>A change takes some time: the node encrypts with a new key when all members hold it, and
 * removes an old key when no member has encrypted with it for a while. Each member has to be given
 * the new keys, because keys are never sent to other members. The order in which the members get
 * them does not matter.
 */
public final class GossipKeys implements SmartLifecycle {

  /**
   * The state of the keys.
   *
   * @param keys ids of the keys that the node holds, the primary key first
   * @param wanted ids of the keys that the node should hold; the same if no change is in progress
   * @param settled whether no change is in progress
   * @param waitingFor ids of members that a change waits for, at most 10
   * @param reason what a change waits for, as text; empty if it does not wait
   */
  public record State(
      List<String> keys,
      List<String> wanted,
      boolean settled,
      List<String> waitingFor,
      String reason) {}

  private static final Logger log = LoggerFactory.getLogger(GossipKeys.class);

  /** Starts before the node, so that the node's first announcement contains the ids of its keys. */
  private static final int PHASE = Integer.MIN_VALUE;

  private final GossipNode node;
  private final KeyRotation rotation;
  private final Duration interval;
  private KeyRotation.Stage stage;
  private final Background background = new Background("gossip-keys");

  /**
   * Creates the keys of a node that was built with encryption.
   *
   * @param retireAfter how long a key that is no longer wanted is kept after its last use
   * @param interval time between two checks of the other members during a change
   */
  public GossipKeys(GossipNode node, Duration retireAfter, Duration interval) {
    this.node = node;
    Keyring ring = ring();
    this.rotation =
        new KeyRotation(ring, retireAfter, new Stragglers(node.protection()::secondaryUses));
    this.interval = interval;
    this.stage = new KeyRotation.Stage(ring, true, List.of(), "");
    node.put(MemberKeys.STATE_KEY, MemberKeys.text(ring));
  }

  /** Returns the state of the keys. */
  public synchronized State state() {
    return new State(
        ids(stage.ring().keys()),
        ids(rotation.wanted()),
        stage.done(),
        stage.waitingFor(),
        stage.reason());
  }

  /**
   * Changes the keys to these. The first one becomes the primary key; other keys are removed in the
   * end.
   *
   * @throws IllegalArgumentException if there are none or more than four, if two of them have the
   *     same id, or if one can be guessed and the node is not on loopback
   */
  public synchronized void change(List<Key> keys) {
    Keyring wanted = Keyring.of(keys);
    node.checkKeys(wanted);
    if (!wanted.keys().equals(rotation.wanted())) {
      log.info("Changing the gossip keys to {}", ids(wanted.keys()));
      rotation.setWantedKeys(wanted);
    }
    advance();
  }

  /**
   * Adds a key. The node accepts it, but does not encrypt with it.
   *
   * @throws IllegalArgumentException if there are four keys already
   */
  public synchronized void add(Key key) {
    change(Keyring.of(rotation.wanted()).with(key).keys());
  }

  /**
   * Makes a key the primary key as soon as all members hold it.
   *
   * @param id the id of the key, as in {@link Key#idText()}
   * @throws IllegalArgumentException if it is not one of the wanted keys
   */
  public synchronized void promote(String id) {
    change(Keyring.of(rotation.wanted()).promote(parse(id)).keys());
  }

  /**
   * Removes a key as soon as no other member uses it any more.
   *
   * @param id the id of the key, as in {@link Key#idText()}
   * @throws IllegalArgumentException if it is the primary key, or not one of the wanted keys
   */
  public synchronized void remove(String id) {
    Keyring ring = Keyring.of(rotation.wanted());
    if (ring.find(parse(id)) == null) {
      if (ring().find(parse(id)) != null) {
        throw new IllegalArgumentException(
            "the key " + id + " is being removed already, but " + whyWaiting(stage));
      }
      throw new IllegalArgumentException("there is no key " + id + " in " + ring);
    }
    change(ring.remove(parse(id)).keys());
  }

  private static int parse(String id) {
    try {
      return Integer.parseUnsignedInt(id, 16);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("a key's id is 8 hexadecimal digits", e);
    }
  }

  private synchronized void advance() {
    KeyRotation.Stage next = rotation.advance(ring(), others(), System.nanoTime());
    Keyring before = ring();
    if (!next.ring().keys().equals(before.keys())) {
      node.keyring(next.ring());
      node.put(MemberKeys.STATE_KEY, MemberKeys.text(next.ring()));
      log.info(
          "This node now holds the gossip keys {}; before, it held {}",
          ids(next.ring().keys()),
          ids(before.keys()));
    }
    if (!next.reason().equals(stage.reason()) && !next.done()) {
      log.info(
          "The change of the gossip keys waits, and continues by itself: {}", whyWaiting(next));
    }
    stage = next;
    if (!stage.done() || stage.ring().keys().size() > 1) { // a straggler may still come
      background.once(this::continueChange, interval);
    }
  }

  private static String whyWaiting(KeyRotation.Stage stage) {
    return stage.reason()
        + (stage.waitingFor().isEmpty() ? "" : "; it waits for " + stage.waitingFor());
  }

  private void continueChange() {
    try {
      advance();
    } catch (RuntimeException e) {
      log.warn(
          "The change of the gossip keys failed, and the node keeps its current keys."
              + " Change gossip.encryption.keys again",
          e);
    }
  }

  private List<Member> others() {
    List<Member> others = new ArrayList<>(node.members().members());
    others.removeIf(member -> member.id().equals(node.id()));
    return others;
  }

  private Keyring ring() {
    return Objects.requireNonNull(node.protection().keyring(), "the node has no keys");
  }

  private static List<String> ids(List<Key> keys) {
    return keys.stream().map(Key::idText).toList();
  }

  @Override
  public synchronized void start() {
    if (background.start()) {
      advance();
    }
  }

  @Override
  public void stop() {
    background.stop();
  }

  @Override
  public boolean isRunning() {
    return background.isRunning();
  }

  @Override
  public int getPhase() {
    return PHASE;
  }
}
