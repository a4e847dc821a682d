package io.quorate.check.parse;

import io.quorate.check.history.MalformedHistory;
import java.io.IOException;
import java.io.Reader;

/** A buffered character stream that tracks line numbers. */
final class Source {
  static final int END = -1;

  private static final int BUFFER_CHARS = 1 << 15;

  private final String file;
  private Reader reader;
  private final char[] buffer = new char[BUFFER_CHARS];
  private int at;
  private int size;
  private long line = 1;

  Source(String file, Reader reader) {
    this.file = file;
    this.reader = reader;
  }

  /** Drops what is unread, and goes on with this part of a line. */
  void restart(String text, long atLine) {
    reader = Reader.of(text);
    line = atLine;
    at = 0;
    size = 0;
  }

  int peek() throws IOException {
    return at < size || fillUp() ? buffer[at] : END;
  }

  int read() throws IOException {
    int c = peek();
    if (c != END) {
      at++;
      if (c == '\n') {
        line++;
      }
    }
    return c;
  }

  /** The line of the next character, from 1. */
  long line() {
    return line;
  }

  MalformedHistory malformed(String reason) {
    return new MalformedHistory(file, line, reason);
  }

  /** Call when all is read; returns false if the input has ended. */
  private boolean fillUp() throws IOException {
    at = 0;
    size = Math.max(0, reader.read(buffer));
    return size > 0;
  }
}
