package io.gossip.lab;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** An expectation that each of some nodes must meet within some time. */
public final class Expectation {
  private static final int QUOTED = 3;

  private final List<Node> nodes;
  private final Duration time;

  Expectation(List<Node> nodes, Duration time) {
    this.nodes = nodes;
    this.time = time;
  }

  /** Checks that each sees all of them alive, at the first addresses that their hosts have now. */
  public void seesEachOther() {
    sees(nodes.toArray(new Node[0]));
  }

  /** Checks that each sees these alive, at the first addresses that their hosts have now. */
  public void sees(Node... others) {
    List<MemberCondition> conditions = new ArrayList<>();
    for (Node other : others) {
      conditions.add(aliveAt(other, other.host().address()));
    }
    awaitAll(conditions);
  }

  /** Checks that each sees a node alive at that address. */
  public void sees(Node other, String address) {
    awaitAll(List.of(aliveAt(other, address)));
  }

  /** Checks that each has exactly these settings, sums and revocations. */
  public void knows(String... facts) {
    nodes.forEach(node -> node.awaitKnowledge(String.join(", ", facts), time));
  }

  /** Checks that each sees a node as dead. */
  public void seesDead(Node other) {
    awaitAll(List.of(new MemberCondition(other, "as dead", seen -> seen.status().equals("DEAD"))));
  }

  /** Checks that each sees a node as left. */
  public void seesLeft(Node other) {
    awaitAll(List.of(new MemberCondition(other, "as left", seen -> seen.status().equals("LEFT"))));
  }

  /** Waits until all list a dead member as left. No event says so, so they are asked for views. */
  public void seesLeftAfterAll(Node other) {
    Awaitility.await()
        .atMost(time)
        .untilAsserted(() -> {
          nodes.forEach(node -> node.does("view"));
          new Expectation(nodes, Duration.ofSeconds(1)).seesLeft(other);
        });
  }

  private static MemberCondition aliveAt(Node other, String address) {
    return new MemberCondition(
        other,
        "alive at " + address,
        seen -> seen.status().equals("ALIVE") && seen.address().equals(address));
  }

  private void awaitAll(List<MemberCondition> conditions) {
    try {
      Awaitility.await().atMost(time).until(() -> missing(conditions).isEmpty());
    } catch (ConditionTimeoutException e) {
      List<String> missing = missing(conditions);
      String more = missing.size() > QUOTED ? ", and " + (missing.size() - QUOTED) + " more" : "";
      List<String> quoted = missing.subList(0, Math.min(QUOTED, missing.size()));
      throw new AssertionError(
          "after " + time.toSeconds() + " s " + String.join(", ", quoted) + more, e);
    }
  }

  private List<String> missing(List<MemberCondition> conditions) {
    List<String> missing = new ArrayList<>();
    for (Node node : nodes) {
      for (MemberCondition condition : conditions) {
        if (node.view().stream().noneMatch(condition::isMetBy)) {
          missing.add(node + " does not see " + condition.member() + " " + condition.how());
        }
      }
    }
    return missing;
  }

  /** The status and address with which a member must be seen. */
  private record MemberCondition(Node member, String how, Predicate<MemberView> test) {
    boolean isMetBy(MemberView seen) {
      return seen.id().equals(member.id()) && test.test(seen);
    }
  }
}
