package io.quorate.cli;

import io.quorate.base.text.Printable;
import io.quorate.fabric.report.Report;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The environment of one invocation.
 *
 * @param out standard output
 * @param err standard error: complaints and progress
 * @param rewrites true if {@code err} is a terminal, on which a line can be rewritten
 * @param columns width of the terminal
 * @param home the project's directory, or null when the command runs from a jar alone
 * @param command how the user called the command
 */
record Console(
    StandardOutput out,
    PrintStream err,
    boolean rewrites,
    int columns,
    @Nullable Path home,
    String command) {

  private static final int COLUMNS_DEFAULT = 120;

  /** The launcher passes terminal details as system properties. */
  static Console ofProcess() {
    String home = System.getProperty("quorate.home");
    return new Console(
        new StandardOutput(new FileOutputStream(FileDescriptor.out), System.out.charset()),
        System.err,
        Boolean.getBoolean("quorate.terminal"),
        columns(System.getProperty("quorate.columns", "")),
        home == null ? null : Path.of(home),
        System.getProperty("quorate.command", "quorate"));
  }

  /** A console for tests, which read its output back. */
  static Console of(java.io.OutputStream out, java.io.OutputStream err, @Nullable Path home) {
    return new Console(
        new StandardOutput(out, StandardCharsets.UTF_8),
        new PrintStream(err, true, StandardCharsets.UTF_8),
        false,
        COLUMNS_DEFAULT,
        home,
        "./quorate");
  }

  /** The same command and home, with other streams. */
  Console into(java.io.OutputStream otherOut, java.io.OutputStream otherErr) {
    Console quiet = of(otherOut, otherErr, home);
    return new Console(quiet.out, quiet.err, false, columns, home, command);
  }

  private static int columns(String told) {
    return told.matches("[1-9]\\d{0,3}") ? Integer.parseInt(told) : COLUMNS_DEFAULT;
  }

  /** Prints a report as text or JSON, and returns its exit code. */
  int print(Report report, boolean json) {
    out.print(report, json);
    return ExitCode.of(report.outcome());
  }

  void complain(String line) {
    err.println("quorate: " + Printable.ofWords(Printable.unbroken(line).strip(), err.charset()));
    err.flush();
  }
}
