package io.gossip.addon.numbers;

import io.gossip.addon.numbers.protocol.NumberNames;
import io.gossip.addon.numbers.protocol.NumberOutput;
import io.gossip.addon.numbers.protocol.NumberRounds;
import io.gossip.internal.delivery.EventDispatcher;
import io.gossip.internal.run.AddOn;
import io.gossip.membership.Member;
import io.gossip.membership.NodeId;
import io.gossip.membership.OneLine;
import io.gossip.number.MemberNumber;
import io.gossip.swim.engine.Swim;
import io.gossip.wire.Limits;
import io.gossip.wire.NumberList;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The numbers of this node, and the latest ones of other members. Thread-safe. */
public final class NumberStore implements AddOn, NumberOutput {
  /** Its time is that of {@link System#nanoTime}. */
  private record Received(long generation, NumberList.Line line, long sentAt, long lifeNanos) {}

  private final EventDispatcher dispatcher;
  private final Map<NodeId, Received> others = new ConcurrentHashMap<>();
  private final List<String> ownNames = new CopyOnWriteArrayList<>();
  private final Map<String, Double> own = new ConcurrentHashMap<>();

  public NumberStore(EventDispatcher dispatcher) {
    this.dispatcher = dispatcher;
  }

  /**
   * Sets a number of this node.
   *
   * @param state changes the state of the node, if the name is new
   */
  public void set(String name, double value, Consumer<Map<String, @Nullable String>> state) {
    if (!own.containsKey(name)) {
      addName(name, state);
    }
    own.put(name, value);
  }

  /** Returns the names of a member's numbers. */
  public List<String> namesOf(Member member) {
    return isSelf(member) ? List.copyOf(ownNames) : NumberNames.of(member);
  }

  /** Returns a number of a member, if a recent value is known. */
  public Optional<MemberNumber> find(String name, Member member) {
    if (isSelf(member)) {
      return number(member, own.getOrDefault(name, Double.NaN), 0);
    }
    Received latest = others.get(member.id());
    int index = NumberNames.of(member).indexOf(name);
    if (latest == null || latest.generation != member.generation() || index < 0) {
      return Optional.empty();
    }
    long age = System.nanoTime() - latest.sentAt;
    return age < latest.lifeNanos
        ? number(member, latest.line.value(index), age)
        : Optional.empty();
  }

  @Override
  public void extend(Swim engine) {
    engine.extend(host -> new NumberRounds(host, this));
  }

  @Override
  public List<Double> own() {
    return ownNames.stream().map(name -> own.getOrDefault(name, Double.NaN)).toList();
  }

  @Override
  public void received(Member member, NumberList.Line line, long ageNanos, long lifeNanos) {
    others.put(
        member.id(),
        new Received(member.generation(), line, System.nanoTime() - ageNanos, lifeNanos));
  }

  @Override
  public void sweep() {
    long now = System.nanoTime();
    others.values().removeIf(each -> now - each.sentAt >= each.lifeNanos);
  }

  private synchronized void addName(String name, Consumer<Map<String, @Nullable String>> state) {
    if (ownNames.contains(name)) {
      return;
    }
    if (!NumberNames.isValid(name)) {
      throw new IllegalArgumentException(
          "the name of a number must have 1 to 32 letters, digits, dots, hyphens or underscores,"
              + " but was '"
              + OneLine.of(name)
              + "'");
    }
    if (ownNames.size() == Limits.NUMBERS) {
      throw new IllegalArgumentException(
          "a member has at most "
              + Limits.NUMBERS
              + " numbers, so "
              + name
              + " cannot be added to "
              + ownNames
              + ": leave one out");
    }
    List<String> names = new ArrayList<>(ownNames);
    names.add(name);
    state.accept(Map.of(NumberNames.KEY, String.join(",", names)));
    ownNames.add(name);
  }

  private boolean isSelf(Member member) {
    return member.id().equals(dispatcher.view().self().id());
  }

  private static Optional<MemberNumber> number(Member member, double value, long ageNanos) {
    return Double.isFinite(value)
        ? Optional.of(new MemberNumber(member, value, Duration.ofNanos(ageNanos)))
        : Optional.empty();
  }
}
