package io.quorate.fabric.observe;

import io.quorate.hosts.site.Payloads;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.Execution;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.stream.Collectors;

/** Values as people know them: a client's datagram by what it says. */
public final class ValueText {

  private static final int EXCERPT_BYTES = 6;

  private ValueText() {}

  public static String of(Value value) {
    if (value.isBatch()) {
      return "batch " + value.parts().stream().map(ValueText::of).toList();
    }
    String text =
        Payloads.partsOf(value.bytes()).stream()
            .map(each -> new String(each, StandardCharsets.UTF_8))
            .collect(Collectors.joining("' + '"));
    return text.isEmpty()
        ? value.toString()
        : String.format(Locale.ROOT, "'%s' (%x:%s)", text, value.session(), value.sequence());
  }

  /** How the second of two unequal values with the same name or text differs; else empty. */
  public static String difference(Value one, Value other) {
    if (one.isNoop() || other.isNoop() || one.isBatch() || other.isBatch()) {
      return "";
    }
    if (one.session() != other.session() || one.sequence() != other.sequence()) {
      byte[] payload = HostAgreement.payload(one);
      boolean isCopy = payload.length > 0 && Arrays.equals(payload, HostAgreement.payload(other));
      return isCopy ? "; these are two packets with the same request, and so two values" : "";
    }
    int at = Arrays.mismatch(one.bytes(), other.bytes());
    return at < 0
        ? ""
        : "; it is the same request with altered bytes: from byte %s on, %s (of %s bytes) has become %s (of %s)"
            .formatted(
                at, excerpt(one, at), one.bytes().length, excerpt(other, at), other.bytes().length);
  }

  private static String excerpt(Value value, int from) {
    int to = Math.min(value.bytes().length, from + EXCERPT_BYTES);
    return from == to
        ? "nothing"
        : "[" + HexFormat.ofDelimiter(" ").formatHex(value.bytes(), from, to) + "]";
  }

  /** What a member does with a slot's request, as a predicate. */
  public static String fate(Execution.Outcome outcome) {
    return switch (outcome) {
      case EXECUTED -> "executes the request as a new one";
      case REPEATED -> "skips the request as a repeat";
      case STALE -> "skips the request as too old to tell from a repeat";
      case EXPIRED -> "refuses the request as one of a forgotten session";
      case NOOP -> "takes it for a no-op";
      case RECONFIGURED -> "changes the configuration";
      case REJECTED -> "refuses the change of the configuration";
    };
  }
}
