package io.gossip.spring.actuate.dashboard;

import org.jspecify.annotations.Nullable;
import org.springframework.util.MimeType;

/** Creates the responses of the dashboard for one web framework. */
interface Web {

  /** Returns a response with these bytes. */
  Object bytes(byte[] bytes, MimeType type);

  /** Returns an event stream; {@code null} if no further one can be opened. */
  @Nullable Object stream(ViewChanges signals);
}
