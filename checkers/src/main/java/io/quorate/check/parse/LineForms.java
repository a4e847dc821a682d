package io.quorate.check.parse;

import io.quorate.check.collect.Pair;
import io.quorate.check.history.EventType;
import io.quorate.check.history.Keyword;
import io.quorate.check.history.Tagged;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the lines of a history of registers, in EDN or JSON. Such lines differ in little but their
 * numbers, so each form of line is parsed once, and of a later line of that form only the numbers
 * are read.
 */
final class LineForms {
  // The places in fields.
  static final int PROCESS = 0;
  static final int TIME = 1;
  static final int INDEX = 2;
  static final int KEY = 3;

  /** The value that is read or written, or that a cas expects. */
  static final int FIRST = 4;

  static final int SECOND = 5;

  /** In place of a field that is absent or nil. */
  static final long NONE = -1;

  static final int LINE_BYTES_MAX = 1 << 16;
  static final List<String> FUNCTIONS = List.of("read", "write", "cas");

  private static final Pattern PLAIN_TEXT = Pattern.compile("[ -~\\t]*+\\r?");

  /** JSON that is EDN but for its colons and nulls: numbers, words, and pairs of them. */
  private static final Pattern PLAIN_JSON =
      Pattern.compile(
          "\\{F(, ?F){2,7}}\\r?"
              .replace("F", "\"[a-z]++\": ?(\"[a-z -]*+\"|N|\\[N, ?(N|\\[N, ?N])])")
              .replace("N", "(null|0|[1-9][0-9]*+)"));

  private static final Pattern JSON_NAME = Pattern.compile("\"([a-z]++)\":");
  private static final Pattern JSON_NULL = Pattern.compile("null(?=[,}\\]])");
  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long ONES = 0x0101010101010101L;
  private static final int FIELDS = 6;
  private static final int DIGITS_MAX = 18;
  private static final int FORMS_MAX = 256;
  private static final int BUCKETS = 256;
  private static final Set<String> NAMES =
      Set.of("process", "type", "f", "key", "value", "time", "index", "error");

  /**
   * What a line says besides its numbers.
   *
   * @param f the place in {@link #FUNCTIONS}
   * @param note all fields of an event that is not a client's; else null
   */
  record Form(
      EventType type,
      int f,
      @Nullable Object error,
      @Nullable Map<String, @Nullable Object> note) {}

  /** A line with 0 for each number, and for each field the place of its number. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Known(byte[] skeleton, Form form, int[] places, @Nullable Known next) {}

  /** The numbers of the last line, by field. */
  final long[] fields = new long[FIELDS];

  private final @Nullable Known[] byLength = new Known[BUCKETS];
  private int forms;
  private final byte[] skeleton = new byte[LINE_BYTES_MAX + Long.BYTES];
  private int length;

  /** The line's numbers from place 1 on; place 0 is for absent fields. */
  private final long[] numbers = new long[LINE_BYTES_MAX];

  private int count;

  /** Negative if a number is too long or has a leading zero. */
  private int oddNumbers;

  /** How many lines had to be parsed in full. */
  int parsed;

  /** Set by the first line, and the first operation. All others must be written in the same way. */
  private @Nullable Boolean isJson;

  private @Nullable Boolean hasKeyFields;

  LineForms() {
    numbers[0] = NONE;
  }

  /**
   * Takes a line apart, and returns the position after its line feed. The array must go on for
   * eight bytes from there.
   */
  int scan(byte[] text, int from) {
    int at = from;
    int kept = 0;
    int found = 0;
    int odd = 0;
    while (true) {
      long word = (long) WORDS.get(text, at);
      long stops = below(word ^ '0' * ONES, 10) | below(word ^ '\n' * ONES, 1);
      int plain = Long.numberOfTrailingZeros(stops) >>> 3;
      WORDS.set(skeleton, kept, word);
      kept += plain;
      at += plain;
      if (stops == 0) {
        continue;
      }
      int first = text[at];
      if (first == '\n') {
        break;
      }
      int start = at;
      long number = (long) first - '0';
      for (int c = text[++at]; isDigit(c); c = text[++at]) {
        number = number * 10 + (c - '0');
      }
      // 1 for a first digit of 0, else 0; without a branch, which the JIT would have to guess.
      int isZero = (first - '1') >>> 31;
      odd |= DIGITS_MAX - isZero * (DIGITS_MAX - 1) - (at - start);
      numbers[++found] = number;
      skeleton[kept++] = '0';
    }
    length = kept;
    count = found;
    oddNumbers = odd;
    return at + 1;
  }

  /** Sets the top bit of the first byte that is less than the limit, and perhaps of later ones. */
  private static long below(long word, int limit) {
    return (word - limit * ONES) & ~word & (ONES << 7);
  }

  private static boolean isDigit(int c) {
    return (char) (c - '0') <= 9;
  }

  /** Fills the fields from the scanned line; null if its form is new. */
  @Nullable Form known() {
    Known known = oddNumbers < 0 ? null : byLength[length % BUCKETS];
    while (known != null
        && !Arrays.equals(known.skeleton, 0, known.skeleton.length, skeleton, 0, length)) {
      known = known.next;
    }
    if (known == null) {
      return null;
    }
    int[] places = known.places;
    fields[PROCESS] = numbers[places[PROCESS]];
    fields[TIME] = numbers[places[TIME]];
    fields[INDEX] = numbers[places[INDEX]];
    fields[KEY] = numbers[places[KEY]];
    fields[FIRST] = numbers[places[FIRST]];
    fields[SECOND] = numbers[places[SECOND]];
    return known.form;
  }

