package io.gossip.samples.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/** The troubles inside the application. A script turns one on by creating a file with its name. */
@Component
class Hooks {
  private final Path folder;

  Hooks(@Value("${drill.hooks}") String folder) {
    this.folder = Path.of(folder);
  }

  boolean isOn(String hook) {
    return Files.exists(folder.resolve(hook));
  }

  /** Returns whether a hook is on, and turns it off. */
  boolean takeIfOn(String hook) throws IOException {
    return Files.deleteIfExists(folder.resolve(hook));
  }

  void waitWhileOn(String hook) throws InterruptedException {
    while (isOn(hook)) {
      Thread.sleep(200);
    }
  }
}
