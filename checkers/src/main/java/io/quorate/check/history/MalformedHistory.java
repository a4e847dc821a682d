package io.quorate.check.history;

import io.quorate.base.text.Printable;

/** An unreadable history. The message is one line for users: {@code file:line: reason}. */
public final class MalformedHistory extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private static final int REASON_CHARS_MAX = 400;

  private final String file;
  private final long line;

  /** Lines count from 1; line 0 refers to the whole file. */
  public MalformedHistory(String file, long line, String reason) {
    super(file + ":" + (line > 0 ? line + ":" : "") + " " + oneLine(reason));
    this.file = file;
    this.line = line;
  }

  /** A reason may quote the text, which may hold anything. */
  private static String oneLine(String reason) {
    String line = Printable.unbroken(reason);
    return line.length() <= REASON_CHARS_MAX ? line : line.substring(0, REASON_CHARS_MAX) + "...";
  }

  public String file() {
    return file;
  }

  /** The line, from 1; 0 when the file as a whole is meant. */
  public long line() {
    return line;
  }
}
