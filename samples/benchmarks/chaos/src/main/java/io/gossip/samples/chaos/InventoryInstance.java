package io.gossip.samples.chaos;

import io.gossip.samples.quickstart.inventory.InventoryApplication;
import jakarta.servlet.Filter;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;

/** The quickstart's inventory, which also reports when it is ready. */
public class InventoryInstance {

  private static volatile long workMillis;

  /**
   * Starts the application with the settings of the quickstart's inventory.yml. Each call takes
   * {@code --work-millis} longer; a line on standard input replaces that number.
   */
  public static void main(String[] args) {
    Parent.endWithParent();
    workMillis =
        new SpringApplicationBuilder(InventoryApplication.class, InventoryInstance.class)
            .properties("spring.config.name=inventory")
            .run(args)
            .getEnvironment()
            .getProperty("work-millis", Long.class, 0L);
    new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
        .lines()
        .forEach(line -> workMillis = Long.parseLong(line));
  }

  @Bean
  Filter work() {
    return (request, response, chain) -> {
      ProcessGroup.pause(workMillis);
      chain.doFilter(request, response);
    };
  }

  @EventListener
  void available(AvailabilityChangeEvent<ReadinessState> event) {
    if (event.getState() == ReadinessState.ACCEPTING_TRAFFIC) {
      Line.report(Line.READY, Line.now());
    }
  }
}
