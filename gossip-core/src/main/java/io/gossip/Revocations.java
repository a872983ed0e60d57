package io.gossip;

import io.gossip.revocation.Revocation;
import io.gossip.revocation.RevocationList;
import io.gossip.revocation.RevocationSource;
import io.gossip.revocation.StoredRevocations;
import io.gossip.setting.Setting;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The members and certificates that must not serve. A node enforces the list that the {@linkplain
 * GossipNodeBuilder#revocationAuthority authority} has signed, and the last answer of its own
 * {@linkplain #ask source}. Thread-safe.
 *
 * <p>The node refuses new streams with a revoked certificate, and takes no messages or settings
 * from a revoked member. That member stays in the view, so that it hears of the revocation and of
 * its end: callers leave it out with {@link RevocationList#find(Member)}.
 */
public interface Revocations {

  /** Returns what is in force. Never blocks. An entry goes within a second of its end. */
  RevocationList list();

  /** Returns whether this node has a private key of the authority. */
  boolean canSign();

  /**
   * Adds an entry to the signed list, or changes its end.
   *
   * @return as {@link Settings#update}
   * @throws io.gossip.setting.SettingRefusedException if this node cannot sign or is not running,
   *     the end is in the past, or the list has 1,000 entries
   */
  CompletionStage<Void> revoke(Revocation revocation);

  /** Removes an entry from the signed list before its end; otherwise like {@link #revoke}. */
  CompletionStage<Void> lift(Revocation.Kind kind, String subject);

  /**
   * Signs that the list of this node is the whole one now, if the last confirmation is older than
   * {@code interval}, or has not matched the list for ten seconds. An authority without a source
   * calls this every second or so, from the end of {@link #fetch} on.
   *
   * @throws io.gossip.setting.SettingRefusedException if this node cannot sign or is not running
   */
  void confirm(Duration interval);

  /**
   * Asks a source on the caller's thread, and enforces its answer here. If this node can sign and
   * is running, the answer also becomes the signed list and is confirmed. Ask from one thread at a
   * time.
   *
   * @throws Exception what the source throws; its last answer stays in force
   * @throws io.gossip.setting.SettingRefusedException if the answer has more than 1,000 entries; it
   *     is enforced here only
   */
  void ask(RevocationSource source) throws Exception;

  /**
   * Tells the members which certificate this node shows, so that they know when it is revoked. Can
   * be called before the start.
   */
  void announce(X509Certificate own);

  /** Returns what has to be stored so that the list survives a restart of all members. */
  StoredRevocations stored();

  /**
   * Adds what was stored, where it is newer than what this node holds. Can be called at any time.
   *
   * @return the signed entries that are refused: edited, or not signed by the authority
   */
  List<Setting> restore(StoredRevocations stored);

  /** Asks a member for the signed list; see {@link Settings#fetch}. */
  CompletionStage<Void> fetch();

  /** Calls the listener after one or more changes of {@link #list}, never on the I/O thread. */
  Subscription subscribe(Runnable listener);
}
