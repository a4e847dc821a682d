package io.quorate.trunk;

import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import io.quorate.trunk.wire.FrameException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Ends a connection for a reason that is counted, logged, and reported to the other end. */
final class RefusalException extends RuntimeException {

  private static final long serialVersionUID = 1;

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
      case SSLException _ -> new RefusalException(Refusal.WRONG_CERTIFICATE, detail);
      case FrameException frame -> new RefusalException(kindOf(frame), detail);
      default -> null;
    };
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
