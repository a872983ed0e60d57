package measured;

import io.micrometer.core.instrument.MeterRegistry;
import java.lang.management.ManagementFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationContext;

/** An empty application that prints what its start has cost. */
@SpringBootApplication
public class Measured {

  public static void main(String[] args) {
    ApplicationContext context = SpringApplication.run(Measured.class, args);
    System.out.printf(
        "Cost: cpuMillis=%d wallMillis=%d classes=%d beans=%d meters=%d%n",
        ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis(),
        ManagementFactory.getRuntimeMXBean().getUptime(),
        ManagementFactory.getClassLoadingMXBean().getLoadedClassCount(),
        context.getBeanDefinitionCount(),
        context.getBean(MeterRegistry.class).getMeters().size());
    System.out.println("End of the figures");
  }
}
