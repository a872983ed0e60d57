package measured;

import io.micrometer.core.instrument.MeterRegistry;
import java.lang.management.ManagementFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationContext;

/** An empty application that prints what its start has cost. */
@SpringBootApplication
public class Measured {

  public static void main(String[] args) throws InterruptedException {
    ApplicationContext context = SpringApplication.run(Measured.class, args);
    long wallMillis = ManagementFactory.getRuntimeMXBean().getUptime();
    Thread.sleep(1000); // clients register in the background, which counts too
    long cpuMillis = ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
    long classes = ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount();
    System.gc();
    System.out.printf(
        "Cost: cpuMillis=%d wallMillis=%d classes=%d heapKilobytes=%d beans=%d meters=%d%n",
        cpuMillis,
        wallMillis,
        classes,
        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / 1000,
        context.getBeanDefinitionCount(),
        context.getBean(MeterRegistry.class).getMeters().size());
    System.out.println("End of the figures");
  }
}
