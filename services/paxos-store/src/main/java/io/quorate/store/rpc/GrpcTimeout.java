package io.quorate.store.rpc;

import io.netty.util.AsciiString;
import io.quorate.base.text.Printable;
import io.quorate.store.status.Code;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The header with a call's deadline: up to eight digits, and a letter for the unit. */
final class GrpcTimeout {

  static final AsciiString HEADER = AsciiString.cached("grpc-timeout");

  private static final int DIGITS_MAX = 8;
  private static final String LETTERS = "HMSmun";
  private static final List<TimeUnit> UNITS =
      List.of(
          TimeUnit.HOURS,
          TimeUnit.MINUTES,
          TimeUnit.SECONDS,
          TimeUnit.MILLISECONDS,
          TimeUnit.MICROSECONDS,
          TimeUnit.NANOSECONDS);

  private GrpcTimeout() {}

  /** Throws the status that refuses the call if the text is malformed. */
  static long parseNs(String text) {
    int digits = 0;
    while (digits < text.length() && text.charAt(digits) >= '0' && text.charAt(digits) <= '9') {
      digits++;
    }
    int unit = digits == text.length() - 1 ? LETTERS.indexOf(text.charAt(digits)) : -1;
    if (unit < 0 || digits == 0 || digits > DIGITS_MAX) {
      throw Code.INVALID_ARGUMENT.with(
          "grpc-timeout must be up to 8 digits and one of H, M, S, m, u and n, not "
              + Printable.quoted(text));
    }
    return UNITS.get(unit).toNanos(Long.parseLong(text, 0, digits, 10));
  }
}
