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
  private final char[] buffer = new char[BUFFER_CHARS + 1];
  private int at;
  private int size;
  private long line = 1;
  private boolean ended;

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
    ended = false;
    buffer[0] = 0;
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

  /** Unread characters start at {@link #at} and end with a zero. */
  char[] buffer() {
    return buffer;
  }

  int at() {
    return at;
  }

  /** Refills the buffer if fewer than {@code chars} characters are unread. */
  void readAhead(int chars) throws IOException {
    if (size - at < chars && !ended) {
      fillUp();
    }
  }

  boolean isEnd(int place) {
    return place >= size;
  }

  /** Skips ahead within the buffer; must not cross a newline. */
  void goTo(int place) {
    at = place;
  }

  /** Compacts and refills the buffer; returns false if it is full or the input has ended. */
  boolean fillUp() throws IOException {
    int left = size - at;
    System.arraycopy(buffer, at, buffer, 0, left);
    at = 0;
    size = left;
    int got = left < BUFFER_CHARS ? reader.read(buffer, left, BUFFER_CHARS - left) : 0;
    size += Math.max(0, got);
    ended = got < 0;
    buffer[size] = 0;
    return got > 0;
  }
}
