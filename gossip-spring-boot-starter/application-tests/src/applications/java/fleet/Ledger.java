package fleet;

/** What happens to each request, as lines of the output. The test's class Ledger reads them. */
public final class Ledger {

  private Ledger() {}

  public static void note(String event, String id, Object detail) {
    String text = String.valueOf(detail).replace('\n', ' ');
    System.out.println(
        "#ledger " + System.currentTimeMillis() + " " + event + " " + id + " " + text);
  }

  public static void ready() {
    note("READY", "-", "");
  }
}
