package io.gossip.swim.join;

import io.gossip.swim.Seed;
import io.gossip.swim.SwimReport.Phase;
import io.gossip.swim.SwimReport.SeedReport;
import io.gossip.swim.detect.LocalMember;
import io.gossip.swim.kernel.Alarm;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Timers;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The seeds that are configured, or come from sources. Each one is looked up and asked again and
 * again, with growing pauses, at every address where no member is known yet. So two clusters that
 * share a seed merge without help.
 */
public final class SeedList {

  /** The average number of members of a cluster that ask a missing seed in each longest pause. */
  private static final int ASKERS = 4;

  /**
   * In a cluster up to this size all members take part in the {@link SeedSearch}, so that it needs
   * no luck.
   */
  private static final int SMALL_CLUSTER = 10;

  /**
   * The time between look-ups of a name while this node is alone: the DNS records may change at any
   * time.
   */
  private static final long LOOK_UP_NANOS = 3_000_000_000L;

  /**
   * The longest pause before a node that is alone asks a virtual address again that has led back to
   * it. The next attempt may reach another member.
   */
  private static final long LED_HERE_NANOS = 4_000_000_000L;

  private final Kernel kernel;
  private final LocalMember self;
  private final SeedAddresses seeds;
  private final Joining joining;
  private final Introductions introductions;
  private final List<SeedContact> contacts;

  /**
   * Whether a seed has ever led to another member. Until then the members that have joined this
   * node may all have other seeds, so it cannot leave the asking to them.
   */
  private boolean hasMetASeed;

  private final Alarm lookUp;
  private boolean looksUpOften;

  public SeedList(
      Kernel kernel,
      SeedAddresses seeds,
      LocalMember self,
      Joining joining,
      Introductions introductions) {
    this.kernel = kernel;
    this.self = self;
    this.seeds = seeds;
    this.joining = joining;
    this.introductions = introductions;
    this.contacts = seeds.contacts();
    this.lookUp = kernel.timers.alarm(Timers.Scope.ALWAYS, then -> lookUpDue(then, false));
  }

  /** Adds a source before the start. */
  public SourceContact addSource(
      String name, SourceContact.Requests requests, SourceContact.Kind kind, EntryCheck entries) {

    ProcessSearch search = new ProcessSearch(kernel, joining);
    SourceContact source = new SourceContact(kernel, this, search, entries, name, requests, kind);
    seeds.sources().add(source);
    return source;
  }

  /** Replaces the seeds of a source, or the configured ones, and asks those that are new. */
  void replace(long now, @Nullable SourceContact source, List<Seed> listed) {
    Set<Seed> added = new LinkedHashSet<>(listed);
    contacts.removeIf(contact -> contact.source == source && !added.contains(contact.seed));
    contacts.forEach(contact -> added.remove(contact.seed));
    for (Seed seed : added) {
      SeedContact contact = new SeedContact(seed, kernel.config.joinRetryInitial().toNanos());
      contact.source = source;
      contact.lookUpAt = now;
      contact.askAt = now;
      contacts.add(contact);
    }
    if (!added.isEmpty()) {
      lookUpDue(now, true);
    }
  }

  /** Asks all seeds and sources now. */
  public void begin(long now) {
    seeds.sources().forEach(source -> source.begin(now));
    for (SeedContact contact : contacts) {
      contact.lookUpAt = now;
      contact.askAt = now;
      contact.pause = kernel.config.joinRetryInitial().toNanos();
    }
    lookUpDue(now, true);
  }

  /** Begins or ends to look the seeds up as often as a node that is alone does, for the search. */
  void lookUpOften(long now, boolean isWanted) {
    boolean begins = isWanted && !looksUpOften;
    looksUpOften = isWanted;
    if (begins) {
      for (SeedContact contact : contacts) {
        long soon = Math.max(now, contact.lookedUpAt + LOOK_UP_NANOS);
        contact.lookUpAt = Math.min(contact.lookUpAt, soon);
      }
      arm();
    }
  }

  private void lookUpDue(long now, boolean all) {
    if (self.isLeaving() || self.isInConflict()) {
      return;
    }
    hasMetASeed =
        hasMetASeed || contacts.stream().anyMatch(each -> each.hasLedToOtherMember(kernel.list));
    for (SeedContact contact : contacts) {
      if (contact.lookUpAt <= now) {
        boolean asks = contact.askAt <= now;
        if (asks) {
          contact.askAt = now + pauseAfter(contact);
        }
        contact.lookUpAt = nextLookUp(now, contact);
        if (all || !hasMetASeed || isChosenToAsk()) {
          contact.asksAll |= asks;
          contact.lookedUpAt = now;
          kernel.output.resolve(contact.seed);
        }
      }
    }
    arm();
  }

  private void arm() {
    long next = Long.MAX_VALUE;
    for (SeedContact contact : contacts) {
      next = Math.min(next, contact.lookUpAt);
    }
    lookUp.at(next);
  }

