package io.gossip.internal.delivery;

import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.NodeId;
import io.gossip.membership.Problem;
import io.gossip.netty.ShellStats;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the latest view, which any thread may read, and delivers the events to the listeners: in
 * order, one at a time, and never on the I/O thread. It stays the same across stops and starts of
 * the node.
 */
public final class EventDispatcher {

  /*
   * There is at most one thread for each listener with waiting events, so that a listener that
   * blocks delays only itself. Ten seconds after the last event there is none.
   */
  private static final long KEEP_ALIVE_SECONDS = 10;

  private static final Logger log = LoggerFactory.getLogger(EventDispatcher.class);

  private final String threadName;
  private final int capacity;
  private final ShellStats stats;
  private final CopyOnWriteArrayList<Mailbox> mailboxes = new CopyOnWriteArrayList<>();
  private final List<CallQueue> queues = new CopyOnWriteArrayList<>();
  private final AtomicInteger threads = new AtomicInteger();
  private volatile @Nullable ThreadPoolExecutor executor;
  private volatile Membership view;
  private int runs;

  /** The events for listeners that subscribe later; {@code null} for none. Guarded by this. */
  private @Nullable Mailbox kept;

  /** Whether the last delivery found no thread for some listener. */
  private volatile boolean isStuck;

  /**
   * Creates a dispatcher that shows {@code view} until the first start.
   *
   * @param capacity events that may wait for one listener
   */
  public EventDispatcher(String threadName, int capacity, ShellStats stats, Membership view) {
    this.threadName = threadName;
    this.capacity = capacity;
    this.stats = stats;
    this.view = view;
  }

  /** Returns the latest view. */
  public Membership view() {
    return view;
  }

  /** Returns how many events wait for the slowest listener. */
  public int waiting() {
    int most = 0;
    for (Mailbox mailbox : mailboxes) {
      most = Math.max(most, mailbox.queue.waiting());
    }
    return most;
  }

  /** Returns the listeners that do not return, as of this {@link System#nanoTime}. */
  public List<Problem> blockedListeners(long now) {
    NodeId id = view.self().id();
    return queues.stream()
        .map(queue -> queue.watch.check(now, id, queue.waiting()))
        .filter(Objects::nonNull)
        .toList();
  }

  /** Calls a listener of this class for each event from now on. */
  public Mailbox subscribe(
      Class<?> listener,
      BiConsumer<MembershipEvent, Membership> onEvent,
      ObjIntConsumer<Membership> onResync) {
    Mailbox mailbox = new Mailbox(listener, onEvent, onResync, capacity, stats);
    synchronized (this) {
      if (kept != null) {
        mailbox.addAll(kept);
      }
      queues.add(mailboxes.size(), mailbox.queue); // membership gets its thread before the add-ons
      mailboxes.add(mailbox);
    }
    deliver();
    return mailbox;
  }

  /** Begins or ends to keep events for listeners that subscribe later. */
  public void keepEvents(boolean keeps) {

    synchronized (this) {
      kept =
          keeps
              ? new Mailbox(
                  Mailbox.class, (event, after) -> {}, (from, lost) -> {}, capacity, stats)
              : null;
    }
  }

  /** Ends the calls of a listener; a call in progress still finishes. */
  public void unsubscribe(Mailbox mailbox) {
    mailbox.close();
    synchronized (this) {
      mailboxes.remove(mailbox);
      queues.remove(mailbox.queue);
    }
  }

  /**
   * Returns a new queue for the calls of a listener of this class. {@link #deliver} starts them.
   */
  public CallQueue addQueue(Class<?> listener) {
    CallQueue queue = new CallQueue(listener, stats);
    queues.add(queue);
    return queue;
  }

  public void removeQueue(CallQueue queue) {
    queues.remove(queue);
    queue.clear();
  }

  /**
   * Runs a task of the application: on a listener thread, or on this thread if the node has
   * stopped.
   */
  public void execute(Runnable task) {
    Executor current = executor;
    if (current != null) {
      try {
        current.execute(task);
        return;
      } catch (RejectedExecutionException e) {
        log.debug("The gossip node stops; its last task runs on {}", Thread.currentThread(), e);
      }
    }
    task.run();
  }

  /** Begins a run of the node. */
  public void open() {
    open(task -> new DeliveryThread(this, task, threadName + threads.incrementAndGet()));
  }

  void open(ThreadFactory factory) {
    executor =
        new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            KEEP_ALIVE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            factory);
  }

  /**
   * Waits until each listener has had its waiting calls. A listener that calls this method does not
   * wait.
   *
   * @return {@code false} if the time was too short
   */
  public boolean awaitListeners(long nanos) {
    long deadline = System.nanoTime() + nanos;
    try {
      for (CallQueue queue : isOwnThread() ? List.<CallQueue>of() : queues) {
        if (!queue.awaitIdle(deadline)) {
          return false;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return true;
  }

  private boolean isOwnThread() {
    return Thread.currentThread() instanceof DeliveryThread thread && thread.owner == this;
  }

  /**
   * Ends a run of the node. Waiting events are still delivered, then the threads end.
   *
   * @param nanos longest wait for the threads; a listener that calls this method does not wait
   */
  public void close(long nanos) {
    ThreadPoolExecutor ended = executor;
    if (ended == null) {
      return;
    }
    ended.shutdown();
    if (isOwnThread()) {
      return;
    }
    try {
      if (!ended.awaitTermination(nanos, TimeUnit.NANOSECONDS)) {
        log.warn(
            "A listener is still busy; the gossip node stops without waiting for it any longer. If the"
                + " process ends, its work is cut off, and the events and messages that still wait ({})"
                + " are not handled. Its thread is one of {}*",
            queues.stream().mapToInt(CallQueue::waiting).sum(),
            threadName);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Shows the first view of a new run, in which the node knows no other member yet. Listeners of an
   * earlier run start over from this view.
   */
  public void begin(Membership first) {
    view = first;
    if (runs++ == 0) {
      return;
    }
    for (Mailbox mailbox : mailboxes) {
      mailbox.resync(first);
    }
    deliver();
  }

  public void show(Membership latest) {
    view = latest;
  }

  /** Queues the events that led to the latest view, and starts their delivery. */
  public void publish(List<MembershipEvent> events) {
    synchronized (this) {
      for (MembershipEvent event : events) {
        for (Mailbox mailbox : mailboxes) {
          mailbox.offer(event, view);
        }
        if (kept != null) {
          kept.offer(event, view);
        }
      }
    }
    deliver();
  }

  /** Starts the delivery of waiting events. Events that cannot be delivered now go on waiting. */
  public void deliver() {
    Executor current = executor;
    if (current == null) {
      return;
    }
    try {

      queues.forEach(queue -> queue.deliverOn(current));
      isStuck = false;
    } catch (OutOfMemoryError e) {
      if (!isStuck) {
        log.error(
            "Cannot create a thread for a membership listener; its events wait. Check the limit on"
                + " threads and the memory of this process",
            e);
      }
      isStuck = true;
    }
  }

  /** Returns whether the last delivery found no thread for some listener. */
  public boolean isStuck() {
    return isStuck;
  }

  private static final class DeliveryThread extends Thread {

    private final EventDispatcher owner;

    DeliveryThread(EventDispatcher owner, Runnable task, String name) {
      super(task, name);
      this.owner = owner;
      setDaemon(true);
    }
  }
}
