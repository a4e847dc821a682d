package io.quorate.trunk.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/** A trunk's own certificates, and those that it trusts. */
final class Credentials {

  private final List<X509Certificate> chain;
  private final List<X509Certificate> trusted;

  /** Those of the trusted ones that vouch for the chain. */
  private final List<X509Certificate> signers;

  Credentials(List<X509Certificate> chain, List<X509Certificate> trusted) {
    this.chain = chain;
    this.trusted = trusted;
    this.signers =
        trusted.stream()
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
  boolean isSelfTrusted() {
    return !signers.isEmpty();
  }

  /** When the first certificate of the chain expires. */
  Instant chainEnd() {
    return Collections.min(ends(chain));
  }

  /** When the authority expires. An old one that is still listed beside it does not count. */
  Instant authorityEnd() {
    return Collections.max(ends(isSelfTrusted() ? signers : trusted));
  }

  private static List<Instant> ends(List<X509Certificate> certificates) {
    return certificates.stream().map(each -> each.getNotAfter().toInstant()).toList();
  }
}
