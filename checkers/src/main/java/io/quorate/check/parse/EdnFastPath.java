package io.quorate.check.parse;

import io.quorate.check.collect.Interner;
import io.quorate.check.collect.Pair;
import io.quorate.check.guess.EventSink;
import io.quorate.check.history.Canonical;
import io.quorate.check.history.Event;
import io.quorate.check.history.EventType;
import io.quorate.check.history.Keyword;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses common EDN events directly from the buffer: one-line maps of the standard fields with
 * simple values. Anything else is left unconsumed for {@link EdnReader}.
 */
final class EdnFastPath {
  private enum Unusual {
    VALUE
  }

  private static final long TYPE = packed("type");
  private static final long F = packed("f");
  private static final long PROCESS = packed("process");
  private static final long VALUE = packed("value");
  private static final long KEY = packed("key");
  private static final long ERROR = packed("error");
  private static final long TIME = packed("time");
  private static final long INDEX = packed("index");
  private static final long POSITION = packed("position");
  private static final int FIELDS = 9;
  private static final EventType[] TYPES = EventType.values();
  private static final long[] TYPE_WORDS =
      Arrays.stream(TYPES).mapToLong(type -> packed(type.word())).toArray();

  private static final int DIGITS_MAX = 18;
  private static final int DEPTH_MAX = 8;
  private static final char LAST_ASCII = 0x7e;

  /**
   * Keeps the end of the buffer out of ordinary events. Otherwise it cuts a different token each
   * time, and the JIT recompiles the parser for every new case.
   */
  private static final int READ_AHEAD_CHARS = 1 << 10;

  private final Source source;
  private final EventSink sink;
  private final Interner interner = new Interner();
  private char[] text;
  private int at;
  private @Nullable EventType type;
  private long process;
  private @Nullable String f;
  private @Nullable Object key;
  private @Nullable Object value;
  private @Nullable Object error;
  private long timeNs;
  private long index;
  private long position;

  /** The fields read so far; type and f are tracked by being non-null. */
  private final long[] seen = new long[FIELDS];

  private int seenCount;

  EdnFastPath(Source source, EventSink sink) {
    this.source = source;
    this.sink = sink;
    this.text = source.buffer();
  }

  /** Parses the next map, or returns false without consuming it. */
  boolean read() throws IOException {
    source.readAhead(READ_AHEAD_CHARS);
    do {
      clear();
      text = source.buffer();
      at = source.at();
      boolean whole = map() && process == (int) process;
      // An error beside an ok may change the outcome, which the sink decides.
      boolean plain = type != EventType.OK || error == null;
      if (whole && plain && type != null && f != null) {
        source.goTo(at);
        sink.accept(
            new Event(type, (int) process, f, key, value, error, timeNs, index, position),
            source.line());
        return true;
      }
    } while (source.isEnd(at) && source.fillUp());
    return false;
  }

  private void clear() {
    type = null;
    process = Long.MIN_VALUE;
    f = null;
    key = null;
    value = null;
    error = null;
    timeNs = Event.NO_TIME;
    index = Event.NO_INDEX;
    position = Event.NO_POSITION;
    seenCount = 0;
  }

  private boolean map() {
    at++;
    for (skipBlank(); text[at] != '}'; skipBlank()) {
      if (!field()) {
        return false;
      }
    }
    at++;
    return true;
  }

  /** Other field names, and duplicates, need the general parser. */
  private boolean field() {
    long name = shortKeyword();
    skipBlank();
    if (name == TYPE) {
      return type();
    }
    if (name == F) {
      return f();
    }
    return (name == VALUE || name == KEY || name == ERROR) ? valueField(name) : numberField(name);
  }

  private boolean valueField(long name) {
    Object content = value(0);
    if (name == VALUE) {
      value = content;
    } else if (name == KEY) {
      key = content;
    } else {
      error = content;
    }
    return first(name) && isUsual(content);
  }

  private boolean numberField(long name) {
    long number = digits();
    if (name == PROCESS) {
      process = number;
    } else if (name == TIME) {
      timeNs = number;
    } else if (name == INDEX) {
      index = number;
    } else if (name == POSITION && number >= 0) {
      position = number;
    } else {
      return false;
    }
    return first(name) && number != Long.MIN_VALUE;
  }

  /** Returns false for a duplicate field. */
  private boolean first(long name) {
    for (int i = 0; i < seenCount; i++) {
      if (seen[i] == name) {
        return false;
      }
    }
    seen[seenCount++] = name;
    return true;
  }

  /** Packs a name of at most eight ASCII letters into a number, to compare it in one step. */
  private static long packed(String name) {
    long packed = 0;
    for (int i = 0; i < name.length(); i++) {
      packed = packed << Byte.SIZE | name.charAt(i);
    }
    return packed;
  }

