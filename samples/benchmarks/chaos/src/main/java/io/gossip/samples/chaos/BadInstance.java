package io.gossip.samples.chaos;

/** The rows of the comparison: what one of three instances does, and how it is called. */
enum BadInstance {
  ERRORS("answers 500", "20 600"),
  NOT_FOUND("answers 404 to everything, health too", "20 600"),
  SILENT("answers nothing", "20 600"),
  SILENT_ONE_WORKER("answers nothing; the caller has one worker, for 30 s", "worker 30"),
  HALF_HANG("lets half of its calls hang", "20 600"),
  COLD("is new, and cold for 20 s", "20 600"),
  REFUSES("refuses connections", "20 600"),
  KILLED("is killed under 500 calls a second (2,500 calls)", "500 2500"),
  LAST_OF_ZONE("is the last of the caller's zone, and answers 503 (100 calls)", "20 100");

  private final String title;
  private final String calls;

  BadInstance(String title, String calls) {
    this.title = title;
    this.calls = calls;
  }

  String title() {
    return title;
  }

  /** Returns the command for the {@link OrderCaller}. */
  String calls() {
    return calls;
  }
}
