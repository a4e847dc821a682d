package io.quorate.trunk.pem;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * A process's own certificates and key, and the certificates that it trusts.
 *
 * @param trusted empty if the other end needs no certificate
 */
public record Credentials(
    List<X509Certificate> chain, PrivateKey key, List<X509Certificate> trusted) {

  /** Those of the trusted ones that vouch for the chain. */
  private List<X509Certificate> signers() {
    return trusted.stream()
        .filter(signer -> chain.stream().anyMatch(each -> vouchesFor(signer, each)))
        .toList();
  }

  private static boolean vouchesFor(X509Certificate signer, X509Certificate certificate) {
    try {
      certificate.verify(signer.getPublicKey());
      return true;
    } catch (GeneralSecurityException _) {
      return signer.equals(certificate);
    }
  }

  /** True if a peer with the same trusted certificates would accept the chain. */
  public boolean isSelfTrusted() {
    return !signers().isEmpty();
  }

  /** When the first certificate of the chain expires. */
  Instant chainEnd() {
    return Collections.min(ends(chain));
  }

  /** When the authority expires. An old one that is still listed beside it does not count. */
  Instant authorityEnd() {
    List<X509Certificate> signers = signers();
    return trusted.isEmpty()
        ? Instant.MAX
        : Collections.max(ends(signers.isEmpty() ? trusted : signers));
  }

  /** Without the key, which must stay out of logs. */
  @Override
  public String toString() {
    return "the credentials of " + chain.getFirst().getSubjectX500Principal();
  }

  private static List<Instant> ends(List<X509Certificate> certificates) {
    return certificates.stream().map(each -> each.getNotAfter().toInstant()).toList();
  }
}
