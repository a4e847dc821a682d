package io.quorate.check.model;

import io.quorate.check.history.Edn;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The state of a register or key; the value is null for nil or an absent key. */
public record Held(@Nullable Object value) {
  private static final int OVERHEAD_BYTES = 64;
  private static final int ELEMENT_BYTES = 32;

  long footprintBytes() {
    if (value instanceof String text) {
      return OVERHEAD_BYTES + (long) text.length();
    }
    return OVERHEAD_BYTES
        + (value instanceof List<?> list ? (long) ELEMENT_BYTES * list.size() : 0);
  }

  // A short check ends before Java has compiled the methods that it would generate for a record.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Held held && Objects.equals(value, held.value);
  }

  @Override
  public int hashCode() {
    return Objects.hashCode(value);
  }

  @Override
  public String toString() {
    return Edn.print(value);
  }
}
