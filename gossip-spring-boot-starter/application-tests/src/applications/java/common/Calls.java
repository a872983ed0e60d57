package common;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** Calls of the partner that need no library, and no module but {@code java.base}. */
public final class Calls {

  private Calls() {}

  /** Asks an instance for its name, and prints the answer. */
  public static void printName(URI instance) throws IOException {
    try (InputStream body = instance.resolve("/name").toURL().openStream()) {
      System.out.println("answer: " + new String(body.readAllBytes(), StandardCharsets.UTF_8));
    }
  }
}
