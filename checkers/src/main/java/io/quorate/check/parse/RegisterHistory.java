package io.quorate.check.parse;

import static io.quorate.check.parse.LineForms.FIRST;
import static io.quorate.check.parse.LineForms.INDEX;
import static io.quorate.check.parse.LineForms.KEY;
import static io.quorate.check.parse.LineForms.NONE;
import static io.quorate.check.parse.LineForms.PROCESS;
import static io.quorate.check.parse.LineForms.SECOND;
import static io.quorate.check.parse.LineForms.TIME;
import static io.quorate.check.parse.RegisterCalls.READ;

import io.quorate.check.collect.IntList;
import io.quorate.check.history.Event;
import io.quorate.check.history.EventType;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryBuilder;
import io.quorate.check.history.Keyword;
import io.quorate.check.history.Outcome;
import io.quorate.check.parse.LineForms.Form;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads a history of registers as Jepsen writes it, several times as fast as the general reader and
 * with the same result: an event in EDN or JSON on each line; read, write and cas of natural
 * numbers, with or without keys. In such a history nothing has to be guessed. It gives up at
 * anything else, errors included, and leaves the file to the general reader.
 */
public final class RegisterHistory {
  private static final int BUFFER_BYTES = LineForms.LINE_BYTES_MAX;

  private static final int OPERATION_BYTES_USUAL = 150;
  private static final long FILE_BYTES_MAX = 1L << 34;
  private static final int PROCESSES_MAX = 1 << 20;

  /** If more lines than this, and than one in eight, are parsed, the general reader is faster. */
  private static final int PARSED_MAX = 1_000;

  /** For each process: its pending operation plus one, and its function, key and values. */
  private static final int PENDING_WORDS = 5;

  private final LineForms forms = new LineForms();
  private final long[] fields = forms.fields;
  private final RegisterCalls calls;
  private final HistoryBuilder builder;
  private final IntList lines;
  private long[] pending = new long[PENDING_WORDS << 8];
  private int line;
  private long lastIndex = NONE;

  /** Each is negative once a key, or an index, was absent; and the complement once it was there. */
  private long keyAbsent;

  private long keyPresent;
  private long indexAbsent;
  private long indexPresent;
  private boolean hasUpdate;

  private RegisterHistory(int operations) {
    this.builder = new HistoryBuilder(operations);
    this.calls = new RegisterCalls(builder);
    this.lines = new IntList(2 * operations);
  }

  /** Returns the history in a stream of this size, or null if it is not of this kind. */
  public static @Nullable History read(InputStream bytes, long size) throws IOException {
    byte[] text = new byte[BUFFER_BYTES + Long.BYTES];
    int filled = bytes.readNBytes(text, 0, BUFFER_BYTES);
    if (size > FILE_BYTES_MAX || !beginsWithEvent(text, filled)) {
      return null;
    }
    RegisterHistory reader = new RegisterHistory((int) (size / OPERATION_BYTES_USUAL));
    while (filled > 0) {
      if (filled < BUFFER_BYTES && text[filled - 1] != '\n') {
        text[filled++] = '\n';
      }
      int end = endOfLines(text, filled);
      if (end == 0 || !reader.takeLines(text, end)) {
        return null;
      }
      reader.calls.numberWaiting();
      System.arraycopy(text, end, text, 0, filled - end);
      filled -= end;
      filled += bytes.readNBytes(text, filled, BUFFER_BYTES - filled);
    }
    return reader.history();
  }

  private static int endOfLines(byte[] text, int filled) {
    int end = filled;
    while (end > 0 && text[end - 1] != '\n') {
      end--;
    }
    return end;
  }

  /** Saves allocating the columns for most other kinds of history. */
  private static boolean beginsWithEvent(byte[] text, int filled) {
    String start = new String(text, 0, filled, StandardCharsets.ISO_8859_1);
    return new LineForms().interpret(start.lines().findFirst().orElse("")) != null;
  }

  private boolean takeLines(byte[] text, int end) {
    for (int at = 0; at < end; ) {
      int from = at;
      at = forms.scan(text, from);
      line++;
      Form form = forms.known();
      if (form == null ? !takeNew(text, from, at - 1) : !take(form)) {
        return false;
      }
    }
    return forms.parsed < PARSED_MAX + line / 8;
  }

