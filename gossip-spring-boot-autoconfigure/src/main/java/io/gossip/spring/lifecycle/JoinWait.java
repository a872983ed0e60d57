package io.gossip.spring.lifecycle;

import io.gossip.GossipNode;
import io.gossip.NodeReport;
import io.gossip.Subscription;
import io.gossip.crypto.Keyring;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.OneLine;
import io.gossip.netty.Refusals;
import io.gossip.spring.diagnostics.DuplicateNodeIdException;
import io.gossip.spring.diagnostics.SeedsUnreachableException;
import io.gossip.swim.SwimReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The settings that decide how long the start of the application waits for the cluster, and whether
 * it fails without it. By default, it hardly waits.
 *
 * @param timeout longest time to wait; zero to not wait
 * @param minMembers number of members to wait for, including this one
 * @param failFast whether the start fails if they are not found
 * @param toBeFound how long a node that is alone listens for members that search for it
 * @param asksAllPorts whether the seeds stand for all ports that the nodes of this machine share
 */
public record JoinWait(
    Duration timeout, int minMembers, boolean failFast, Duration toBeFound, boolean asksAllPorts) {

  private static final Logger log = LoggerFactory.getLogger(JoinWait.class);

  /**
   * Time between two checks. They are needed because no event says that a node is the first one.
   */
  private static final int CHECK_MILLIS = 100;

  private static final int MAX_REASONS = 5;
  private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(2);

  /**
   * Waits until a node that has been started knows enough members.
   *
   * @param startedAt the {@link System#nanoTime} from which the timeout counts
   * @throws SeedsUnreachableException if they are not found in time and {@code failFast} is set
   * @throws DuplicateNodeIdException if another process has the same id and {@code failFast} is set
   */
  void await(GossipNode node, long startedAt) {
    if (timeout.isZero() || isEnough(node, node.members())) {
      return;
    }
    CountDownLatch over = new CountDownLatch(1);
    try (Subscription subscription =
        node.subscribe((event, view) -> {
          if (event instanceof MembershipEvent.Conflict || isEnough(node, view)) {
            over.countDown();
          }
        })) {
      long end = startedAt + timeout.toNanos();
      boolean ended = node.phase() == SwimReport.Phase.CONFLICT;
      while (!ended && System.nanoTime() < end) {
        if (isEnough(node, node.members())) {
          return;
        }
        ended = over.await(CHECK_MILLIS, TimeUnit.MILLISECONDS);
      }
      if (ended && node.phase() != SwimReport.Phase.CONFLICT) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    warnOrFail(node);
  }

  /**
   * Returns whether enough members are known. A node without a seed other than itself is the first
   * node, and has no other member to wait for.
   */
  boolean isEnough(GossipNode node, Membership view) {
    int members = view.members().size();
    return members >= minMembers && (members > 1 || node.phase() == SwimReport.Phase.ALONE);
  }

  /** Returns whether members that search for their seed may be about to find this node. */
  boolean mayBeFound(GossipNode node, long startedAt) {
    return node.isRunning()
        && node.members().members().size() == 1
        && System.nanoTime() - startedAt < toBeFound.toNanos()
        && !hasSeenThatItIsFirst(node);
  }

  /**
   * Returns whether the node has seen for itself that there is no member: no other machine reaches
   * it, and no other process listens on the ports that the nodes of this one share.
   */
  private boolean hasSeenThatItIsFirst(GossipNode node) {
    return asksAllPorts
        && node.phase() == SwimReport.Phase.ALONE
        && node.members().self().address().getAddress().isLoopbackAddress();
  }

  private void warnOrFail(GossipNode node) {
    int members = node.members().members().size();
    int wanted = Math.max(minMembers, members + 1);
    if (!failFast && node.phase() == SwimReport.Phase.CONFLICT) {
      return; // the node has logged the reason
    }
    if (!failFast) {
      log.warn(
          "Found {} members in {} ms instead of {}; the application starts without the others.{} To"
              + " wait longer, raise gossip.join.startup-timeout",
          members,
          millis(),
          wanted,
          reasons(node));
      return;
    }
    NodeReport report = report(node);
    if (report.swim().phase() == SwimReport.Phase.CONFLICT) {
      throw new DuplicateNodeIdException(node.id().value(), report.cluster());
    }
    throw new SeedsUnreachableException(
        report.swim().seeds(), timeout, members, wanted, refusals(node));
  }

  /**
   * Returns why the seeds have failed, as sentences that each follow a space. The node logs this
   * only after some seconds, when a job may have ended.
   */
  static String reasons(GossipNode node) {
    List<String> reasons = new ArrayList<>(refusals(node));
    try {
      for (SwimReport.SeedReport seed : report(node).swim().seeds()) {
        if (seed.problem() != null) {
          reasons.add("Seed " + seed.seed() + ": " + seed.problem());
        }
      }
    } catch (IllegalStateException e) { // a warning must not fail the start
      log.debug("The problems of the seeds are not known", e);
    }
    return reasons.stream()
        .limit(MAX_REASONS)
        .map(each -> " " + OneLine.of(each) + ".")
        .collect(Collectors.joining());
  }

  /** Returns the problems with keys and certificates, at the seeds or on this node. */
  private static List<String> refusals(GossipNode node) {
    Keyring ring = node.protection().keyring();
    List<String> sentences = new ArrayList<>();
    for (Refusals.Refused refused : node.protection().refusals().recent()) {
      if (refused.reason() == Refusals.Reason.HANDSHAKE && ring != null) {
        sentences.add(
            refused.source()
                + " closed the connection that this node encrypts with key "
                + ring.primary().idText()
                + "; its log says why");
      } else if (refused.reason() == Refusals.Reason.TLS) {
        sentences.add("TLS with " + refused.source() + ": " + refused.detail());
      }
    }
    return sentences;
  }

  private static NodeReport report(GossipNode node) {
    try {
      return node.report()
          .toCompletableFuture()
          .get(REPORT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for the node's report", e);
    } catch (ExecutionException | TimeoutException e) {
      throw new IllegalStateException("the node did not deliver its report", e);
    }
  }

  private long millis() {
    return timeout.toMillis();
  }
}
