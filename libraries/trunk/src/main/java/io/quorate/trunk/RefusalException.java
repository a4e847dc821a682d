package io.quorate.trunk;

import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslClosedEngineException;
import io.quorate.trunk.wire.FrameException;
import java.io.IOException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertificateException;
import java.security.cert.PKIXReason;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** Ends a connection for a reason that is counted, logged, and reported to the other end. */
final class RefusalException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private static final Pattern CERTIFICATE_ALERT =
      Pattern.compile("Received fatal alert: (\\w*certificate|unknown_ca)");

  final Refusal kind;

  RefusalException(Refusal kind, String detail) {
    super(detail, null, false, false);
    this.kind = kind;
  }

  /** The refusal that a channel's failure amounts to; null if the other end is not to blame. */
  static @Nullable RefusalException from(Throwable failure) {
    String detail = String.valueOf(failure.getMessage());
    return switch (failure) {
      case RefusalException refusal -> refusal;
      case DecoderException wrapper when wrapper.getCause() instanceof SSLException cause ->
          from(cause);
      case NotSslRecordException _ ->
          new RefusalException(
              Refusal.WRONG_PROTOCOL, "it does not speak TLS, which this trunk requires");
      case SslClosedEngineException _ -> null;
      case SSLException tls -> ofTls(tls, detail);
      case FrameException frame -> new RefusalException(kindOf(frame), detail);
      default -> null;
    };
  }

  /** Java has no types for TLS alerts, so those about certificates are known by their names. */
  private static @Nullable RefusalException ofTls(SSLException failure, String detail) {
    Throwable cause = failure.getCause();
    if (cause instanceof CertificateException invalid) {
      return wrongCertificate(
          isOfAnotherAuthority(invalid)
              ? "its certificate is of another authority than those in the trust file"
              : detail);
    }
    if (CERTIFICATE_ALERT.matcher(detail).find()) {
      return wrongCertificate(
          "it does not accept this end's certificate, which may be of another authority: "
              + detail);
    }
    if (failure instanceof SSLHandshakeException) {
      return detail.contains("certificate")
          ? wrongCertificate(detail)
          : new RefusalException(Refusal.WRONG_PROTOCOL, "the TLS handshake has failed: " + detail);
    }
    return cause instanceof IOException && !(cause instanceof SSLException)
        ? null
        : new RefusalException(Refusal.MALFORMED_FRAME, "TLS has failed: " + detail);
  }

  /** Another authority may have the same name as a trusted one; then the signature is wrong. */
  private static boolean isOfAnotherAuthority(CertificateException failure) {
    return failure.getCause() instanceof CertPathBuilderException
        || (failure.getCause() instanceof CertPathValidatorException invalid
            && (invalid.getReason() == PKIXReason.NO_TRUST_ANCHOR
                || invalid.getReason() == BasicReason.INVALID_SIGNATURE));
  }

  private static RefusalException wrongCertificate(String detail) {
    return new RefusalException(Refusal.WRONG_CERTIFICATE, detail);
  }

  private static Refusal kindOf(FrameException failure) {
    return switch (failure.kind()) {
      case PROTOCOL -> Refusal.WRONG_PROTOCOL;
      case VERSION -> Refusal.INCOMPATIBLE;
      case CHECKSUM -> Refusal.BAD_CHECKSUM;
      case MALFORMED -> Refusal.MALFORMED_FRAME;
    };
  }
}
