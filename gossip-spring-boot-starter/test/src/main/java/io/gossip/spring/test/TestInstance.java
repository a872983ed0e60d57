package io.gossip.spring.test;

import io.gossip.GossipNode;
import io.gossip.membership.MemberStatus;
import org.jspecify.annotations.Nullable;

/**
 * An instance that a test has added to the cluster. Each method returns when the application has
 * seen the change.
 */
public final class TestInstance {

  private final GossipNode node;
  private final GossipNode application;
  private final ReceivedEvents seen;
  private final ApplicationInputs inputs;
  private @Nullable ThreadPause pause;
  private boolean ended;

  TestInstance(
      GossipNode node, GossipNode application, ReceivedEvents seen, ApplicationInputs inputs) {
    this.node = node;
    this.application = application;
    this.seen = seen;
    this.inputs = inputs;
  }

  /** Returns the id of the instance, as in the application's {@code ServiceInstance}. */
  public String id() {
    return node.id().value();
  }

  /**
   * Publishes a {@code @ClusterMessage}, and waits for the listeners of the application.
   *
   * @throws IllegalStateException if the instance is suspected or has ended
   */
  public void publish(Object message) {
    inputs.publish(running(), message);
  }

  /**
   * Sets a number of this instance, such as its load. It takes about a second, and arrives with an
   * error of up to 0.4 %.
   *
   * @param value {@code NaN} for none
   * @throws IllegalStateException if the instance is suspected or has ended
   */
  public void number(String name, double value) {
    inputs.number(running(), name, value);
  }

  /**
   * Pauses the instance, like a process that is stopped for a while. It comes under suspicion, and
   * stays there until {@link #recover}, {@link #fail} or {@link #leave} is called.
   *
   * @throws IllegalStateException if the instance has ended
   */
  public synchronized void suspect() {
    if (pause == null) {
      pause = ThreadPause.begin(running()::report);
    }
    application.reportFailure(node.id());
    seen.awaitStatus(node.id(), MemberStatus.SUSPECT);
  }

  /** Continues the instance after a pause. It is no longer suspected. */
  public synchronized void recover() {
    resume();
    seen.awaitStatus(node.id(), MemberStatus.ALIVE);
  }

  /** Ends the instance as a crash does, without leaving the cluster. It fails. */
  public synchronized void fail() {
    resume();
    ended = true;
    node.stop(); // without leaving
    application.reportFailure(node.id());
    seen.awaitStatus(node.id(), MemberStatus.DEAD);
  }

  /** Lets the instance leave the cluster, as an application does when it closes. */
  public synchronized void leave() {
    resume();
    node.leave().toCompletableFuture().join();
    end();
    seen.awaitStatus(node.id(), MemberStatus.LEFT);
  }

  synchronized void end() {
    resume();
    ended = true;
    node.close();
  }

  private synchronized GossipNode running() {
    if (ended || pause != null) {
      throw new IllegalStateException(
          id() + (ended ? " has ended: add another instance" : " is paused: call recover() first"));
    }
    return node;
  }

  private void resume() {
    if (pause != null) {
      pause.end();
      pause = null;
    }
  }
}
