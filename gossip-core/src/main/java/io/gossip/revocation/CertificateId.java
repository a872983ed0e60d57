package io.gossip.revocation;

import io.gossip.membership.Member;
import io.gossip.membership.Sha256;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The fingerprint and the serial number of a certificate, as revocations name them. */
public record CertificateId(String fingerprint, String serial) {

  private static final String STATE_KEY = "gossip.certificate";

  /** Returns the id of a certificate. */
  public static CertificateId of(X509Certificate certificate) {
    try {
      return new CertificateId(
          HexFormat.of().formatHex(Sha256.of(certificate.getEncoded())),
          certificate.getSerialNumber().abs().toString(16));
    } catch (CertificateEncodingException e) {
      throw new IllegalArgumentException("the certificate cannot be encoded", e);
    }
  }

  /** Returns the certificate that a member announces. */
  public static Optional<CertificateId> of(Member member) {
    String[] parts = member.state().getOrDefault(STATE_KEY, "").split(" ", -1);
    return parts.length < 2 ? Optional.empty() : Optional.of(new CertificateId(parts[0], parts[1]));
  }

  /** Returns the state with which a member announces this certificate. */
  public Map<String, @Nullable String> asState() {
    return Collections.singletonMap(STATE_KEY, fingerprint + " " + serial);
  }
}
