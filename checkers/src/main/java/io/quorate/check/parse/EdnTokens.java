package io.quorate.check.parse;

import io.quorate.base.text.Lookalikes;
import io.quorate.check.collect.Interner;
import io.quorate.check.guess.Vocabulary;
import io.quorate.check.history.Keyword;
import io.quorate.check.history.Symbol;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads EDN scalars. Recurring tokens, such as field names, are matched without allocation. */
final class EdnTokens {
  private static final int STRING_CHARS_MAX = 1 << 24;
  private static final int KNOWN_WORDS = 1 << 10;
  private static final int LONG_DIGITS_SURE = 18;

  /** Parsing a big number takes quadratic time. The JSON parser has a similar limit. */
  private static final int DIGITS_MAX = 1000;

  private static final int HEX = 16;
  private static final int UNICODE_DIGITS = 4;
  private static final Pattern WHOLE = Pattern.compile("([+-]?[0-9]+)N?");
  private static final Pattern DECIMAL =
      Pattern.compile("([+-]?[0-9]+(?:\\.[0-9]*)?(?:[eE][+-]?[0-9]+)?)(M?)");
  private static final Pattern RATIO = Pattern.compile("([+-]?[0-9]+)/(0*[1-9][0-9]*)");

  /** As Clojure reads them: 0x1F, 16r1F, and 017, which is 15. */
  private static final Pattern HEXADECIMAL = Pattern.compile("([+-]?)0[xX]([0-9a-fA-F]+)N?");

  private static final Pattern OCTAL = Pattern.compile("([+-]?)0([0-7]+)N?");
  private static final Pattern RADIX = Pattern.compile("([+-]?)([0-9]{1,2})[rR]([0-9a-zA-Z]+)");
  private static final Pattern BEGINS_WITH_ZERO = Pattern.compile("[+-]?0[0-9].*");
  private static final int OCTAL_BASE = 8;

  private final Source source;
  private char[] token = new char[64];
  private int size;

  /** Direct-mapped by the hash of their characters. */
  private final String[] knownText = new String[KNOWN_WORDS];

  private final @Nullable Object[] knownValue = new Object[KNOWN_WORDS];

  EdnTokens(Source source) {
    this.source = source;
  }

  @Nullable Object value() throws IOException {
    int hash = scan();
    if (isDigit(token[size - 1]) && size <= LONG_DIGITS_SURE && isDecimal()) {
      return whole();
    }
    int cell = (hash ^ (hash >>> 15)) & (KNOWN_WORDS - 1);
    String known = knownText[cell];
    if (known != null && Interner.isSame(known, token, 0, size)) {
      return knownValue[cell];
    }
    String text = new String(token, 0, size);
    String found = Lookalikes.in(text);
    if (found != null) {
      throw source.malformed(found + "; type the line again");
    }
    Object value = valueOf(text);
    knownText[cell] = text;
    knownValue[cell] = value;
    return value;
  }

  String raw() throws IOException {
    scan();
    return new String(token, 0, size);
  }

  Object symbolic() throws IOException {
    String name = raw();
    return switch (name) {
      case "Inf" -> Double.POSITIVE_INFINITY;
      case "-Inf" -> Double.NEGATIVE_INFINITY;
      case "NaN" -> Double.NaN;
      default -> throw source.malformed("##" + name + " is not a value");
    };
  }

  /** Reads a string; the opening quote has not been consumed. */
  String string() throws IOException {
    source.read();
    size = 0;
    while (true) {
      int c = source.read();
      switch (c) {
        case '"' -> {
          return new String(token, 0, size);
        }
        case '\\' -> add(escaped());
        case Source.END -> throw source.malformed("the text ends inside a string; is it cut off?");
        default -> add((char) c);
      }
    }
  }

  /** The text of a regular expression, of which the first quote has been peeked. */
  String pattern() throws IOException {
    source.read();
    size = 0;
    while (true) {
      int c = source.read();
      if (c == '"') {
        return new String(token, 0, size);
      }
      if (c == Source.END) {
        throw source.malformed("the text ends inside a regular expression; is it cut off?");
      }
      add((char) c);
      if (c == '\\') {
        int escaped = source.read();
        if (escaped != Source.END) {
          add((char) escaped);
        }
      }
    }
  }

  /** Reads the rest of an object that old Clojure printed as {@code #<...>}. */
  String object() throws IOException {
    size = 0;
    int open = 1;
    while (open > 0) {
      int c = source.read();
      if (c == Source.END || c == '\n') {
        throw source.malformed("the line ends inside an object; a > is missing");
      }
      add((char) c);
      open += c == '<' ? 1 : c == '>' ? -1 : 0;
    }
    return new String(token, 0, size - 1);
  }

  Character character() throws IOException {
    source.read();
    size = 0;
    int first = source.read();
    if (first == Source.END) {
      throw source.malformed("the text ends where a character is missing");
    }
    add((char) first);
    while (!isDelimiter(source.peek())) {
      add((char) source.read());
    }
    String name = new String(token, 0, size);
    return switch (name) {
      case "newline" -> '\n';
      case "return" -> '\r';
      case "space" -> ' ';
      case "tab" -> '\t';
      case "formfeed" -> '\f';
      case "backspace" -> '\b';
      default -> named(name);
    };
  }

  private char named(String name) {
    if (name.length() == 1) {
      return name.charAt(0);
    }
    if (name.matches("u\\p{XDigit}{4}")) {
      return (char) Integer.parseInt(name, 1, name.length(), HEX);
    }
    throw source.malformed("\\" + name + " is not a character");
  }

