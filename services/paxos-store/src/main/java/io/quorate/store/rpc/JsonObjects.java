package io.quorate.store.rpc;

import io.netty.buffer.ByteBuf;
import io.quorate.store.machine.Nesting;
import io.quorate.store.status.Code;

/** Finds where each JSON object of a sequence ends, looking at every byte only once. */
final class JsonObjects {

  /** A level of a transaction is an object, a list, and an operation's object. */
  private static final int DEPTH_MAX = 3 * Nesting.LEVELS_MAX;

  private int scanned;
  private int parts;
  private int depth;
  private int deepest;
  private boolean isInString;
  private boolean isEscaped;

  /**
   * The length of the object at the reader's index, with the white space before it; 0 if it is not
   * complete. The caller consumes a complete one before it calls again.
   */
  int nextLength(ByteBuf text) {
    parts = scanned == 0 ? 0 : parts;
    int start = text.readerIndex();
    int last =
        text.forEachByte(
            start + scanned, text.readableBytes() - scanned, each -> !endsObject(each));
    scanned = last < 0 ? text.readableBytes() : 0;
    return last < 0 ? 0 : last + 1 - start;
  }

  /** About how many names and values the last object has. */
  int parts() {
    return parts;
  }

  /** How many bytes the incomplete object has so far. */
  int scanned() {
    return scanned;
  }

  /** The greatest depth of any object so far. */
  int deepest() {
    return deepest;
  }

  boolean isInside() {
    return depth > 0;
  }

  private boolean endsObject(byte next) {
    if (isInString) {
      isInString = isEscaped || next != '"';
      isEscaped = !isEscaped && next == '\\';
      return false;
    }
    if (depth == 0 && next != '{' && " \t\r\n".indexOf(next) < 0) {
      throw Code.INVALID_ARGUMENT.with("the request is not a JSON object");
    }
    isInString = next == '"';
    parts += next == ',' || next == ':' || next == '{' || next == '[' ? 1 : 0;
    if ((next == '{' || next == '[') && ++depth > DEPTH_MAX) {
      throw Code.INVALID_ARGUMENT.with("the request's JSON is nested too deeply");
    }
    deepest = Math.max(deepest, depth);
    return (next == '}' || next == ']') && --depth == 0;
  }
}
