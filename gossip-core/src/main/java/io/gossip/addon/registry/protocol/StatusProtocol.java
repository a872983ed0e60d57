package io.gossip.addon.registry.protocol;

import io.gossip.registry.WriteResult;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.extension.Extension;
import io.gossip.swim.extension.ExtensionHost;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.RecentKeys;
import io.gossip.wire.Header;
import io.gossip.wire.Message;
import io.gossip.wire.SignedBytes;
import io.gossip.wire.StatusAnswer;
import io.gossip.wire.StatusRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Asks a member to change its status until it answers, and takes such requests, each once and in
 * order.
 */
public final class StatusProtocol implements Extension {
  private static final int TRIES = 12;
  private static final long RETRY_NANOS = 250_000_000L;
  private static final int MOST_OPEN = 256;

  private record Open(Peer member, StatusRequest request, Consumer<WriteResult> result) {}

  private final Kernel kernel;
  private final long cluster;
  private final Trust trust;
  private final Predicate<StatusRequest> application;
  private final ForgeryLimit forgeries;
  private final Map<Long, Open> open = new LinkedHashMap<>();
  private final RecentKeys<Long> taken = new RecentKeys<>(MOST_OPEN, 20 * TRIES * RETRY_NANOS);
  private long last;

  /**
   * Creates the protocol.
   *
   * @param application gets each request, and returns whether it takes it
   */
  public StatusProtocol(ExtensionHost host, Predicate<StatusRequest> application, Trust trust) {
    this.kernel = host.kernel();
    this.cluster = Header.clusterHash(kernel.config.cluster());
    this.trust = trust;
    this.application = application;
    this.forgeries = new ForgeryLimit(kernel.stats);
  }

  /** Sends a request, which gets its nonce here. */
  public void ask(long now, StatusRequest wanted, Consumer<WriteResult> result) {
    Peer member = kernel.list.find(wanted.target());
    if (member == null || !member.isActive()) {
      result.accept(WriteResult.UNKNOWN);
    } else if (member == kernel.list.self()) {
      result.accept(application.test(wanted) ? WriteResult.DONE : WriteResult.REFUSED);

    } else if (open.size() >= MOST_OPEN) {
      result.accept(WriteResult.BUSY);
    } else {
      long nonce = kernel.random.nextLong();
      open.put(nonce, new Open(member, signed(wanted, nonce, 0), result));
      repeat(now, nonce, TRIES);
    }
  }

  @Override
  public boolean handles(Message message) {
    return message instanceof StatusRequest || message instanceof StatusAnswer;
  }

  @Override
  public void packet(long now, Peer sender, List<Message> messages) {
    if (messages.get(0) instanceof StatusRequest request
        && request.target() == kernel.list.self().handle) {
      kernel.outbox.sendBare(now, sender.address(), answer(now, sender, request));
    } else if (messages.get(0) instanceof StatusAnswer answer) {
      answered(now, sender, answer);
    } else {
      kernel.stats.drop(Drop.UNEXPECTED);
    }
  }

  private void repeat(long now, long nonce, int triesLeft) {
    Open asking = open.get(nonce);
    if (asking != null && triesLeft == 0) {
      end(asking, WriteResult.UNCONFIRMED);
    } else if (asking != null) {
      kernel.outbox.sendBare(now, asking.member.address(), asking.request);
      kernel.timers.whileMember(now + RETRY_NANOS, then -> repeat(then, nonce, triesLeft - 1));
    }
  }

  private StatusAnswer answer(long now, Peer sender, StatusRequest request) {
    long nonce = request.nonce();
    if (taken.contains(now, nonce)) {
      return new StatusAnswer(nonce, nonce, false);
    }
    if (request.after() != last) {
      return new StatusAnswer(nonce, last, false);
    }
    boolean isTaken =
        trust.trusts(sender.member)
            && forgeries.passes(
                now,
                sender,
                () ->
                    trust.isGenuine(
                        SignedBytes.statusRequest(cluster, request), request.signature()))
            && application.test(request);
    if (isTaken) {
      last = nonce;
      taken.add(now, nonce);
    }
    return new StatusAnswer(nonce, last, !isTaken);
  }

  private void answered(long now, Peer sender, StatusAnswer answer) {
    Open asking = open.get(answer.nonce());
    if (asking == null || asking.member != sender) {
      return; // requests are repeated, so answers are too
    }
    if (answer.isRefused() || answer.last() == answer.nonce()) {
      end(asking, answer.isRefused() ? WriteResult.REFUSED : WriteResult.DONE);
    } else if (answer.last() != asking.request.after()) {
      StatusRequest again = signed(asking.request, answer.nonce(), answer.last());
      open.put(answer.nonce(), new Open(sender, again, asking.result));
      if (asking.request.after() == 0) {
        kernel.outbox.sendBare(now, sender.address(), again);
      }
    }
  }

  private void end(Open asking, WriteResult result) {
    open.remove(asking.request.nonce());
    asking.result.accept(result);
  }

  private StatusRequest signed(StatusRequest wanted, long nonce, long after) {
    StatusRequest request =
        new StatusRequest(nonce, wanted.target(), after, wanted.status(), wanted.origin(), null);
    return request.withSignature(trust.sign(SignedBytes.statusRequest(cluster, request)));
  }
}