  private char escaped() throws IOException {
    int c = source.read();
    return switch (c) {
      case 'n' -> '\n';
      case 't' -> '\t';
      case 'r' -> '\r';
      case 'b' -> '\b';
      case 'f' -> '\f';
      case '"', '\\', '/', '\'' -> (char) c;
      case 'u' -> unicode();
      default -> throw source.malformed("a string has an unknown escape after \\");
    };
  }

  private char unicode() throws IOException {
    int code = 0;
    for (int i = 0; i < UNICODE_DIGITS; i++) {
      int digit = Character.digit(source.read(), HEX);
      if (digit < 0) {
        throw source.malformed("\\u in a string needs four hexadecimal digits");
      }
      code = code * HEX + digit;
    }
    return (char) code;
  }

  /** Reads up to the next delimiter; returns a hash of the characters. */
  private int scan() throws IOException {
    size = 0;
    int hash = 0;
    while (!isDelimiter(source.peek())) {
      char c = (char) source.read();
      hash = hash * 31 + c;
      add(c);
    }
    if (size == 0) {
      throw source.malformed("a name or number is missing");
    }
    return hash;
  }

  private void add(char c) {
    if (size == token.length) {
      if (size >= STRING_CHARS_MAX) {
        throw source.malformed("a string is longer than " + STRING_CHARS_MAX + " characters");
      }
      token = Arrays.copyOf(token, 2 * size);
    }
    token[size++] = c;
  }

  /** Whether the token is a whole number as people write them, without a zero in front. */
  private boolean isDecimal() {
    int from = token[0] == '-' || token[0] == '+' ? 1 : 0;
    for (int i = from; i < size; i++) {
      if (!isDigit(token[i])) {
        return false;
      }
    }
    return from == size - 1 || (from < size && token[from] != '0');
  }

  private long whole() {
    boolean negative = token[0] == '-';
    long n = 0;
    for (int i = negative || token[0] == '+' ? 1 : 0; i < size; i++) {
      n = n * 10 + (token[i] - '0');
    }
    return negative ? -n : n;
  }

  private @Nullable Object valueOf(String text) {
    char first = text.charAt(0);
    if (first == ':') {
      if (text.length() == 1) {
        throw source.malformed("a keyword has no name");
      }
      return new Keyword(text.substring(1));
    }
    boolean signed = (first == '-' || first == '+') && text.length() > 1;
    if (isDigit(first) || (signed && isDigit(text.charAt(1)))) {
      return number(text);
    }
    return foreign(text);
  }

  /** Accepts nil and booleans as other languages spell them; other words are symbols. */
  private static @Nullable Object foreign(String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    if (Vocabulary.NIL_SYMBOLS.contains(lower)) {
      return null;
    }
    return switch (lower) {
      case "true" -> true;
      case "false" -> false;
      default -> new Symbol(text);
    };
  }

  private Object number(String text) {
    if (text.chars().filter(c -> Character.digit(c, Character.MAX_RADIX) >= 0).count()
        > DIGITS_MAX) {
      throw source.malformed("a number has more than " + DIGITS_MAX + " digits");
    }
    Object other = ofOtherBase(text);
    if (other != null) {
      return other;
    }
    var whole = WHOLE.matcher(text);
    if (whole.matches()) {
      return canonical(new BigInteger(whole.group(1)));
    }
    var decimal = DECIMAL.matcher(text);
    if (decimal.matches()) {
      return decimal.group(2).isEmpty()
          ? (Object) Double.valueOf(decimal.group(1))
          : exact(decimal.group(1));
    }
    var ratio = RATIO.matcher(text);
    if (ratio.matches()) {
      return ratio(new BigInteger(ratio.group(1)), new BigInteger(ratio.group(2)));
    }
    throw source.malformed(text + " is not a number");
  }

  private static Object canonical(BigInteger n) {
    return n.bitLength() < Long.SIZE ? (Object) n.longValue() : n;
  }

  /** Reduces the ratio, so that equal ratios become equal symbols. */
  private static Object ratio(BigInteger above, BigInteger below) {
    BigInteger common = above.gcd(below);
    BigInteger least = below.divide(common);
    return least.equals(BigInteger.ONE)
        ? canonical(above.divide(common))
        : new Symbol(above.divide(common) + "/" + least);
  }

  private @Nullable Object ofOtherBase(String text) {
    var hexadecimal = HEXADECIMAL.matcher(text);
    if (hexadecimal.matches()) {
      return canonical(new BigInteger(hexadecimal.group(1) + hexadecimal.group(2), HEX));
    }
    var octal = OCTAL.matcher(text);
    if (octal.matches()) {
      return canonical(new BigInteger(octal.group(1) + octal.group(2), OCTAL_BASE));
    }
    if (BEGINS_WITH_ZERO.matcher(text).matches() && WHOLE.matcher(text).matches()) {
      throw source.malformed(
          text + " is not a number: one that begins with 0 is octal; remove the leading 0");
    }
    var radix = RADIX.matcher(text);
    return radix.matches() ? ofRadix(radix.group(1), radix.group(2), radix.group(3), text) : null;
  }

  private Object ofRadix(String sign, String base, String digits, String text) {
    try {
      return canonical(new BigInteger(sign + digits, Integer.parseInt(base)));
    } catch (NumberFormatException e) {
      throw source.malformed(text + " is not a number of base " + base);
    }
  }

  private BigDecimal exact(String text) {
    try {
      return new BigDecimal(text).stripTrailingZeros();
    } catch (NumberFormatException | ArithmeticException e) {
      throw source.malformed(text + "M has an exponent that is out of range");
    }
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  private static boolean isDelimiter(int c) {
    return switch (c) {
      case Source.END, '"', ';', '(', ')', '[', ']', '{', '}', ',', '\\' -> true;
      default -> c <= ' ' || (c > 0x7f && Character.isWhitespace(c));
    };
  }
}
