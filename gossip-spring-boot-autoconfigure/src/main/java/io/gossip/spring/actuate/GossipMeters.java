package io.gossip.spring.actuate;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.List;
import org.springframework.beans.factory.DisposableBean;

/** The meters of the node, its events and the calls of the application, as one bean. */
public record GossipMeters(List<MeterBinder> parts) implements MeterBinder, DisposableBean {

  @Override
  public void bindTo(MeterRegistry registry) {
    for (MeterBinder part : parts) {
      part.bindTo(registry);
    }
  }

  @Override
  public void destroy() throws Exception {
    for (MeterBinder part : parts) {
      if (part instanceof AutoCloseable subscribed) {
        subscribed.close();
      }
    }
  }
}
