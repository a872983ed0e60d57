package io.gossip.spring.loadbalancer.portcheck;

import io.gossip.membership.Identity;
import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.spring.diagnostics.InstanceLostException;
import io.gossip.spring.loadbalancer.calls.Callee;
import io.gossip.spring.loadbalancer.portcheck.PortProbe.Result;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/**
 * Ends the calls that wait for a host that has vanished. Such a host closes no connection, so
 * without a read timeout they would wait for ever. Thread-safe.
 *
 * <p>Once there is a doubt about an instance, its web port is tried in each round. A host that
 * refuses the connection is not silent: it delivers what its process has sent, and then closes.
 */
public final class LostCalls {

  /** Why the host of an instance may have vanished. */
  private enum Doubt {
    DEAD("its member was declared dead"),
    REPLACED("its member has restarted elsewhere"),
    /** The members of a zone that is cut off stay suspects for minutes. */
    SUSPECTED("its member does not answer"),
    DROPPED("its registry no longer lists it");

    final String text;

    Doubt(String text) {
      this.text = text;
    }

    /** Behind a proxy all ports are silent, so another one has to answer. */
    boolean needsWitness() {
      return this == SUSPECTED || this == DROPPED;
    }
  }

  /** The listed instances that are tried beside one that needs a witness. */
  private static final int WITNESSES = 3;

  private final Duration silence;
  private final Supplier<Membership> view;
  private final Function<String, List<Callee>> listed;
  private final Consumer<Callee> vanished;
  private final Function<Collection<Callee>, Map<Callee, Result>> probe;
  private final LongSupplier nanoTime;
  private final Map<String, Set<Wait>> waits = new ConcurrentHashMap<>();
  private final Rounds rounds = new Rounds("gossip-lost-calls", this::check, this::hasWork);
  private final LongAdder ended = new LongAdder();

  /** Whether the probe may still keep connections, which a further round has to close. */
  private volatile boolean hasProbed;

  /**
   * Creates it without a thread.
   *
   * @param silence how long a host must be silent while a call waits for it
   * @param listed returns the instances of a service, also those of other registries
   * @param vanished gets a suspect whose host is silent, so that it gets no further calls
   */
  public LostCalls(
      Duration silence,
      Supplier<Membership> view,
      Function<String, List<Callee>> listed,
      Consumer<Callee> vanished) {
    this(silence, view, listed, vanished, new KeptProbes()::check, System::nanoTime);
  }

  LostCalls(
      Duration silence,
      Supplier<Membership> view,
      Function<String, List<Callee>> listed,
      Consumer<Callee> vanished,
      Function<Collection<Callee>, Map<Callee, Result>> probe,
      LongSupplier nanoTime) {
    this.silence = silence;
    this.view = view;
    this.listed = listed;
    this.vanished = vanished;
    this.probe = probe;
    this.nanoTime = nanoTime;
  }

  /** Watches an instance for a call. */
  public Wait watch(String service, Callee instance) {
    Set<Wait> all = waits.get(service);
    if (all == null) {
      all = waits.computeIfAbsent(service, name -> ConcurrentHashMap.newKeySet());
    }
    Wait wait = new Wait(all, instance);
    all.add(wait);
    rounds.plan();
    return wait;
  }

  /** Returns how many calls were ended. */
  public long ended() {
    return ended.sum();
  }

  /** Checks once. */
  synchronized void check() {
    Map<Wait, Doubt> doubts = new HashMap<>();
    Set<Callee> witnesses = new HashSet<>();
    findDoubts(doubts, witnesses);
    if (doubts.isEmpty()) {
      endProbes();
      return;
    }
    hasProbed = true;
    long now = nanoTime.getAsLong();
    Set<Callee> instances = new HashSet<>(witnesses);
    for (Wait each : doubts.keySet()) {
      each.probeBegins(now);
      instances.add(each.instance);
    }
    Map<Callee, Result> results = probe.apply(instances);
    boolean othersAnswer = witnesses.stream().anyMatch(each -> results.get(each) == Result.OPEN);
    Set<Callee> silentSuspects = new HashSet<>();
    doubts.forEach((wait, doubt) -> {
      boolean hasRefuted = doubt == Doubt.SUSPECTED && is(MemberStatus.ALIVE, wait.instance);
      if (hasRefuted || results.get(wait.instance) != Result.SILENT) {
        wait.hostAnswers();
      } else if (othersAnswer || !doubt.needsWitness()) {
        if (doubt == Doubt.SUSPECTED && silentSuspects.add(wait.instance)) {
          vanished.accept(wait.instance);
        }
        endIfDue(wait, doubt, now);
      }
    });
  }

  private synchronized void endProbes() {
    if (hasProbed) {
      hasProbed = false;
      Map<Callee, Result> _ = probe.apply(List.of());
    }
  }

  private void findDoubts(Map<Wait, Doubt> doubts, Set<Callee> witnesses) {
    Set<Identity> dead =
        view.get().departed().stream()
            .filter(each -> each.status() == MemberStatus.DEAD)
            .map(Member::identity)
            .collect(Collectors.toSet());
    waits.forEach((service, all) -> {
      SingletonSupplier<Set<Callee>> known =
          SingletonSupplier.of(() -> new HashSet<>(listed.apply(service)));
      boolean needsWitnesses = false;
      for (Wait each : all) {
        each.roundBegins();
        Doubt doubt =
            DoubtedInstances.isMember(each.instance)
                ? doubtAboutMember(each.instance, dead)
                : doubtAboutOther(each, known.obtain());
        if (doubt == null) {
          each.hostAnswers();
        } else {
          doubts.put(each, doubt);
          needsWitnesses |= doubt.needsWitness();
        }
      }
      if (needsWitnesses) {
        known.obtain().stream()
            .filter(each -> !is(MemberStatus.SUSPECT, each))
            .limit(WITNESSES)
            .forEach(witnesses::add);
      }
    });
  }

  private @Nullable Doubt doubtAboutMember(Callee instance, Set<Identity> dead) {
    Identity member = instance.identity();
    if (dead.contains(member)) {
      return Doubt.DEAD;
    }
    // A member that restarts on another host with the same id may never be declared dead.
    if (view.get()
        .find(member.id())
        .filter(now -> now.generation() > member.generation())
        .isPresent()) {
      return Doubt.REPLACED;
    }
    return is(MemberStatus.SUSPECT, instance) ? Doubt.SUSPECTED : null;
  }

  private static @Nullable Doubt doubtAboutOther(Wait wait, Set<Callee> known) {
    boolean isListed = known.contains(wait.instance);
    wait.wasListed |= isListed;
    return wait.wasListed && !isListed ? Doubt.DROPPED : null;
  }

  private boolean is(MemberStatus status, Callee instance) {
    return view.get()
        .find(instance.identity().id())
        .filter(now -> now.status() == status)
        .isPresent();
  }

  private void endIfDue(Wait wait, Doubt doubt, long now) {
    Consumer<InstanceLostException> end = wait.endAfter(silence, now);
    if (end != null) {
      ended.increment();
      end.accept(
          new InstanceLostException(
              "The call to instance "
                  + wait.instance
                  + " was aborted: "
                  + doubt.text
                  + ", and its host has been silent for "
                  + silence.toSeconds()
                  + " s (gossip.loadbalancer.end-lost-calls-after). It may have received the call"));
    }
  }

  private boolean hasWork() {
    return hasProbed || waits.values().stream().anyMatch(each -> !each.isEmpty());
  }

  /** Ends the checks of ports. */
  public void stop() {
    rounds.stop();
    endProbes();
  }
}
