package io.gossip.addon.table.protocol;

import io.gossip.addon.shared.RepairQueue;
import io.gossip.membership.NodeId;
import io.gossip.swim.kernel.BandwidthShares;
import io.gossip.swim.kernel.BandwidthShares.Share;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import io.gossip.wire.EntryUse;
import io.gossip.wire.TableEntry;
import io.gossip.wire.TableMessage.TableAnswer;
import io.gossip.wire.TableMessage.TableQuestion;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Asks members what their applications do with an entry, and answers such questions. */
final class Surveys {
  private static final long FIRST_PAUSE_NANOS = 40_000_000L;
  private static final long LONGEST_PAUSE_NANOS = 400_000_000L;

  /** So that the answers fit into the buffer of a socket. */
  private static final int MOST_AT_ONCE = 32;

  private static final class Survey {
    final long ticket;
    final TableQuestion question;
    final Set<NodeId> undecided;
    final Deque<NodeId> toAsk = new ArrayDeque<>();
    final Map<NodeId, TableAnswer> answers = new LinkedHashMap<>();
    long pauseNanos = FIRST_PAUSE_NANOS;

    Survey(long ticket, TableQuestion question, List<NodeId> members) {
      this.ticket = ticket;
      this.question = question;
      this.undecided = new LinkedHashSet<>(members);
    }
  }

  private final Kernel kernel;
  private final Table table;
  private final TableOutput output;
  private final RepairQueue longAnswers;
  private final Map<Long, Survey> byNonce = new LinkedHashMap<>();

  Surveys(Kernel kernel, Table table, TableOutput output) {
    this.kernel = kernel;
    this.table = table;
    this.output = output;
    this.longAnswers = new RepairQueue(kernel);
  }

  void begin(long now, long ticket, long hash, List<NodeId> members, long timeoutNanos) {
    TableQuestion question = new TableQuestion(table.name(), kernel.random.nextLong(), hash);
    Survey survey = new Survey(ticket, question, members);
    byNonce.put(question.nonce(), survey);
    kernel.timers.always(now + timeoutNanos, then -> end(question.nonce()));
    kernel.timers.whileMember(now + 1, then -> askSome(then, survey));
  }

  void answerReceived(Peer member, TableAnswer answer) {
    Survey survey = byNonce.get(answer.nonce());
    NodeId id = member.member.id();
    if (survey != null && survey.undecided.contains(id)) {
      survey.answers.put(id, answer);
      if (answer.use() != EntryUse.UNDECIDED) {
        survey.undecided.remove(id);
      }
      if (survey.undecided.isEmpty()) {
        end(answer.nonce());
      }
    }
  }

  void questionReceived(long now, Peer member, TableQuestion question) {
    TableEntry entry = table.between(question.hash(), question.hash()).get(question.hash());
    if (entry == null) {
      answer(
          now,
          member.member.id(),
          new TableAnswer(table.name(), question.nonce(), EntryUse.UNDECIDED, ""));
    } else {
      output.asked(member.member.id(), question.nonce(), entry);
    }
  }

  /** An answer that is longer than its question waits for the proof of the address. */
  void answer(long now, NodeId asker, TableAnswer answer) {
    Peer member = kernel.list.find(asker);
    if (member == null) {
      return;
    }
    if (answer.detail().isEmpty()) {
      kernel.timers.whileMember(
          now + 1, then -> kernel.outbox.sendBare(then, member.address(), answer));
    } else {
      longAnswers.add(now, member, answer.nonce(), then -> List.of(answer));
    }
  }

  private void askSome(long now, Survey survey) {
    if (!byNonce.containsKey(survey.question.nonce())) {
      return;
    }
    if (survey.toAsk.isEmpty()) {
      survey.toAsk.addAll(survey.undecided);
    }
    for (int i = 0;
        i < MOST_AT_ONCE
            && !survey.toAsk.isEmpty()
            && kernel.outbox.shares().room(now, Share.URGENT_DATA) > 0;
        i++) {
      NodeId id = survey.toAsk.remove();
      Peer member = kernel.list.find(id);
      if (member == null || !member.isActive()) {
        survey.undecided.remove(id);
      } else if (survey.undecided.contains(id)) {
        kernel.outbox.sendTogether(now, member, Share.URGENT_DATA, List.of(survey.question));
      }
    }
    if (survey.undecided.isEmpty()) {
      end(survey.question.nonce());
    } else if (survey.toAsk.isEmpty()) {
      kernel.timers.whileMember(now + survey.pauseNanos, then -> askSome(then, survey));
      survey.pauseNanos = Math.min(2 * survey.pauseNanos, LONGEST_PAUSE_NANOS);
    } else {
      kernel.timers.whileMember(now + BandwidthShares.RETRY_NANOS, then -> askSome(then, survey));
    }
  }

  private void end(long nonce) {
    Survey survey = byNonce.remove(nonce);
    if (survey != null) {
      output.surveyed(survey.ticket, survey.answers);
    }
  }
}