  private boolean takeNew(byte[] text, int from, int to) {
    String whole = new String(text, from, to - from, StandardCharsets.ISO_8859_1);
    if (whole.isEmpty() || whole.equals("\r")) {
      return true;
    }
    Form form = forms.parse(whole);
    if (form == null) {
      return false;
    }
    Map<String, @Nullable Object> note = form.note();
    return note == null ? take(form) : takeNote(note);
  }

  private boolean takeNote(Map<String, @Nullable Object> note) {
    builder.annotate(
        name(note.get("process")),
        EventType.INFO,
        name(note.get("f")),
        note.get("value"),
        timeNs(),
        index());
    return isInOrder();
  }

  private static String name(@Nullable Object keyword) {
    return ((Keyword) Objects.requireNonNull(keyword)).name();
  }

  private boolean take(Form form) {
    if (fields[PROCESS] >= pending.length / PENDING_WORDS && !makeRoomFor(fields[PROCESS])) {
      return false;
    }
    keyAbsent |= fields[KEY];
    keyPresent |= ~fields[KEY];
    int at = PENDING_WORDS * (int) fields[PROCESS];
    return isInOrder() && (form.type() == EventType.INVOKE ? invoke(form, at) : complete(form, at));
  }

  private boolean makeRoomFor(long process) {
    if (process < PROCESSES_MAX) {
      pending = Arrays.copyOf(pending, 2 * PENDING_WORDS * (int) process);
    }
    return process < PROCESSES_MAX;
  }

  private boolean isInOrder() {
    long index = fields[INDEX];
    boolean ascends = index > lastIndex || index == NONE;
    lastIndex = index;
    indexAbsent |= index;
    indexPresent |= ~index;
    lines.add(line);
    return ascends;
  }

  private boolean invoke(Form form, int at) {
    if (pending[at] != 0 || (form.f() == READ && fields[FIRST] != NONE)) {
      return false;
    }
    pending[at] = builder.begin((int) fields[PROCESS], timeNs(), index()) + 1L;
    pending[at + 1] = form.f();
    pending[at + 2] = fields[KEY];
    pending[at + 3] = fields[FIRST];
    pending[at + 4] = fields[SECOND];
    return true;
  }

  /** A completion must repeat its invocation, apart from the value that was read. */
  private boolean complete(Form form, int at) {
    int operation = (int) pending[at] - 1;
    boolean isOk = form.type() == EventType.OK;
    long differences =
        (pending[at + 1] ^ form.f())
            | (pending[at + 2] ^ fields[KEY])
            | (isOk && form.f() == READ ? 0 : pending[at + 3] ^ fields[FIRST])
            | (pending[at + 4] ^ fields[SECOND]);
    if (operation < 0 || differences != 0) {
      return false;
    }
    pending[at] = 0;
    hasUpdate |= isOk && form.f() != READ;
    Outcome outcome =
        isOk ? Outcome.OK : form.type() == EventType.FAIL ? Outcome.FAIL : Outcome.INFO;
    calls.add(operation, form.f(), outcome, fields[KEY], fields[FIRST], fields[SECOND]);
    builder.end(operation, form.error(), timeNs(), index());
    return true;
  }

  private long timeNs() {
    return fields[TIME] == NONE ? Event.NO_TIME : fields[TIME];
  }

  private long index() {
    return fields[INDEX] == NONE ? Event.NO_INDEX : fields[INDEX];
  }

  /** Without an update that repeats its key, a pair that was read may also be two values. */
  private @Nullable History history() {
    if (!hasUpdate || (keyAbsent & keyPresent) < 0 || (indexAbsent & indexPresent) < 0) {
      return null;
    }
    for (int at = 0; at < pending.length; at += PENDING_WORDS) {
      if (pending[at] != 0) {
        int operation = (int) pending[at] - 1;
        int f = (int) pending[at + 1];
        calls.add(operation, f, Outcome.INFO, pending[at + 2], pending[at + 3], pending[at + 4]);
        calls.numberWaiting();
      }
    }
    builder.setNumbered(indexPresent < 0);
    return builder.build(calls.calls()).withLines(lines);
  }
}
