package io.gossip.addon.numbers.protocol;

import io.gossip.addon.shared.PacketBacklog;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.TokenBucket;
import io.gossip.swim.extension.Extension;
import io.gossip.swim.extension.ExtensionHost;
import io.gossip.swim.kernel.Alarm;
import io.gossip.swim.kernel.BandwidthShares.Share;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Timers;
import io.gossip.swim.spread.News;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Message;
import io.gossip.wire.NumberList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Spreads numbers. In each round the members of a group report to one of them, which broadcasts the
 * list. The list also tells them when the round began, so they stay in step without a common clock.
 */
public final class NumberRounds implements Extension {
  private static final int ROUNDS_OF_LIFE = 5;

  /** The round of a member's newest numbers, and the time until which they count. */
  private record Newest(int round, long until) {}

  private final Kernel kernel;
  private final NumberOutput output;
  private final PacketBacklog backlog = new PacketBacklog();
  private final Reporters reporters;
  private final Collector collector;
  private final Map<Long, Newest> newest = new LinkedHashMap<>();
  private final TokenBucket lateReports = new TokenBucket(2, 1);
  private int round;
  private boolean isInStep;
  private final Alarm nextRound;

  public NumberRounds(ExtensionHost host, NumberOutput output) {
    this.kernel = host.kernel();
    this.output = output;
    this.reporters = new Reporters(kernel);
    this.collector = new Collector(kernel, host.broadcasts());
    this.nextRound = kernel.timers.alarm(Timers.Scope.WHILE_STAYING, this::beginRound);
  }

  @Override
  public void start(long now) {
    stateChanged(now);
  }

  /** Begins to report if this node has numbers. */
  @Override
  public void stateChanged(long now) {
    if (!isReporting() && Reporters.includes(kernel.list.self())) {
      nextRound.at(now + Collector.GATHER_NANOS);
    }
  }

  @Override
  public boolean handles(Message message) {
    return message instanceof NumberList;
  }

  @Override
  public void packet(long now, Peer sender, List<Message> messages) {
    for (Message message : messages) {
      if (message instanceof NumberList numbers) {
        received(now, sender, numbers);
      }
    }
  }

  @Override
  public void paused(long now, long nanos) {
    backlog.paused(now, nanos);
  }

  private void received(long now, Peer sender, NumberList numbers) {
    if (backlog.isDraining(now)) {
      return; // they have waited during a pause, and are older than they say
    }
    if (!numbers.isReport()) {
      apply(now, numbers);
    } else if (sender.isActive() && numbers.lines().get(0).handle() == sender.handle) {
      collect(now, numbers);
    } else {
      kernel.stats.drop(Drop.UNEXPECTED);
    }
  }

  @Override
  public @Nullable News forward(long now, List<Message> messages) {
    NumberList numbers = (NumberList) messages.get(0);
    return numbers.isReport() || backlog.isDraining(now) ? null : Collector.newsOf(now, numbers);
  }

  @Override
  public void sweep(long now) {
    newest.values().removeIf(each -> each.until <= now);
  }

  private boolean isReporting() {
    return nextRound.isSet();
  }

  private void beginRound(long now) {
    if (Reporters.includes(kernel.list.self())) {
      round++;
      isInStep = false;
      report(now);
      nextRound.at(now + reporters.roundNanos());
    }
  }

  private void report(long now) {
    reporters.update(now);
    NumberList own =
        new NumberList(
            true, round, 0, List.of(NumberList.Line.of(kernel.list.self().handle, output.own())));
    Peer to = reporters.collector(round);
    if (to == kernel.list.self()) {
      collect(now, own);
    } else {
      kernel.outbox.sendTogether(now, to, Share.DATA, List.of(own));
    }
  }

  private void collect(long now, NumberList report) {
    if (collector.add(now, report.round(), report.lines().get(0))) {
      kernel.timers.whileMember(
          now + Collector.GATHER_NANOS,
          then -> apply(then, collector.broadcast(then, report.round())));
    }
  }

  private void apply(long now, NumberList numbers) {
    reporters.update(now);
    long age = numbers.ageMillis() * 1_000_000;
    long life = ROUNDS_OF_LIFE * reporters.roundNanos();
    for (NumberList.Line line : numbers.lines()) {
      Peer member = kernel.list.find(line.handle());
      Newest known = newest.get(line.handle());
      if (member != null
          && member.isActive()
          && member != kernel.list.self()
          && age < life
          && (known == null || numbers.round() - known.round > 0)) {
        newest.put(member.handle, new Newest(numbers.round(), now - age + life));
        output.received(member.member, line, age, life);
      }
    }
    if (isReporting()
        && age < reporters.roundNanos()
        && reporters.isInOwnGroup(numbers.lines().get(0).handle())) {
      keepInStep(now, numbers.round(), now - age);
    }
  }

  /** The highest round leads, and its first list sets the time. */
  private void keepInStep(long now, int itsRound, long beganAt) {
    if (itsRound - round > 0 && lateReports.take(now, 1)) {
      round = itsRound;
      isInStep = false;
      kernel.timers.whileStaying(now + 1, this::report);
    }
    if (itsRound == round && !isInStep) {
      isInStep = true;
      nextRound.at(beganAt + reporters.roundNanos());
    }
  }
}
