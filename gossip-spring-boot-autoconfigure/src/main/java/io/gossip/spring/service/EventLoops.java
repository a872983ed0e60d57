package io.gossip.spring.service;

import io.netty.util.concurrent.FastThreadLocalThread;
import org.springframework.util.ClassUtils;
import reactor.core.scheduler.Schedulers;

/** Recognizes the threads of Netty and Reactor that must never wait. */
public final class EventLoops {

  private static final boolean REACTOR =
      ClassUtils.isPresent("reactor.core.scheduler.Schedulers", EventLoops.class.getClassLoader());

  private EventLoops() {}

  /** Returns whether the current thread is one of them. */
  public static boolean isCurrentThread() {
    return Thread.currentThread() instanceof FastThreadLocalThread
        || (REACTOR && Schedulers.isInNonBlockingThread());
  }
}
