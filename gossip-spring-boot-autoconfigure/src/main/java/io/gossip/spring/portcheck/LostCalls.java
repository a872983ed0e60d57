package io.gossip.spring.portcheck;

import io.gossip.membership.Identity;
import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.spring.calls.Callee;
import io.gossip.spring.diagnostics.InstanceLostException;
import io.gossip.spring.portcheck.PortProbe.Result;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.beans.factory.DisposableBean;

/**
 * Ends the calls that wait for a host that has vanished. Such a host closes no connection, so
 * without a read time-out they would wait for ever. Thread-safe.
 *
 * <p>The members of a zone that is cut off stay suspects for minutes. A suspect has vanished if its
 * web port is silent too, while that of another instance answers.
 */
public final class LostCalls implements DisposableBean {

  /** A call that waits for an instance, until it is closed. */
  public static final class Wait implements AutoCloseable {
    private final Set<Wait> all;
    private final Callee instance;
    private final Consumer<InstanceLostException> end;

    /** Whether another registry listed the instance at an earlier round. */
    private boolean wasListed;

    /** The rounds in a row in which its instance was a suspect with a silent port. */
    private int silentRounds;

    private Wait(Set<Wait> all, Callee instance, Consumer<InstanceLostException> end) {
      this.all = all;
      this.instance = instance;
      this.end = end;
    }

    @Override
    public void close() {
      all.remove(this);
    }
  }

  /** The listed instances that are tried beside a suspect, or one that a registry has dropped. */
  private static final int WITNESSES = 3;

  /** The rounds, of up to 2.5 s each, after which a call to a silent suspect ends. */
  private static final int SILENT_ROUNDS = 5;

  private final Supplier<Membership> view;
  private final Function<String, List<Callee>> listed;
  private final Consumer<Callee> vanished;
  private final Function<Collection<Callee>, Map<Callee, Result>> probe;
  private final Map<String, Set<Wait>> waits = new ConcurrentHashMap<>();
  private final Rounds rounds = new Rounds("gossip-lost-calls", this::check, this::hasWork);
  private final LongAdder ended = new LongAdder();

  /**
   * Creates it without a thread.
   *
   * @param listed returns the instances of a service, also those of other registries
   * @param vanished gets a suspect that has vanished, so that it gets no further calls
   */
  public LostCalls(
      Supplier<Membership> view, Function<String, List<Callee>> listed, Consumer<Callee> vanished) {
    this(view, listed, vanished, instances -> PortProbe.check(instances, Rounds.TIMEOUT));
  }

  LostCalls(
      Supplier<Membership> view,
      Function<String, List<Callee>> listed,
      Consumer<Callee> vanished,
      Function<Collection<Callee>, Map<Callee, Result>> probe) {
    this.view = view;
    this.listed = listed;
    this.vanished = vanished;
    this.probe = probe;
  }

  /**
   * Watches an instance for a call.
   *
   * @param end ends the call without waiting; it may still be called just after the wait is closed
   */
  public Wait watch(String service, Callee instance, Consumer<InstanceLostException> end) {
    Set<Wait> all = waits.get(service);
    if (all == null) {
      all = waits.computeIfAbsent(service, name -> ConcurrentHashMap.newKeySet());
    }
    Wait wait = new Wait(all, instance, end);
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
    Set<Identity> dead = deadMembers();
    List<Wait> ofDead = new ArrayList<>();
    List<Wait> ofDropped = new ArrayList<>();
    List<Wait> ofSuspects = new ArrayList<>();
    Set<Callee> witnesses = new HashSet<>();
    waits.forEach(
        (service, all) -> {
          all.stream()
              .filter(
                  each ->
                      dead.contains(each.instance.identity())
                          || wasReplaced(each.instance.identity()))
              .forEach(ofDead::add);
          findDropped(service, all, ofDropped, witnesses);
          findSuspects(service, all, ofSuspects, witnesses);
        });
    Set<Callee> instances = new HashSet<>(witnesses);
    Stream.of(ofDead, ofDropped, ofSuspects)
        .flatMap(List::stream)
        .forEach(each -> instances.add(each.instance));
    if (instances.isEmpty()) {
      return;
    }
    Map<Callee, Result> results = probe.apply(instances);
    Set<Identity> stillDead = deadMembers();
    for (Wait each : ofDead) {
      Result result = results.getOrDefault(each.instance, Result.UNKNOWN);
      if (result.isClosed() && stillDead.contains(each.instance.identity())) {
        end(each, "its member was declared dead");
      } else if (result == Result.SILENT && wasReplaced(each.instance.identity())) {
        end(each, "its member has restarted elsewhere");
      }
    }
    // An instance that stops in good order refuses connections. Behind a proxy, all are silent.
    boolean othersAnswer = witnesses.stream().anyMatch(each -> results.get(each) == Result.OPEN);
    Predicate<Wait> isSilent = each -> othersAnswer && results.get(each.instance) == Result.SILENT;
    ofDropped.stream()
        .filter(isSilent)
        .forEach(each -> end(each, "its registry no longer lists it"));
    judgeSuspects(ofSuspects, isSilent);
  }

