package io.gossip.spring.lane;

import io.micrometer.context.ThreadLocalAccessor;
import org.jspecify.annotations.Nullable;

/**
 * Lets Micrometer's context propagation take the lane to other threads, and to and from Reactor.
 * That library finds this class as a service.
 */
public final class LaneAccessor implements ThreadLocalAccessor<String> {

  /** Creates the accessor. */
  public LaneAccessor() {}

  @Override
  public Object key() {
    return Lane.KEY;
  }

  @Override
  public @Nullable String getValue() {
    return Lane.current();
  }

  @Override
  public void setValue(String lane) {
    Lane.swap(lane);
  }

  @Override
  public void setValue() {
    Lane.swap(null);
  }
}
