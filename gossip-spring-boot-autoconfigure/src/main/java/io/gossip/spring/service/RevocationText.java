package io.gossip.spring.service;

import io.gossip.revocation.Revocation;
import java.util.Locale;
import java.util.stream.Stream;

/** Puts revocations into words. */
public final class RevocationText {

  private RevocationText() {}

  /** Returns a sentence such as "member stock-1 is revoked until 2027-01-01T00:00:00Z". */
  public static String sentence(Revocation revocation) {
    return subject(revocation) + " is revoked until " + revocation.until();
  }

  /** Returns kind and subject, such as "member stock-1". */
  public static String subject(Revocation revocation) {
    return name(revocation.kind()) + " " + revocation.subject();
  }

  /** Returns the name of a kind in the endpoint and in the file. */
  public static String name(Revocation.Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  /**
   * Returns the kind of a name.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static Revocation.Kind kind(String name) {
    return Stream.of(Revocation.Kind.values())
        .filter(kind -> kind.name().equalsIgnoreCase(name))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "kind must be member, certificate or serial, but was '" + name + "'"));
  }
}
