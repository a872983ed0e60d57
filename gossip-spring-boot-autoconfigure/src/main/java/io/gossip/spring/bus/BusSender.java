package io.gossip.spring.bus;

import io.gossip.message.MessageRefusedException;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.cloud.bus.BusBridge;
import org.springframework.cloud.bus.RemoteApplicationEventListener;
import org.springframework.cloud.bus.ServiceMatcher;
import org.springframework.cloud.bus.endpoint.AbstractBusEndpoint;
import org.springframework.cloud.bus.event.AckRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.core.PriorityOrdered;

/**
 * Sends the events of this application before other listeners get them. So an event that is refused
 * has no effect here either, and a slow refresh here does not delay the other members.
 */
public final class BusSender extends RemoteApplicationEventListener implements PriorityOrdered {

  private final ServiceMatcher matcher;
  private final BusBridge bridge;
  private final BusId id;

  /** Creates the listener, which replaces that of the bus. */
  public BusSender(ServiceMatcher matcher, BusBridge bridge, BusId id) {
    super(matcher, bridge);
    this.matcher = matcher;
    this.bridge = bridge;
    this.id = id;
  }

  @Override
  public void onApplicationEvent(RemoteApplicationEvent event) {
    if (event instanceof AckRemoteApplicationEvent || !id.isOrigin(event, matcher)) {
      return;
    }
    try {
      bridge.send(event);
    } catch (BusEventRefusedException e) {
      throw forCaller(event, e);
    } catch (MessageRefusedException e) {
      throw e.reason() == MessageRefusedException.Reason.TOO_LARGE ? forCaller(event, e) : e;
    }
  }

  @Override
  public boolean supportsAsyncExecution() {
    return false;
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  private static RuntimeException forCaller(
      RemoteApplicationEvent event, RuntimeException refusal) {
    return event.getSource() instanceof AbstractBusEndpoint ? BadRequest.of(refusal) : refusal;
  }

  /** A class of its own, because Actuator is optional. */
  private static final class BadRequest {
    static RuntimeException of(RuntimeException refusal) {
      String reason = String.valueOf(refusal.getMessage());
      return new InvalidEndpointRequestException(reason, reason, refusal);
    }
  }
}
