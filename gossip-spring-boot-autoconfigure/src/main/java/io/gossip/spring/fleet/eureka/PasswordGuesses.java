package io.gossip.spring.fleet.eureka;

import io.gossip.swim.TokenBucket;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * The wrong passwords that one address has sent. The same one again is no new guess, so clients
 * with an old password do not lock out the others behind their proxy. Not thread-safe.
 */
final class PasswordGuesses {

  static final int PER_SECOND = 5;

  private static final int REMEMBERED = 8;

  /** The length up to which a wrong credential is remembered. */
  private static final int MAX_LENGTH = 256;

  private final SequencedSet<String> wrong = new LinkedHashSet<>();
  private final TokenBucket left;

  PasswordGuesses(long now) {
    left = TokenBucket.perSecond(PER_SECOND, now);
  }

  /** Returns whether the address must not learn for now whether a password is right. */
  boolean areUsedUp(long now) {
    return !left.has(now, 1);
  }

  void noteWrong(String credential, long now) {
    if (credential.length() > MAX_LENGTH || wrong.add(credential)) {
      left.take(now, 1);
    }
    if (wrong.size() > REMEMBERED) {
      wrong.removeFirst();
    }
  }
}
