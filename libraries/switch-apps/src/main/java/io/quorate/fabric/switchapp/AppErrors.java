package io.quorate.fabric.switchapp;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Entry;
import io.quorate.fabric.pipeline.App;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Turns what an app throws into one line that names a place in the user's file. */
final class AppErrors {

  private static final String SEE_MANUAL = "see docs/built-on/switch-apps.md";

  /** An app names another that the file does not list under its goto or lookup. */
  static final class MissingEdge extends IllegalArgumentException {
    MissingEdge(String target, String key) {
      super(
          "it sends packets to " + Entry.quoted(target) + "; add that app to its \"" + key + "\"");
    }
  }

  private AppErrors() {}

  static IllegalArgumentException refusal(String what, String fix) {
    return new IllegalArgumentException(what + "; " + fix);
  }

  /** Calls an app's code; whatever goes wrong in it becomes a {@link BadFile}. */
  static <T> T guard(App app, Supplier<T> code) {
    try {
      return code.get();
    } catch (BadFile e) {
      throw e;
    } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError e) {
      throw at(app.place(), "app " + Entry.quoted(app.name()) + ": ", e);
    }
  }

  static BadFile at(Entry place, String prefix, Throwable cause) {
    String message = cause.getMessage();
    BadFile bad;
    boolean refusal =
        cause.getClass() == IllegalArgumentException.class || cause instanceof MissingEdge;
    if (refusal && message != null) {
      String[] parts = message.split("; ", 2);
      bad = place.bad(prefix + parts[0], parts.length == 2 ? parts[1] : SEE_MANUAL);
    } else {
      bad = place.bad(prefix + cause, origin(cause));
    }
    bad.initCause(cause);
    return bad;
  }

  private static String origin(Throwable cause) {
    return Stream.of(cause.getStackTrace())
        .filter(frame -> frame.getModuleName() == null)
        .findFirst()
        .map(frame -> "thrown at " + frame.getFileName() + ":" + frame.getLineNumber())
        .orElse(SEE_MANUAL);
  }
}
