package io.gossip.crypto;

/** A session of another member that has sent an authentic packet. */
final class PeerSession {
  final Session session;
  final int keyId;
  final Subkey subkey;
  final ReplayWindow window = new ReplayWindow();

  /** The time of the last HELLO to this session, or a time long ago if there was none. */
  long helloSentAt = Long.MIN_VALUE / 2;

  PeerSession(Session session, int keyId, Subkey subkey) {
    this.session = session;
    this.keyId = keyId;
    this.subkey = subkey;
  }
}
