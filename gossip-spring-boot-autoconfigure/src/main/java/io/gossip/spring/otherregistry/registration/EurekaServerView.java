package io.gossip.spring.otherregistry.registration;

import io.gossip.spring.support.tasks.Background;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What Eureka's server has said last about this application. It is in the registry that the client
 * fetches; if not, the server is asked for the one entry at the same interval. Thread-safe.
 */
public final class EurekaServerView {

  /** How long the service waits for the first answer, which may keep calls away from it. */
  private static final Duration FIRST_WAIT = Duration.ofSeconds(5);

  /**
   * While the server handles a registration, it shows the entry for a moment without the status
   * that an operator has set. So an answer that lets calls begin is checked again after this time.
   */
  private static final Duration RECHECK = Duration.ofMillis(250);

  private static final Logger log = LoggerFactory.getLogger(EurekaServerView.class);

  /** A server that hangs holds up only this thread. */
  private final Background asker = new Background("gossip-eureka-server");

  private volatile @Nullable EurekaInstance instance;
  private volatile @Nullable EurekaEntry last;

  /** When the first request began; {@code null} if it is not under way. */
  private volatile @Nullable Long firstAsked;

  /** Creates the view without asking. */
  public EurekaServerView() {}

  /** Takes the entry from the fetched registry, or begins to ask the server. Does not wait. */
  void update(EurekaInstance followed) {
    instance = followed;
    if (followed.fetchesOwnEntry()) {
      last = followed.fetchedEntry();
    } else if (asker.start()) {
      firstAsked = System.nanoTime();
      asker.repeat(() -> ask(false), Duration.ZERO, followed.fetchInterval());
    }
  }

  /** Returns the newest entry that is known; {@code null} if there is none. */
  @Nullable EurekaEntry entry() {
    return last;
  }

  boolean awaitsFirstAnswer() {
    Long began = firstAsked;
    return began != null && System.nanoTime() - began < FIRST_WAIT.toNanos();
  }

  /**
   * Returns the metadata that Eureka's callers have or will get. An operator's changes count until
   * the client sends a newer entry, which replaces them.
   */
  Map<String, String> metadata(EurekaInstance of) {
    EurekaEntry own = of.ownEntry();
    EurekaEntry atServer = last;
    return (atServer == null || atServer.changed() < own.changed() ? own : atServer).metadata();
  }

  void stop() {
    asker.stop();
  }

  private void ask(boolean isRecheck) {
    EurekaInstance followed = instance;
    try {
      if (followed == null || followed.fetchesOwnEntry()) {
        asker.stopAfterCurrentTask();
      } else {
        EurekaEntry answer = followed.askServer();
        boolean letsCallsBegin = (firstAsked != null || holdsBack(last)) && !holdsBack(answer);
        if (letsCallsBegin && !isRecheck) {
          asker.after(() -> ask(true), RECHECK);
          return;
        }
        last = answer;
      }
    } catch (RuntimeException e) {
      log.debug("Eureka's server does not answer; its last answer stays in use", e);
    }
    firstAsked = null;
  }

  private static boolean holdsBack(@Nullable EurekaEntry entry) {
    return entry != null && entry.heldBackAs() != null;
  }
}
