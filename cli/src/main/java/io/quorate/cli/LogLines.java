package io.quorate.cli;

import io.quorate.base.text.Printable;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.nop.NOPServiceProvider;

/**
 * Prints the libraries' log lines on standard error, for a verb that runs a server. All other verbs
 * keep SLF4J's no-op provider. Public because SLF4J creates it.
 */
public final class LogLines extends NOPServiceProvider {

  /** Lines wait here until the server has started: if it cannot, one line says why. */
  private static @Nullable List<String> held = new ArrayList<>();

  /** Takes effect only before the process creates its first logger. */
  static void collect() {
    System.setProperty("slf4j.provider", LogLines.class.getName());
    System.setProperty("slf4j.internal.verbosity", "WARN");
  }

  /** Prints the lines so far, and later ones as they come. */
  static synchronized void print() {
    if (held != null) {
      held.forEach(System.err::print);
      held = null;
    }
  }

  private static synchronized void add(String line) {
    if (held == null) {
      System.err.print(line);
    } else {
      held.add(line);
    }
  }

  @Override
  public ILoggerFactory getLoggerFactory() {
    return Log::new;
  }

  private static final class Log extends LegacyAbstractLogger {
    private static final long serialVersionUID = 1;

    Log(String name) {
      this.name = name;
    }

    @Override
    protected void handleNormalizedLoggingCall(
        Level level,
        @Nullable Marker marker,
        String pattern,
        Object @Nullable [] arguments,
        @Nullable Throwable thrown) {
      String message = Printable.line(MessageFormatter.basicArrayFormat(pattern, arguments));
      StringWriter text = new StringWriter();
      text.write(
          "%s %-5s %s\n".formatted(Instant.now().truncatedTo(ChronoUnit.MILLIS), level, message));
      if (thrown != null) {
        thrown.printStackTrace(new PrintWriter(text));
      }
      add(text.toString());
    }

    @Override
    protected @Nullable String getFullyQualifiedCallerName() {
      return null;
    }

    @Override
    public boolean isTraceEnabled() {
      return false;
    }

    @Override
    public boolean isDebugEnabled() {
      return false;
    }

    @Override
    public boolean isInfoEnabled() {
      return name.startsWith("io.quorate.");
    }

    @Override
    public boolean isWarnEnabled() {
      return true;
    }

    @Override
    public boolean isErrorEnabled() {
      return true;
    }
  }
}
