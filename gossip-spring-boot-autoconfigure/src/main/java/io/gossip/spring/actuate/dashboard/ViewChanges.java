package io.gossip.spring.actuate.dashboard;

import io.gossip.GossipNode;
import io.gossip.MembershipListener;
import io.gossip.Subscription;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.spring.support.tasks.Background;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;

/**
 * Tells open pages that the view has changed. It sends no other data: the pages read it from the
 * endpoint {@code gossip}, where the access rules apply. Thread-safe.
 *
 * <p>The number of streams is limited, and each ends after some minutes. The browser then opens a
 * new one, so a user who has lost the right to see the page loses the stream.
 *
 * <p>One thread serves all streams, and exists only while there are any. It does not wait for a
 * page that reads nothing, because all that such a page leaves unread fits into the buffer of its
 * socket. The exception is Spring MVC over HTTP/2: if a page grants no window, the thread waits
 * until the server gives up, which Tomcat does after 20 seconds.
 */
public final class ViewChanges implements ApplicationListener<ContextClosedEvent>, DisposableBean {

  /** Greatest number of open streams. */
  static final int MAX_STREAMS = 32;

  /** Shortest time between two signals. */
  static final Duration SPACING = Duration.ofMillis(250);

  private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(15);
  private static final Duration STREAM_DURATION = Duration.ofMinutes(5);

  private final GossipNode node;
  private final Runnable onChange;
  private final ApplicationContext context;
  private final Duration heartbeatInterval;
  private final Duration streamDuration;
  private final Subscription subscription;
  private final Background thread = new Background("gossip-dashboard");

  /** The open streams, each with the time at which it ends, ordered by this time. */
  private final Map<OpenPage, Long> streams = new LinkedHashMap<>();

  private long lastSignal = System.nanoTime() - SPACING.toNanos();
  private boolean signalScheduled;
  private boolean heartbeatScheduled;
  private boolean closed;

  /**
   * Listens to this node until the context closes.
   *
   * @param onChange runs after a change, before the pages are told to read it
   */
  public ViewChanges(GossipNode node, Runnable onChange, ApplicationContext context) {
    this(node, onChange, context, HEARTBEAT_INTERVAL, STREAM_DURATION);
  }

  ViewChanges(
      GossipNode node,
      Runnable onChange,
      ApplicationContext context,
      Duration heartbeatInterval,
      Duration streamDuration) {
    this.node = node;
    this.onChange = onChange;
    this.context = context;
    this.heartbeatInterval = heartbeatInterval;
    this.streamDuration = streamDuration;
    thread.start();
    this.subscription = node.subscribe(new Listener());
  }

  /**
   * Adds a stream, and sends it the version of the view at once.
   *
   * @return {@code false} if there are too many streams, or the application is about to stop
   */
  synchronized boolean open(OpenPage stream) {
    if (!hasRoom()) {
      return false;
    }
    streams.put(stream, System.nanoTime() + streamDuration.toNanos());
    schedule(() -> sendSignal(stream, version()), 0);
    if (!heartbeatScheduled) {
      schedule(this::sendHeartbeats, heartbeatInterval.toNanos());
      heartbeatScheduled = true;
    }
    return true;
  }

  /** Returns whether another stream can be opened now. */
  synchronized boolean hasRoom() {
    return !closed && streams.size() < MAX_STREAMS;
  }

  /** Removes a stream whose page has gone. */
  synchronized void forget(OpenPage stream) {
    streams.remove(stream);
  }

  /** Returns the number of open streams. */
  synchronized int count() {
    return streams.size();
  }

  /** Returns the version of the view. */
  long version() {
    return node.members().version();
  }

  private void changed() {
    onChange.run();
    scheduleSignal();
  }

  private synchronized void scheduleSignal() {
    if (!closed && !signalScheduled && !streams.isEmpty()) {
      schedule(this::sendSignals, Math.max(0, lastSignal + SPACING.toNanos() - System.nanoTime()));
      signalScheduled = true;
    }
  }

  private void schedule(Runnable task, long delay) {
    thread.after(task, Duration.ofNanos(delay));
  }

  private void sendSignals() {
    List<OpenPage> all;
    synchronized (this) {
      signalScheduled = false;
      lastSignal = System.nanoTime();
      all = List.copyOf(streams.keySet());
    }
    long version = version();
    all.forEach(stream -> sendSignal(stream, version));
  }

  private void sendSignal(OpenPage stream, long version) {
    send(stream, () -> stream.signal(version));
  }

  private void sendHeartbeats() {
    long now = System.nanoTime();
    for (Map.Entry<OpenPage, Long> stream : entries()) {
      if (stream.getValue() - now <= 0) {
        forget(stream.getKey());
        send(stream.getKey(), stream.getKey()::end);
      } else {
        send(stream.getKey(), stream.getKey()::beat);
      }
    }
    synchronized (this) {
      heartbeatScheduled = !closed && !streams.isEmpty();
      if (heartbeatScheduled) {
        schedule(this::sendHeartbeats, heartbeatInterval.toNanos());
      }
    }
  }

  private synchronized List<Map.Entry<OpenPage, Long>> entries() {
    return streams.entrySet().stream()
        .map(entry -> Map.entry(entry.getKey(), entry.getValue()))
        .toList();
  }

  private void send(OpenPage stream, Sending sending) {
    try {
      sending.send();
    } catch (IOException | RuntimeException e) {
      forget(stream); // the page was closed, or will open a new stream
    }
  }

  /** Ends the streams before the web server begins to wait for open requests. */
  @Override
  public void onApplicationEvent(ContextClosedEvent event) {
    if (context.equals(event.getApplicationContext())) { // child contexts publish theirs here, too
      destroy();
    }
  }

  @Override
  public void destroy() {
    subscription.close();
    List<OpenPage> all;
    synchronized (this) {
      closed = true;
      all = List.copyOf(streams.keySet());
      streams.clear();
    }
    thread.stopAfterCurrentTask();
    all.forEach(stream -> send(stream, stream::end));
  }

  private final class Listener implements MembershipListener {

    @Override
    public void onEvent(MembershipEvent event, Membership view) {
      changed();
    }

    @Override
    public void onResync(Membership view, int dropped) {
      changed();
    }
  }

  /** Sends something to a page. Fails if the page has gone. */
  @FunctionalInterface
  private interface Sending {
    void send() throws IOException;
  }
}
