package io.quorate.fabric.run;

import io.quorate.spi.Traceable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Calls a protocol's {@link Traceable} methods so that recording cannot fail a run. */
public record Labels(Traceable protocol) implements Traceable {
  private static final int CHARS_MAX = 500;

  @Override
  public String describe(byte[] frame) {
    return text(() -> protocol.describe(frame.clone()));
  }

  @Override
  public long slot(byte[] frame) {
    try {
      return Math.max(NO_SLOT, protocol.slot(frame.clone()));
    } catch (RuntimeException | AssertionError unreadable) {
      return NO_SLOT;
    }
  }

  @Override
  public String describeRecord(byte[] record) {
    return text(() -> protocol.describeRecord(record));
  }

  @Override
  public String role() {
    return text(protocol::role);
  }

  @Override
  public String state() {
    return text(protocol::state);
  }

  private static String text(Supplier<@Nullable String> label) {
    String text;
    try {
      text = String.valueOf(label.get());
    } catch (RuntimeException | AssertionError e) {
      text = "(threw " + e + ")";
    }
    return text.length() > CHARS_MAX ? text.substring(0, CHARS_MAX) + "..." : text;
  }
}
