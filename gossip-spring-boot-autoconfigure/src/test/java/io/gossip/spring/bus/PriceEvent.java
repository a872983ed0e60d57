package io.gossip.spring.bus;

import org.springframework.cloud.bus.event.RemoteApplicationEvent;

/** An event as applications write it. The converter of Bus 5.0 cannot read it. */
public final class PriceEvent extends RemoteApplicationEvent {

  private static final long serialVersionUID = 1L;

  private final String item;

  PriceEvent() {
    this.item = "";
  }

  public PriceEvent(Object source, String originService, String destination, String item) {
    super(source, originService, DEFAULT_DESTINATION_FACTORY.getDestination(destination));
    this.item = item;
  }

  public String getItem() {
    return item;
  }
}
