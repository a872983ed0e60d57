package fleet.stock;

import fleet.Console;
import fleet.Orders;
import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.ExecutionException;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** An instance that only answers. */
@SpringBootApplication
@EnableScheduling
@RestController
@Import(Orders.class)
public class Stock {

  private final TaskScheduler scheduler;

  Stock(TaskScheduler scheduler) {
    this.scheduler = scheduler;
  }

  public static void main(String[] args) throws IOException {
    Console.serve(SpringApplication.run(Stock.class, args), () -> {});
  }

  /** Works only while the application is whole. */
  @GetMapping("/stock/scheduled")
  String scheduled() throws ExecutionException, InterruptedException {
    scheduler.schedule(() -> {}, Instant.now()).get();
    return "done";
  }
}
