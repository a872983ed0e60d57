package io.gossip.revocation;

import io.gossip.membership.NodeId;
import io.gossip.membership.OneLine;
import java.math.BigInteger;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/**
 * A member or a certificate that must not serve.
 *
 * @param until when the revocation ends by itself
 */
public record Revocation(Kind kind, String subject, Instant until) {

  /** What the subject of a revocation is. */
  public enum Kind {
    /** A node id. With a star at its end, all ids that begin like it. */
    MEMBER,
    /** The SHA-256 fingerprint of a certificate, in hexadecimal digits with or without colons. */
    CERTIFICATE,
    /** The serial number of a certificate of any issuer, written like a fingerprint. */
    SERIAL;

    /**
     * Returns the one spelling of a subject.
     *
     * @throws IllegalArgumentException if it is not valid
     */
    public String normalize(String subject) {
      String digits = subject.replace(":", "").toLowerCase(Locale.ROOT);
      return switch (this) {
        case MEMBER -> {
          require(
              NodeId.isValid(subject.replaceFirst("\\*$", "")),
              subject,
              "a node id, or the beginning of ids and a star");
          yield subject;
        }
        case CERTIFICATE -> {
          require(
              digits.matches("[0-9a-f]{64}"),
              subject,
              "a SHA-256 fingerprint of 64 hexadecimal digits");
          yield digits;
        }
        case SERIAL -> {
          require(
              digits.matches("[0-9a-f]{1,64}"), subject, "a serial number in hexadecimal digits");
          yield new BigInteger(digits, 16).toString(16);
        }
      };
    }

    private static void require(boolean isValid, String subject, String rule) {
      if (!isValid) {
        throw new IllegalArgumentException(
            "the subject of this revocation must be "
                + rule
                + ", but was '"
                + OneLine.of(subject)
                + "'");
      }
    }
  }

  /** Checks the subject, and brings it into one spelling. */
  public Revocation {
    subject = kind.normalize(subject);
    until = until.truncatedTo(ChronoUnit.MILLIS);
  }

  /** Returns the revocation of a member. */
  public static Revocation member(String id, Instant until) {
    return new Revocation(Kind.MEMBER, id, until);
  }

  /** Returns the revocation of a certificate, until it expires. */
  public static Revocation certificate(X509Certificate certificate) {
    return new Revocation(
        Kind.CERTIFICATE,
        CertificateId.of(certificate).fingerprint(),
        certificate.getNotAfter().toInstant());
  }
}