  /** Fills the fields by parsing the scanned line; null if it is not such an event. */
  @Nullable Form parse(String line) {
    parsed++;
    if (oddNumbers >= 0 && forms < FORMS_MAX && count <= FIELDS) {
      learn();
    }
    return interpret(line);
  }

  /** Parses the line with each number's place instead of it, to see in which field that ends up. */
  private void learn() {
    byte[] marked = Arrays.copyOf(skeleton, length);
    int place = 0;
    for (int i = 0; i < length; i++) {
      if (marked[i] == '0') {
        marked[i] = (byte) ('0' + ++place);
      }
    }
    Form form = interpret(new String(marked, StandardCharsets.ISO_8859_1));
    int[] places = Arrays.stream(fields).mapToInt(each -> (int) Math.max(0, each)).toArray();
    if (form != null
        && form.note == null
        && Arrays.stream(places).filter(each -> each > 0 && each <= count).distinct().count()
            == count) {
      int bucket = length % BUCKETS;
      byLength[bucket] = new Known(Arrays.copyOf(skeleton, length), form, places, byLength[bucket]);
      forms++;
    }
  }

  /** Fills the fields from any line; null if it is not such an event. */
  @Nullable Form interpret(String line) {
    if (isJson == null) {
      isJson = line.startsWith("{\"");
    }
    Map<String, @Nullable Object> event = event(line, isJson);
    if (event == null || !(event.get("f") instanceof Keyword(String f))) {
      return null;
    }
    Arrays.fill(fields, NONE);
    EventType type = event.get("type") instanceof Keyword(String word) ? typeOf(word) : null;
    if (type == null
        || (event.containsKey("time") && !take(TIME, event.get("time")))
        || (event.containsKey("index") && !take(INDEX, event.get("index")))) {
      return null;
    }
    Object error = event.get("error");
    if (event.get("process") instanceof Keyword(String name)) {
      boolean isPlain = name.matches("[a-z]+") && f.matches("[a-z-]+") && error == null;
      return isPlain && type == EventType.INFO && !event.containsKey("key")
          ? new Form(type, -1, null, event)
          : null;
    }
    boolean mayHaveError = type == EventType.FAIL || type == EventType.INFO;
    return take(PROCESS, event.get("process"))
            && FUNCTIONS.contains(f)
            && (error == null || mayHaveError)
            && takeValue(f, event.get("value"))
            && takeKeyField(event)
        ? new Form(type, FUNCTIONS.indexOf(f), error, null)
        : null;
  }

  private boolean takeKeyField(Map<String, @Nullable Object> event) {
    boolean hasKey = event.containsKey("key");
    if (hasKeyFields == null) {
      hasKeyFields = hasKey;
    }
    return hasKeyFields == hasKey
        && (!hasKey || (fields[KEY] == NONE && take(KEY, event.get("key"))));
  }

  private static @Nullable EventType typeOf(String word) {
    return Arrays.stream(EventType.values())
        .filter(each -> each.word().equals(word))
        .findFirst()
        .orElse(null);
  }

  /** The line's map, if it has only standard fields. */
  private static @Nullable Map<String, @Nullable Object> event(String line, boolean isJson) {
    if (!(isJson ? PLAIN_JSON : PLAIN_TEXT).matcher(line).matches()) {
      return null;
    }
    String edn = isJson ? asEdn(line) : line;
    Object value;
    try {
      value = edn.startsWith("{:") || edn.startsWith("#jepsen") ? Parsers.value(edn) : null;
    } catch (IllegalArgumentException _) {
      return null;
    }
    if (!((value instanceof Tagged tagged ? tagged.value() : value) instanceof Map<?, ?> map)) {
      return null;
    }
    Map<String, @Nullable Object> event = new LinkedHashMap<>();
    for (Map.Entry<?, ?> field : map.entrySet()) {
      if (!(field.getKey() instanceof Keyword(String name)) || !NAMES.contains(name)) {
        return null;
      }
      boolean isWord = isJson && (name.equals("type") || name.equals("f"));
      Object content = field.getValue();
      event.put(name, isWord && content instanceof String word ? new Keyword(word) : content);
    }
    return event;
  }

  private static String asEdn(String json) {
    return JSON_NAME.matcher(JSON_NULL.matcher(json).replaceAll("nil")).replaceAll(":$1 ");
  }

  /** Takes {@code v} or for a cas {@code [from to]}, alone or as {@code [key value]}. */
  private boolean takeValue(String f, @Nullable Object whole) {
    Object value = whole;
    if (whole instanceof Pair pair && (!f.equals("cas") || pair.getLast() instanceof Pair)) {
      value = pair.getLast();
      if (!take(KEY, pair.getFirst())) {
        return false;
      }
    }
    if (f.equals("cas")) {
      return value instanceof Pair pair
          && take(FIRST, pair.getFirst())
          && take(SECOND, pair.getLast());
    }
    return (value == null && f.equals("read")) || take(FIRST, value);
  }

  private boolean take(int field, @Nullable Object value) {
    fields[field] = value instanceof Long number && number >= 0 ? number : NONE;
    return fields[field] != NONE;
  }
}
