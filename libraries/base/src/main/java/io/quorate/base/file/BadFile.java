package io.quorate.base.file;

import io.quorate.base.text.Printable;

/**
 * Reports an unusable input file. The message is one printable line, {@code file:line:column:
 * problem; remedy}. Line and column count from 1 and are omitted if the error concerns the whole
 * file.
 */
public final class BadFile extends RuntimeException {

  private final String message;
  private final String file;
  private final int line;
  private final int column;

  private BadFile(String file, int line, int column, String message) {
    super(message);
    this.message = message;
    this.file = file;
    this.line = line;
    this.column = column;
  }

  /** Creates an error at a position. Column 0 means the whole line, and line 0 no position. */
  public static BadFile at(String file, int line, int column, String problem, String remedy) {
    String place = file + (line == 0 ? "" : ":" + line) + (column == 0 ? "" : ":" + column) + ": ";
    return new BadFile(file, line, column, Printable.line(place + problem + "; " + remedy));
  }

  /** Creates an error about the whole file. */
  public static BadFile whole(String file, String problem, String remedy) {
    return new BadFile(file, 0, 0, Printable.line(file + ": " + problem + "; " + remedy));
  }

  @Override
  public String getMessage() {
    return message;
  }

  /** The file, as the user named it. */
  public String file() {
    return file;
  }

  /** Line from 1; 0 if the file as a whole is at fault. */
  public int line() {
    return line;
  }

  /** Column from 1; 0 if the file as a whole is at fault. */
  public int column() {
    return column;
  }
}
