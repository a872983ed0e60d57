package io.gossip.spring.actuate.dashboard;

import java.io.IOException;

/** The event stream to one open page. Two threads never use it at the same time. */
interface OpenPage {

  /** Name of the events. */
  String EVENT = "view";

  /** How long a browser waits before it opens a stream again that has ended. */
  long RETRY_MILLIS = 500;

  /** Tells the page that the view has changed. */
  void signal(long version) throws IOException;

  /** Sends an empty comment while nothing changes. This fails if the page has gone. */
  void beat() throws IOException;

  /** Ends the stream. */
  void end();
}
