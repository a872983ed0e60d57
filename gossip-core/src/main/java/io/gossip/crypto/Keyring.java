package io.gossip.crypto;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The key ring of a member: the primary key, with which it encrypts, and up to three other keys
 * that it accepts as well. The keys stay in the order in which they were given, and each has a
 * different id. Immutable.
 *
 * <p>To change the key of a cluster, take three steps, and finish each on all members before the
 * next: add the new key, promote it, remove the old key.
 */
public final class Keyring {

  /** The largest number of keys in a ring. */
  public static final int MAX_KEYS = 4;

  private final List<Key> keys;

  private Keyring(List<Key> keys) {
    if (keys.size() > MAX_KEYS) {
      throw new IllegalArgumentException(
          "a ring holds at most "
              + MAX_KEYS
              + " keys, but these were "
              + keys.size()
              + ": remove one that is not used any more");
    }
    for (int i = 0; i < keys.size(); i++) {
      if (indexOf(keys.subList(0, i), keys.get(i).id()) >= 0) {
        throw new IllegalArgumentException(
            "the ids of a ring's keys must differ, but two were " + keys.get(i).idText());
      }
    }
    this.keys = List.copyOf(keys);
  }

  /**
   * Creates a ring of these keys.
   *
   * @param primary the key to encrypt with
   * @param others the keys that are accepted as well
   * @throws IllegalArgumentException if there are more than {@link #MAX_KEYS} keys, or two have the
   *     same id
   */
  public static Keyring of(Key primary, Key... others) {
    List<Key> keys = new ArrayList<>();
    keys.add(primary);
    keys.addAll(List.of(others));
    return new Keyring(keys);
  }

  /**
   * Creates a ring of these keys. The first one is the primary.
   *
   * @throws IllegalArgumentException if there are no keys or more than {@link #MAX_KEYS}, or two
   *     have the same id
   */
  public static Keyring of(List<Key> keys) {
    if (keys.isEmpty()) {
      throw new IllegalArgumentException("a ring must have a key, the primary");
    }
    return new Keyring(keys);
  }

  /** Returns a key of this ring that can be guessed; {@code null} if there is none. */
  public @Nullable Key weakKey() {
    return keys.stream().filter(Key::isWeak).findFirst().orElse(null);
  }

  /**
   * Returns a ring with this key added at the end, or this ring if it already has the key.
   *
   * @throws IllegalArgumentException if the ring is full, or has another key with that id
   */
  public Keyring with(Key key) {
    if (keys.contains(key)) {
      return this;
    }
    List<Key> more = new ArrayList<>(keys);
    more.add(key);
    return new Keyring(more);
  }

  /**
   * Returns a ring with that key as its primary. The other keys stay in their order.
   *
   * @throws IllegalArgumentException if the ring has no key with that id
   */
  public Keyring promote(int id) {
    int index = indexOf(keys, id);
    if (index < 0) {
      throw new IllegalArgumentException(
          "only a key of the ring can be promoted, but "
              + Key.idText(id)
              + " is not in "
              + this
              + ": add it first, on every member");
    }
    if (index == 0) {
      return this;
    }
    List<Key> changed = new ArrayList<>(keys);
    changed.add(0, changed.remove(index));
    return new Keyring(changed);
  }

  /**
   * Returns a ring without that key, or this ring if it does not have the key.
   *
   * @throws IllegalArgumentException if that key is the primary
   */
  public Keyring remove(int id) {
    int index = indexOf(keys, id);
    if (index == 0) {
      throw new IllegalArgumentException(
          "the primary cannot be removed, but "
              + Key.idText(id)
              + " is it: promote another key first, on every member");
    }
    if (index < 0) {
      return this;
    }
    List<Key> fewer = new ArrayList<>(keys);
    fewer.remove(index);
    return new Keyring(fewer);
  }

  /** Returns the key to encrypt with. */
  public Key primary() {
    return keys.get(0);
  }

  /** Returns all keys, the primary first. */
  public List<Key> keys() {
    return keys;
  }

  /** Returns the ids of all keys, the primary's first. */
  public List<Integer> ids() {
    return keys.stream().map(Key::id).toList();
  }

  /** Returns the key with that id, or {@code null} if the ring has none. */
  public @Nullable Key find(int id) {
    int index = indexOf(keys, id);
    return index < 0 ? null : keys.get(index);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Keyring ring && keys.equals(ring.keys);
  }

  @Override
  public int hashCode() {
    return keys.hashCode();
  }

  /** Shows only the ids of the keys. */
  @Override
  public String toString() {
    return "ring " + keys.stream().map(Key::idText).toList();
  }

  private static int indexOf(List<Key> keys, int id) {
    for (int i = 0; i < keys.size(); i++) {
      if (keys.get(i).id() == id) {
        return i;
      }
    }
    return -1;
  }
}
