package io.gossip.swim.kernel;

import io.gossip.swim.view.Peer;
import io.gossip.wire.ProbeMessage.Ping;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The datagrams of this node that wait for an ack. Each has a nonce, one process that may answer,
 * and a deadline. It ends with its first answer or at that deadline, so nothing is left behind.
 */
public final class Requests {

  private static final long PROOF_NANOS = 1_000_000_000L;

  /**
   * An ack.
   *
   * @param member the sender, if it is known and the ack comes from its address
   * @param handle the handle that the sender says it has
   * @param held the version of this node's state that the sender holds
   */
  public record Answer(
      long nonce, @Nullable Peer member, long handle, InetSocketAddress from, long held) {}

  /** What an answer shows. */
  public enum Result {
    /** Nothing: it does not answer a request that this node sent to its sender. */
    UNEXPECTED,
    /** The sender is at its address, because no other node knows the nonce. */
    PROOF,
    /** The member is alive. Relays know the nonce as well, so the address is not proven. */
    ALIVE,
    /** The member is at its address, and the ping carried no news: this is a sample. */
    SAMPLE,
    /** The member has the records that it was sent together with the ping. */
    REPAIRED
  }

  /** Handles the answer to a request. */
  public interface Reply {
    Result acked(long now);
  }

  /** One request. Its sender may put the nonce into any number of packets. */
  public final class Request {
    public final long nonce = kernel.random.nextLong();
    private final Predicate<Answer> isFromAsked;
    private final Reply reply;
    private Alarm deadline = kernel.timers.alarm(Timers.Scope.ALWAYS, _ -> end());

    private Request(Predicate<Answer> isFromAsked, Reply reply) {
      this.isFromAsked = isFromAsked;
      this.reply = reply;
    }

    /** Sets what happens at the deadline, if no answer has come. */
    public void orElse(Timers.Scope scope, Timers.Action action) {
      long due = deadline.due();
      deadline.cancel();
      deadline =
          kernel.timers.alarm(
              scope,
              now -> {
                end();
                action.run(now);
              });
      deadline.at(due);
    }

    /** Ends the request: neither an answer nor the deadline counts any more. */
    public void end() {
      open.remove(nonce);
      deadline.cancel();
    }
  }

  private final Kernel kernel;
  private final Map<Long, Request> open = new LinkedHashMap<>();

  Requests(Kernel kernel) {
    this.kernel = kernel;
  }

  /** Begins a request to a member. The caller sends it. */
  public Request ask(Peer member, long deadline, Reply then) {
    return begin(answer -> answer.member == member, deadline, then);
  }

  /** Begins a request to a process that need not be a member. The caller sends it. */
  public Request ask(long handle, InetSocketAddress address, long deadline, Reply then) {
    return begin(answer -> answer.handle == handle && answer.from.equals(address), deadline, then);
  }

  /** Begins a request to a member, and sends it as a ping without news. */
  public Request ping(long now, Peer member, long deadline, Reply then) {
    Request request = ask(member, deadline, then);
    kernel.outbox.sendBare(now, member.address(), new Ping(request.nonce, member.handle));
    return request;
  }

  /**
   * Runs an action once a member has shown that it is at its address, if it does so soon. Only then
   * may it get more bytes than it has sent. So not even the ping is a direct reply.
   */
  public void whenProven(long now, Peer member, Timers.Action action) {
    if (member.isEchoed()) {
      action.run(now);
      return;
    }
    Reply proven =
        then -> {
          member.setEchoed(true);
          action.run(then);
          return Result.PROOF;
        };
    kernel.timers.whileMember(now + 1, then -> ping(then, member, then + PROOF_NANOS, proven));
  }

  /** Passes an ack to its request. */
  public Result acked(long now, Answer answer) {
    Request request = open.get(answer.nonce);
    if (request == null || !request.isFromAsked.test(answer)) {
      return Result.UNEXPECTED;
    }
    request.end();
    return request.reply.acked(now);
  }

  private Request begin(Predicate<Answer> isFromAsked, long deadline, Reply then) {
    Request request = new Request(isFromAsked, then);
    open.put(request.nonce, request);
    request.deadline.at(deadline);
    return request;
  }
}
