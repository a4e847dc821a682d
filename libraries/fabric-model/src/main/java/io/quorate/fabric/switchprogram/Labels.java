package io.quorate.fabric.switchprogram;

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

  // These two are called for every event, where a lambda would cost more than the call.

  @Override
  public String role() {
    try {
      return cut(protocol.role());
    } catch (RuntimeException | AssertionError e) {
      return threw(e);
    }
  }

  @Override
  public String state() {
    try {
      return cut(protocol.state());
    } catch (RuntimeException | AssertionError e) {
      return threw(e);
    }
  }

  public static String text(Supplier<@Nullable String> label) {
    try {
      return cut(label.get());
    } catch (RuntimeException | AssertionError e) {
      return threw(e);
    }
  }

  private static String threw(Throwable thrown) {
    return cut("(threw " + thrown + ")");
  }

  private static String cut(@Nullable String label) {
    String text = String.valueOf(label);
    return text.length() > CHARS_MAX ? text.substring(0, CHARS_MAX) + "..." : text;
  }
}
