package io.quorate.operations.doctor;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * One result of the doctor. {@code kind} is a stable identifier such as {@code checksum-offload};
 * {@code mend} is the remedy, or empty if none is needed.
 */
public record Finding(Severity severity, String kind, String where, String what, String mend) {

  public enum Severity {
    /** Live fabrics do not work. */
    ERROR,
    /** Live fabrics work, but something is likely to cause trouble. */
    WARNING,
    /** For information only. */
    NOTE
  }

  public Map<String, Object> document() {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("severity", severity.name().toLowerCase(Locale.ROOT));
    document.put("kind", kind);
    document.put("where", where);
    document.put("what", what);
    document.put("mend", mend);
    return document;
  }

  @Override
  public String toString() {
    String line = "%-7s  %s: %s".formatted(severity.name().toLowerCase(Locale.ROOT), where, what);
    return mend.isEmpty() ? line : line + "; " + mend;
  }
}