  /** Reads a keyword as {@link #packed} would pack it; returns 0 for anything else. */
  private long shortKeyword() {
    if (text[at] != ':') {
      return 0;
    }
    int from = at + 1;
    int to = from;
    long packed = 0;
    for (char c = text[to]; c >= 'a' && c <= 'z'; c = text[++to]) {
      packed = packed << Byte.SIZE | c;
    }
    at = to;
    return to - from <= Long.BYTES && isDelimiter(text[to]) ? packed : 0;
  }

  private static boolean isUsual(@Nullable Object content) {
    return !(content instanceof Unusual);
  }

  private boolean type() {
    long word = type == null ? shortKeyword() : 0;
    for (int i = 0; i < TYPES.length; i++) {
      if (word == TYPE_WORDS[i]) {
        type = TYPES[i];
        return true;
      }
    }
    return false;
  }

  private boolean f() {
    int name = at + 1;
    if (f != null || text[at] != ':' || !word() || isCapital(text[name])) {
      return false;
    }
    f = interner.of(text, name, at);
    return true;
  }

  /** Capitalized names are normalized by the sink. */
  private static boolean isCapital(char c) {
    return c >= 'A' && c <= 'Z';
  }

  private boolean word() {
    int from = ++at;
    while (isOfWord(text[at])) {
      at++;
    }
    return at > from && isDelimiter(text[at]);
  }

  private @Nullable Object value(int depth) {
    char c = text[at];
    return switch (c) {
      case '0', '1', '2', '3', '4', '5', '6', '7', '8', '9', '-' -> {
        long number = digits();
        yield number == Long.MIN_VALUE ? Unusual.VALUE : (Object) number;
      }
      case '"' -> string();
      case ':' -> {
        int name = at + 1;
        yield word() ? interner.of(new Keyword(interner.of(text, name, at))) : Unusual.VALUE;
      }
      case '[' -> depth < DEPTH_MAX ? vector(depth + 1) : Unusual.VALUE;
      case 'n' -> literal("nil", null);
      case 't' -> literal("true", true);
      case 'f' -> literal("false", false);
      default -> Unusual.VALUE;
    };
  }

  /** Parses a decimal integer; returns {@code Long.MIN_VALUE} for anything else. */
  private long digits() {
    boolean negative = text[at] == '-';
    int from = negative ? ++at : at;
    long n = 0;
    while (text[at] >= '0' && text[at] <= '9') {
      n = n * 10 + (text[at++] - '0');
    }
    boolean octal = text[from] == '0' && at > from + 1;
    boolean fits = at > from && at - from <= DIGITS_MAX && !octal;
    return fits && isDelimiter(text[at]) ? (negative ? -n : n) : Long.MIN_VALUE;
  }

  private Object string() {
    int from = ++at;
    while (text[at] != '"' && text[at] != '\\' && text[at] >= ' ') {
      at++;
    }
    return text[at] == '"' ? interner.of(text, from, at++) : Unusual.VALUE;
  }

  private @Nullable Object literal(String word, @Nullable Object meaning) {
    for (int i = 0; i < word.length(); i++) {
      if (text[at] != word.charAt(i)) {
        return Unusual.VALUE;
      }
      at++;
    }
    return isDelimiter(text[at]) ? meaning : Unusual.VALUE;
  }

  /** Most vectors are pairs, which need no list. */
  private Object vector(int depth) {
    Object first = null;
    Object second = null;
    List<@Nullable Object> list = null;
    int size = 0;
    at++;
    for (skipBlank(); text[at] != ']'; skipBlank()) {
      Object element = value(depth);
      if (!isUsual(element)) {
        return Unusual.VALUE;
      }
      switch (size++) {
        case 0 -> first = element;
        case 1 -> second = element;
        default -> {
          list = list == null ? new ArrayList<>(new Pair(first, second)) : list;
          list.add(element);
        }
      }
    }
    at++;
    if (list != null) {
      return Canonical.immutable(list);
    }
    return size == 2 ? new Pair(first, second) : Collections.<@Nullable Object>nCopies(size, first);
  }

  private void skipBlank() {
    while (text[at] == ' ' || text[at] == ',' || text[at] == '\t') {
      at++;
    }
  }

  private static boolean isOfWord(char c) {
    return switch (c) {
      case '"', ';', '(', ')', '[', ']', '{', '}', ',', '\\' -> false;
      default -> c > ' ' && c <= LAST_ASCII;
    };
  }

  /** The end of the buffer is not a delimiter, because the token may continue. */
  private static boolean isDelimiter(char c) {
    return switch (c) {
      case ' ', ',', '}', ']', '[', '"', '\t' -> true;
      default -> false;
    };
  }
}
