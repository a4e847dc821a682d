package io.quorate.trunk;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslClosedEngineException;
import java.net.SocketException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the failures of Java's TLS are counted and logged. */
final class TlsFailuresTest {

  private static String refusal(SSLException failure) {
    RefusalException refusal = RefusalException.from(new DecoderException(failure));
    return refusal == null ? "none" : refusal.kind.label() + ": " + refusal.getMessage();
  }

  @ParameterizedTest
  @CsvSource({
    "Received fatal alert: certificate_required, wrong certificate: it does not accept",
    "Received fatal alert: bad_certificate, wrong certificate: it does not accept",
    "Received fatal alert: unknown_ca, wrong certificate: it does not accept",
    "Empty client certificate chain, wrong certificate: Empty",
    "Received fatal alert: protocol_version, wrong protocol",
    "no cipher suites in common, wrong protocol"
  })
  void aFailedHandshakeBlamesACertificateOnlyIfItIsAboutOne(String message, String refusal) {
    assertThat(refusal(new SSLHandshakeException(message))).startsWith(refusal);
  }

  @Test
  void anExpiredCertificateIsNotOfAnotherAuthority() {
    Throwable expired = new CertPathValidatorException("", null, null, -1, BasicReason.EXPIRED);

    assertThat(refusal(new SSLHandshakeException("too old", new CertificateException(expired))))
        .isEqualTo("wrong certificate: too old");
  }

  @Test
  void aDamagedRecordOrALostConnectionIsNoFaultOfACertificate() {
    assertThat(refusal(new SSLException("Tag mismatch"))).startsWith("malformed frame");
    assertThat(refusal(new SslClosedEngineException("closed already"))).isEqualTo("none");
    assertThat(refusal(new SSLException("reset", new SocketException()))).isEqualTo("none");
  }
}
