package io.gossip.spring.settings.store;

import io.gossip.membership.OneLine;
import java.io.IOException;

/** The content of a settings file is refused. The file has not been changed. */
final class DamagedFileException extends IOException {
  private static final long serialVersionUID = 1L;

  DamagedFileException(int line, String reason) {
    super("line " + line + ": " + OneLine.of(reason));
  }
}
