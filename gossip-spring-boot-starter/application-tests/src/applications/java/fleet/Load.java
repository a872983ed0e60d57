package fleet;

import java.util.Random;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.core.env.Environment;
import org.springframework.core.task.VirtualThreadTaskExecutor;

/** Makes the calls that the property load.works names, without end, and keeps their ledger. */
public final class Load {

  private enum Work {
    QUICK(1, 100),
    BURST(80, 12_000),
    LONG(1, 2_000),
    REDIRECT(16, 10_000),
    UPLOAD(1, 2_000),
    STREAM(1, 3_000),
    LARGE(1, 3_000),
    LANE(1, 500);

    final int atOnce;
    final long millisBetween;

    Work(int atOnce, long millisBetween) {
      this.atOnce = atOnce;
      this.millisBetween = millisBetween;
    }
  }

  private interface Call {
    void make(String id) throws Exception;
  }

  private static final int LINES = 200;

  /** The watchdog interrupts a long call that is this late. */
  private static final long PATIENCE_MILLIS = 15_000;

  private final AtomicLong numbers = new AtomicLong();
  private final Client client;
  private final Random random;
  private final Executor workers;
  private final boolean hasWatchdog;

  private Load(Client client, Environment settings) {
    this.client = client;
    random = new Random(settings.getRequiredProperty("load.seed", Long.class));
    hasWatchdog = settings.getProperty("load.watchdog", Boolean.class, false);
    workers =
        settings.getProperty("spring.threads.virtual.enabled", Boolean.class, false)
            ? new VirtualThreadTaskExecutor()
            : Executors.newCachedThreadPool();
  }

  public static void start(Client client, Environment settings) {
    Load load = new Load(client, settings);
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    for (Work work : settings.getRequiredProperty("load.works", Work[].class)) {
      timer.scheduleWithFixedDelay(
          () -> load.begin(work), 0, work.millisBetween, TimeUnit.MILLISECONDS);
    }
  }

  private void begin(Work work) {
    for (int i = 0; i < work.atOnce; i++) {
      String id = ProcessHandle.current().pid() + "-" + numbers.incrementAndGet();
      int millis = random.nextInt(3_000, 25_000);
      Call call = draw(work, millis);
      workers.execute(() -> make(work, id, call, millis));
    }
  }

  private Call draw(Work work, int millis) {
    boolean heads = random.nextBoolean();
    return switch (work) {
      case QUICK -> quick();
      case LANE ->
          id -> InLane.call(() -> expect(1, client.get("/stock/price?lane=ada&id=" + id, 0)));
      case BURST -> order(1_000, 200);
      case LONG -> order(millis, 200);
      case REDIRECT -> order(9_000, heads ? 302 : 303);
      case UPLOAD -> id -> client.breakOffUpload("/stock/orders?millis=0&status=200&id=" + id);
      case STREAM -> items(millis / 250, 20, 250, 0);
      case LARGE -> items(LINES, millis % 8 == 0 ? 30_000 : 1_000, 0, heads ? 60 : 150);
    };
  }

  private Call quick() {
    return switch (random.nextInt(3)) {
      case 0 -> order(0, 200);
      case 1 -> id -> client.put("/stock/price?id=" + id);
      default ->
          id -> {
            Ledger.note("GETS", id, "");
            expect(1, client.get("/stock/price?id=" + id, 0));
          };
    };
  }

  private Call order(int millis, int status) {
    return id -> {
      Ledger.note("POSTS", id, "");
      client.post("/stock/orders?millis=" + millis + "&status=" + status + "&id=" + id);
    };
  }

  private Call items(int count, int width, int millisToSend, int millisToRead) {
    String path = "/stock/items?count=" + count + "&width=" + width + "&millis=" + millisToSend;
    return id -> expect(count, client.get(path + "&id=" + id, millisToRead));
  }

  private static void expect(long lines, long actual) {
    if (actual != lines) {
      throw new IllegalStateException(actual + " of " + lines + " lines");
    }
  }

  private void make(Work work, String id, Call call, int millis) {
    Ledger.note("BEGAN", id, work);
    Watchdog watchdog =
        hasWatchdog && work == Work.LONG ? new Watchdog(millis + PATIENCE_MILLIS) : null;
    StringBuilder failure = new StringBuilder();
    try {
      call.make(id);
    } catch (Exception e) {
      for (Throwable cause = e; cause != null; cause = cause.getCause()) {
        failure.append(cause).append("; ");
      }
    }
    boolean wasInterrupted = watchdog != null && watchdog.end();
    boolean hasFlag = Thread.interrupted();
    if (wasInterrupted ? !hasFlag && failure.indexOf("InterruptedException") < 0 : hasFlag) {
      Ledger.note("DAMAGED", id, hasFlag ? "a foreign interrupt" : "its interrupt is lost");
    }
    Ledger.note(
        wasInterrupted ? "GIVEN_UP" : failure.isEmpty() ? "SUCCEEDED" : "FAILED", id, failure);
  }
}
