package io.gossip.spring.support.tasks;

import org.springframework.context.SmartLifecycle;

/** A bean whose background work starts and stops with its context. It can be started again. */
public abstract class BackgroundLifecycle implements SmartLifecycle {

  protected final Background background;

  protected BackgroundLifecycle(String threadName) {
    this.background = new Background(threadName);
  }

  /** Begins the work, once for each start. */
  protected abstract void begin();

  @Override
  public void start() {
    if (background.start()) {
      begin();
    }
  }

  @Override
  public void stop() {
    background.stop();
  }

  @Override
  public boolean isRunning() {
    return background.isRunning();
  }
}
