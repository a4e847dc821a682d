package io.quorate.fabric.file;

/**
 * Reports an unusable input file. The message is one printable line, {@code file:line:column:
 * problem; remedy}. Line and column count from 1 and are omitted if the error concerns the whole
 * file.
 */
public final class BadFile extends RuntimeException {

  /** Maximum message length before escaping, however much of the file it quotes. */
  private static final int MESSAGE_CHARS_MAX = 1_000;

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

  /** Creates an error at a position. Column 0 means the whole line. */
  public static BadFile at(String file, int line, int column, String what, String mend) {
    String place = file + ":" + line + (column == 0 ? "" : ":" + column) + ": ";
    return new BadFile(file, line, column, oneLine(place + what + "; " + mend));
  }

  /** Creates an error about the whole file. */
  public static BadFile whole(String file, String what, String mend) {
    return new BadFile(file, 0, 0, oneLine(file + ": " + what + "; " + mend));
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

  /** Truncates the text and escapes line breaks and terminal control characters. */
  private static String oneLine(String text) {
    StringBuilder line = new StringBuilder();
    text.codePoints()
        .limit(MESSAGE_CHARS_MAX)
        .forEach(
            point -> {
              if (isPrintable(point)) {
                line.appendCodePoint(point);
              } else {
                line.append("\\u").append(String.format("%04x", point));
              }
            });
    return line.toString();
  }

  private static boolean isPrintable(int point) {
    return switch (Character.getType(point)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.SURROGATE,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.UNASSIGNED ->
          false;
      default -> true;
    };
  }
}
