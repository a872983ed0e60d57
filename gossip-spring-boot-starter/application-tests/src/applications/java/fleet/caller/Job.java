package fleet.caller;

import fleet.Client;
import fleet.Console;
import fleet.Ledger;
import jakarta.annotation.PreDestroy;
import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.stereotype.Component;

/** Calls stock during the stop, until the test ends it. The property load.job says from where. */
@Component
@EnableScheduling
@ConditionalOnProperty("load.job")
class Job {

  private final String place;
  private final Client client;
  private final Executor executor;
  private final TaskScheduler scheduler;

  Job(
      @Value("${load.job}") String place,
      Client client,
      @Qualifier("applicationTaskExecutor") Executor executor,
      TaskScheduler scheduler) {
    this.place = place;
    this.client = client;
    this.executor = executor;
    this.scheduler = scheduler;
  }

  void begin() {
    if (place.equals("EXECUTOR")) {
      executor.execute(this::call);
    } else if (place.equals("SCHEDULER")) {
      scheduler.schedule(this::call, Instant.now());
    }
  }

  @PreDestroy
  void end() {
    if (place.equals("PRE_DESTROY")) {
      call();
    }
  }

  private void call() {
    try {
      for (int i = 0; !Console.END_OF_JOB.await(200, TimeUnit.MILLISECONDS); i++) {
        String id = ProcessHandle.current().pid() + "-job-" + i;
        Ledger.note("BEGAN", id, "JOB");
        try {
          client.get("/stock/price?id=" + id, 0);
          Ledger.note("SUCCEEDED", id, "");
        } catch (Exception e) {
          Ledger.note("FAILED", id, e);
        }
      }
    } catch (InterruptedException e) {
      Ledger.note("DAMAGED", "-", "its job was interrupted");
    }
  }
}
