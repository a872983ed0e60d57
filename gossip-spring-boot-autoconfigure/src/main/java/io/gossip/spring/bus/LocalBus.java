package io.gossip.spring.bus;

import io.gossip.membership.NodeId;
import java.util.function.Consumer;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.cloud.bus.ServiceMatcher;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;

/**
 * The receiving side of the bus in this application.
 *
 * @param consumer publishes an event to the listeners, with its ack and its trace
 * @param matcher decides whether an event is addressed to this application
 * @param id the id of this application
 */
public record LocalBus(
    Consumer<RemoteApplicationEvent> consumer, ServiceMatcher matcher, BusId id) {

  /**
   * Makes the origin of an event of another member differ from the id of this application. The bus
   * ignores events with its own id, which instances with the same configuration may share.
   */
  void markAsRemote(RemoteApplicationEvent event, NodeId publisher) {
    if (id.isOrigin(event, matcher)) {
      new DirectFieldAccessor(event)
          .setPropertyValue("originService", event.getOriginService() + BusId.suffix(publisher));
    }
  }
}