  /**
   * Returns whether this node asks a seed this time. In a large cluster each member asks only now
   * and then, so that all together ask a missing seed about as often as a few members would. The
   * choice is random each time: a large view may soon become a small one, and then the seeds are
   * the way back to the others.
   */
  boolean isChosenToAsk() {
    int members = kernel.list.activeCount();
    return members <= (looksUpOften ? SMALL_CLUSTER : ASKERS)
        || kernel.random.nextInt(members) < ASKERS;
  }

  /**
   * Returns the pause before the next attempt. It doubles each time while this node is alone;
   * otherwise it is the longest one.
   */
  private long pauseAfter(SeedContact contact) {
    long longest = kernel.config.joinRetryMax().toNanos();
    if (kernel.list.activeCount() > 1) {
      contact.pause = kernel.config.joinRetryInitial().toNanos();
      return jittered(longest);
    }
    long pause =
        contact.hasVirtualAddress() ? Math.min(contact.pause, LED_HERE_NANOS) : contact.pause;
    contact.pause = Math.min(longest, 2 * pause);
    return jittered(pause);
  }

  private long nextLookUp(long now, SeedContact contact) {
    return looksUpOften || (contact.seed.isName() && kernel.list.activeCount() == 1)
        ? Math.min(contact.askAt, now + jittered(LOOK_UP_NANOS))
        : contact.askAt;
  }

  long jittered(long pause) {
    return pause / 2 + kernel.random.nextLong(pause);
  }

  /** Handles the result of a look-up; the list is empty if there is no address. */
  public void resolved(long now, Seed seed, List<InetSocketAddress> addresses) {
    for (SeedContact contact : contacts) {
      if (contact.seed.equals(seed)) {
        boolean isExtraLookUp = contact.isLookedUp() && !contact.asksAll;
        List<InetSocketAddress> asked = contact.resolved(now, addresses);
        if (isExtraLookUp && !asked.isEmpty()) {
          askSoon(now, contact);
        }
        shuffle(asked);
        for (InetSocketAddress address : asked) {
          if (seeds.isCurrent(now, contact, address)) {
            joining.askSeed(now, address, contact);
          } else {
            introductions.askFormerSeed(now, address);
          }
        }
        seeds.answered(now, contact);
      }
    }
  }

  /**
   * Asks a seed again as soon as after the start. Its DNS record has changed, so a node at the new
   * address may be about to start.
   */
  private void askSoon(long now, SeedContact contact) {
    contact.pause = kernel.config.joinRetryInitial().toNanos();
    contact.askAt = Math.min(contact.askAt, now + pauseAfter(contact));
    contact.lookUpAt = Math.min(contact.lookUpAt, contact.askAt);
    arm();
  }

  /**
   * Puts the addresses in random order, so that joining nodes do not all ask the same one first.
   */
  private void shuffle(List<InetSocketAddress> addresses) {
    for (int i = addresses.size() - 1; i > 0; i--) {
      Collections.swap(addresses, i, kernel.random.nextInt(i + 1));
    }
  }

  /**
   * Returns whether this node itself answers at one of its seeds, a source lists it, or it has no
   * seeds and so waits to be asked.
   */
  public boolean isSeed() {
    if (contacts.isEmpty() && seeds.sources().isEmpty()) {
      return true;
    }
    for (SeedContact contact : contacts) {
      if (contact.includesThisNode(kernel.list.self().address())) {
        return true;
      }
    }
    return seeds.sources().stream().anyMatch(SourceContact::listsThisNode);
  }

  /**
   * Returns the phase of a node that knows no other member: JOINING while it has a seed or source
   * that does not lead to itself only, otherwise ALONE.
   */
  public Phase phaseAlone() {
    for (SeedContact contact : contacts) {
      if (!contact.isOnlyThisNode(kernel.list.self().address())) {
        return Phase.JOINING;
      }
    }
    return seeds.sources().stream().anyMatch(SourceContact::mayLeadToOthers)
        ? Phase.JOINING
        : Phase.ALONE;
  }

  /** Returns whether a source lists a process that this node has tried in vain. */
  public boolean hasFailedEntries() {
    return seeds.sources().stream().anyMatch(source -> !source.search.failures().isEmpty());
  }

  /** Returns a sentence for each source that gives no list. */
  public List<String> sourceProblems() {
    return seeds.sources().stream().map(SourceContact::problem).filter(Objects::nonNull).toList();
  }

  public List<SeedReport> report(long now) {
    List<SeedReport> reports = new ArrayList<>(contacts.size());
    for (SeedContact contact : contacts) {
      reports.add(contact.report(now, kernel.list));
    }
    if (kernel.list.activeCount()
        == 1) { // a member need not care about the entries of ended processes
      for (SourceContact source : seeds.sources()) {
        source.search.failures().forEach(contact -> reports.add(contact.report(now, kernel.list)));
      }
    }
    return List.copyOf(reports);
  }
}
