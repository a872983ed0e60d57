package io.gossip.addon.table;

import io.gossip.addon.table.protocol.TableInput;
import io.gossip.internal.delivery.CallQueue;
import io.gossip.internal.delivery.EventDispatcher;
import io.gossip.membership.Member;
import io.gossip.membership.NodeId;
import io.gossip.membership.OneLine;
import io.gossip.setting.Setting;
import io.gossip.setting.SettingUse;
import io.gossip.setting.SettingUse.State;
import io.gossip.wire.EntryUse;
import io.gossip.wire.Limits;
import io.gossip.wire.TableEntry;
import io.gossip.wire.TableMessage.TableAnswer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries questions about entries, and their answers, between the application and the state
 * machine. Thread-safe.
 */
public final class TableQuestions {
  private static final int MOST_OPEN = 256;
  private static final int MOST_DETAIL_CHARS = Limits.TABLE_DETAIL_BYTES / 3;
  private static final Duration LONGEST = Duration.ofMinutes(1);

  /** The way to the state machine. */
  interface Inputs {
    /** Passes an input on, and returns whether the node runs. */
    boolean post(ObjLongConsumer<TableInput> input);
  }

  private final EventDispatcher dispatcher;
  private final Inputs inputs;
  private final CallQueue calls;
  private final AtomicLong tickets = new AtomicLong();
  private final Map<Long, CompletableFuture<Map<NodeId, TableAnswer>>> open =
      new ConcurrentHashMap<>();
  private volatile Function<Setting, SettingUse> answers = any -> SettingUse.of(State.UNUSED);

  TableQuestions(EventDispatcher dispatcher, Inputs inputs) {
    this.dispatcher = dispatcher;
    this.inputs = inputs;
    this.calls = dispatcher.addQueue(TableQuestions.class);
  }

  public void answerWith(Function<Setting, SettingUse> function) {
    answers = function;
  }

  public CompletionStage<Map<NodeId, SettingUse>> ask(
      Setting write, Collection<Member> members, Duration timeout) {
    long hash =
        write
            .toEntry()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "the write of "
                        + OneLine.of(write.key())
                        + " was edited: pass one of entries()"))
            .hash();
    List<NodeId> ids = members.stream().map(Member::id).toList();
    long nanos = timeout.isNegative() ? 0 : Collections.min(List.of(timeout, LONGEST)).toNanos();
    long ticket = tickets.incrementAndGet();
    CompletableFuture<Map<NodeId, TableAnswer>> result = new CompletableFuture<>();
    open.put(ticket, result);
    if (ids.isEmpty()
        || open.size() > MOST_OPEN
        || !inputs.post((input, now) -> input.survey(now, ticket, hash, ids, nanos))) {
      open.remove(ticket);
      result.complete(Map.of());
    }
    return result
        .thenApply(received -> {
          Map<NodeId, SettingUse> uses = new LinkedHashMap<>();
          ids.forEach(id -> uses.put(id, read(received.get(id))));
          return uses;
        })
        .minimalCompletionStage();
  }

  void surveyed(long ticket, Map<NodeId, TableAnswer> received) {
    CompletableFuture<Map<NodeId, TableAnswer>> result = open.remove(ticket);
    if (result != null) {
      calls.add(() -> result.complete(received));
      dispatcher.deliver();
    }
  }

  /** A question that finds no room is asked again. */
  void asked(NodeId asker, long nonce, TableEntry entry) {
    if (calls.waiting() < MOST_OPEN) {
      calls.add(() -> {
        SettingUse use = answers.apply(Setting.of(entry));
        TableAnswer answer =
            new TableAnswer(entry.table(), nonce, code(use.state()), shortened(use.detail()));
        inputs.post((input, now) -> input.answer(now, asker, answer));
      });
      dispatcher.deliver();
    }
  }

  /** Ends a run of the node. */
  void end() {
    open.keySet().forEach(ticket -> surveyed(ticket, Map.of()));
  }

  private static SettingUse read(@Nullable TableAnswer answer) {
    return answer == null
        ? SettingUse.of(State.NO_ANSWER)
        : new SettingUse(State.valueOf(answer.use().name()), answer.detail());
  }

  private static EntryUse code(State state) {
    return state == State.NO_ANSWER ? EntryUse.UNDECIDED : EntryUse.valueOf(state.name());
  }

  /** The encoder replaces half a surrogate pair. */
  private static String shortened(String detail) {
    String line = OneLine.of(detail);
    return new String(
        line.substring(0, Math.min(line.length(), MOST_DETAIL_CHARS))
            .getBytes(StandardCharsets.UTF_8),
        StandardCharsets.UTF_8);
  }
}