  private Set<Identity> deadMembers() {
    return view.get().departed().stream()
        .filter(each -> each.status() == MemberStatus.DEAD)
        .map(Member::identity)
        .collect(Collectors.toSet());
  }

  /** A member that restarts on another host with the same id may never be declared dead. */
  private boolean wasReplaced(Identity member) {
    return view.get()
        .find(member.id())
        .filter(now -> now.generation() > member.generation())
        .isPresent();
  }

  private void findDropped(
      String service, Set<Wait> all, List<Wait> dropped, Set<Callee> witnesses) {
    List<Wait> ofOthers =
        all.stream().filter(each -> !DoubtedInstances.isMember(each.instance)).toList();
    if (ofOthers.isEmpty()) {
      return;
    }
    List<Callee> now = listed.apply(service);
    Set<Callee> known = new HashSet<>(now);
    for (Wait each : ofOthers) {
      if (known.contains(each.instance)) {
        each.wasListed = true;
      } else if (each.wasListed) {
        dropped.add(each);
        witnesses.addAll(now.subList(0, Math.min(WITNESSES, now.size())));
      }
    }
  }

  private void findSuspects(
      String service, Set<Wait> all, List<Wait> ofSuspects, Set<Callee> witnesses) {
    int before = ofSuspects.size();
    for (Wait each : all) {
      if (isSuspect(each.instance)) {
        ofSuspects.add(each);
      } else {
        each.silentRounds = 0;
      }
    }
    if (ofSuspects.size() > before) {
      listed.apply(service).stream()
          .filter(each -> !isSuspect(each))
          .limit(WITNESSES)
          .forEach(witnesses::add);
    }
  }

  private boolean isSuspect(Callee instance) {
    return view.get()
        .find(instance.identity().id())
        .filter(now -> now.status() == MemberStatus.SUSPECT)
        .isPresent();
  }

  private void judgeSuspects(List<Wait> ofSuspects, Predicate<Wait> isSilent) {
    Set<Callee> reported = new HashSet<>();
    for (Wait each : ofSuspects) {
      boolean hasVanished =
          isSilent.test(each) && isSuspect(each.instance); // or it has just refuted
      each.silentRounds = hasVanished ? each.silentRounds + 1 : 0;
      if (hasVanished && reported.add(each.instance)) {
        vanished.accept(each.instance);
      }
      if (each.silentRounds >= SILENT_ROUNDS) {
        end(each, "its member does not answer");
      }
    }
  }

  private void end(Wait wait, String why) {
    if (wait.all.remove(wait)) {
      ended.increment();
      wait.end.accept(
          new InstanceLostException(
              "The call to instance "
                  + wait.instance
                  + " was ended: "
                  + why
                  + ", and it accepts no connections. It may have received the call"));
    }
  }

  private boolean hasWork() {
    return waits.values().stream().anyMatch(each -> !each.isEmpty());
  }

  @Override
  public void destroy() {
    rounds.stop();
  }
}
