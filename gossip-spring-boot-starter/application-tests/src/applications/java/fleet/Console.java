package fleet;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ApplicationContext;

/** Does what the test says on the standard input. */
public final class Console {

  /** Opens when a job that outlasts the stop may end. */
  public static final CountDownLatch END_OF_JOB = new CountDownLatch(1);

  private Console() {}

  /** Says that the application is ready, and never returns while the test runs. */
  public static void serve(ApplicationContext context, Runnable beginCalls) throws IOException {
    Ledger.ready();
    BufferedReader input =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      switch (line) {
        case "refresh" -> {
          context.getBean(ContextRefresher.class).refreshEnvironment();
          System.out.println("#refreshed");
        }
        case "end of job" -> END_OF_JOB.countDown();
        default -> beginCalls.run();
      }
    }
  }
}
