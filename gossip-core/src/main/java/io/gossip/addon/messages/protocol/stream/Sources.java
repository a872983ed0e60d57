package io.gossip.addon.messages.protocol.stream;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The members that offer one publisher's messages, and the one of them that this node follows.
 *
 * <p>That is the publisher itself if it offers, and else the first member that has more than this
 * node. So relays form a tree, and the other offers repair it, as in Plumtree (Leitão, Pereira and
 * Rodrigues, 2007).
 */
final class Sources {

  private static final int MOST_OFFERS = 64;

  /** A source that brings nothing for this many ticks, while another has more, is replaced. */
  private static final int SILENT_TICKS = 3;

  private static final int MOST_SILENT_TICKS = 24;

  /** So is a relay that stays so far behind. */
  private static final int LAGGING_TICKS = 10;

  /** The time for a better offer, if only relays say that messages are lost. */
  private static final int GAP_TICKS = 5;

  /** An offer, and the time at which its last message was published. */
  record Source(IncomingStream stream, Frame.Offer offer, long publishedAt) {
    boolean isPublisher() {
      return stream.sender == offer.publisher();
    }
  }

  final long publisher;

  private final StreamOutput output;
  private final Map<IncomingStream, Source> offers = new LinkedHashMap<>();
  private @Nullable IncomingStream followed;
  private boolean hasFollowed;
  private long lastAtTick;
  private int silentTicks;
  private int patienceTicks = SILENT_TICKS;
  private long goal;
  private long promised;
  private int laggingTicks;

  Sources(long publisher, StreamOutput output) {
    this.publisher = publisher;
    this.output = output;
  }

  Collection<Source> all() {
    return offers.values();
  }

  /** Returns the highest number that any member has offered. */
  long promised() {
    return promised;
  }

  void add(long now, IncomingStream stream, Frame.Offer offer) {
    promised = Math.max(promised, offer.last());
    if (offers.size() < MOST_OFFERS || offers.containsKey(stream) || stream.sender == publisher) {
      offers.put(stream, new Source(stream, offer, now - offer.ageNanos()));
    }
  }

  void remove(IncomingStream stream) {
    offers.remove(stream);
    if (followed == stream) {
      followed = null;
    }
  }

  /** Returns whether no member offers these messages any longer. */
  boolean isObsolete(long now, StreamView view) {
    return !view.others().containsKey(publisher)
        && all().stream().allMatch(source -> now - source.publishedAt > MessageLogs.DEPARTED_NANOS);
  }

  /**
   * Returns an offer which says that the message after {@code last} came before this node listened.
   */
  @Nullable Source tooEarly(long last) {
    for (Source source : all()) {
      if (source.offer.tooEarly() > last) {
        return source;
      }
    }
    return null;
  }

  /**
   * Returns the offer with which to go on, if no member can supply the message after {@code last}.
   */
  @Nullable Source afterGap(long last) {
    Source present = offers.get(followed);
    if (present != null) {
      return present.offer.dropped() > last && best(last) == null ? present : null;
    }
    if (best(last) != null) {
      return null;
    }
    return all().stream()
        .filter(source ->
            source.offer.dropped() > last && (source.isPublisher() || silentTicks >= GAP_TICKS))
        .min(Comparator.comparingLong(source -> source.offer.dropped()))
        .orElse(null);
  }

  /** Follows another member, if there is a reason to. */
  void choose(long last) {
    Source present = offers.get(followed);
    boolean isUsable = present != null && present.offer.dropped() <= last;
    Source best = best(last);
    if (best != null && best.stream != followed && (!isUsable || best.isPublisher())) {
      unfollow();
      followed = best.stream;
      hasFollowed = true;
      silentTicks = 0;
      laggingTicks = 0;
      output.write(best.stream.id, new Frame.Follow(publisher, last));
    }
  }

  /** Returns whether the next messages may be in a frame that is arriving slowly. */
  boolean isArriving() {
    return followed != null && followed.isInSlowFrame();
  }

  /** Gives up a source that is silent or slow. */
  void tick(long last) {
    long elsewhere = 0;
    for (Source source : all()) {
      if (source.stream != followed) {
        elsewhere = Math.max(elsewhere, source.offer.last());
      }
    }
    if (last > lastAtTick || elsewhere <= last) {
      silentTicks = 0;
      patienceTicks = SILENT_TICKS;
    } else if (!isArriving()) {
      silentTicks++;
    }
    if (last >= goal || elsewhere <= last) {
      goal = elsewhere;
      laggingTicks = 0;
    } else if (last > lastAtTick) {
      laggingTicks++;
    }
    lastAtTick = last;
    if (followed != null
        && (silentTicks >= patienceTicks
            || (laggingTicks >= LAGGING_TICKS && followed.sender != publisher))) {
      // If this node's own link is slow, each further source makes it worse.
      patienceTicks = Math.min(2 * patienceTicks, MOST_SILENT_TICKS);
      unfollow();
    }
  }

  /** The member offers again when it has read this, and so shows that it is back. */
  private void unfollow() {
    if (followed != null) {
      output.write(followed.id, new Frame.Unfollow(publisher));
      remove(followed);
    }
  }

  /**
   * A relay must have more than this node, or two could follow each other. None follows a new
   * listener yet.
   */
  private @Nullable Source best(long last) {
    Source best = null;
    long most = hasFollowed ? last : last - 1;
    for (Source source : all()) {
      if (source.offer.dropped() > last) {
        continue;
      }
      if (source.isPublisher()) {
        return source;
      }
      if (source.offer.last() > most) {
        best = source;
        most = source.offer.last();
      }
    }
    return best;
  }
}
