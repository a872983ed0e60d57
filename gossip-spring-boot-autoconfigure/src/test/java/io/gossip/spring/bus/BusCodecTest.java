package io.gossip.spring.bus;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import tools.jackson.databind.module.SimpleModule;

class BusCodecTest {

  private static final String IN_BERLIN = "2027-01-02T00:30+01:00[Europe/Berlin]";
  private static final String WITH_OFFSET = "2027-01-02T00:30+01:00";

  static final class SaleEvent extends RemoteApplicationEvent {
    private static final long serialVersionUID = 1L;

    public ZonedDateTime begins = ZonedDateTime.parse("2000-01-01T00:00Z");
    public OffsetDateTime ends = begins.toOffsetDateTime();

    SaleEvent() {
      super(new Object(), "shop", DEFAULT_DESTINATION_FACTORY.getDestination("**"));
    }
  }

  @Test
  void timesKeepTheirZoneAndOffset() {
    DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
    beans.registerSingleton("events", new SimpleModule().registerSubtypes(SaleEvent.class));
    BusCodec codec = new BusCodec(beans);
    SaleEvent sent = new SaleEvent();
    sent.begins = ZonedDateTime.parse(IN_BERLIN);
    sent.ends = OffsetDateTime.parse(WITH_OFFSET);

    SaleEvent received = (SaleEvent) codec.read(codec.write(sent));

    assertThat(received.begins).hasToString(IN_BERLIN);
    assertThat(received.ends).hasToString(WITH_OFFSET);
  }
}
