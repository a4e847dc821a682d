package io.quorate.check.parse;

import io.quorate.check.guess.Vocabulary;
import io.quorate.check.history.Canonical;
import io.quorate.check.history.Edn;
import io.quorate.check.history.MalformedHistory;
import io.quorate.check.history.Symbol;
import io.quorate.check.history.Tagged;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads EDN values (https://github.com/edn-format/edn). Whole numbers that fit are {@code Long};
 * collections are immutable; metadata is skipped. Nesting, tokens and strings are bounded.
 */
final class EdnReader {
  /** What {@link #form} returns for a form that is marked to be discarded. */
  enum Discarded {
    FORM
  }

  private static final int DEPTH_MAX = 256;

  /** Leaves room for a tag before each bracket. */
  private static final int FORMS_MAX = 2 * DEPTH_MAX + 2;

  private final Source source;
  private final EdnTokens tokens;
  private int depth;
  private int forms;

  EdnReader(Source source) {
    this.source = source;
    this.tokens = new EdnTokens(source);
  }

  /** Peeks at the next character after whitespace and comments. */
  int peekForm() throws IOException {
    while (true) {
      int c = source.peek();
      if (c == ';') {
        skipLine();
      } else if (c == ',' || (c != Source.END && Character.isWhitespace(c))) {
        source.read();
      } else {
        return c;
      }
    }
  }

  @Nullable Object read() throws IOException {
    Object form = form();
    while (form instanceof Discarded) {
      form = form();
    }
    return form;
  }

  @Nullable Object form() throws IOException {
    // Tags, metadata and optionals nest without brackets.
    if (++forms > FORMS_MAX) {
      throw tooDeep();
    }
    Object form = formAt(peekForm());
    forms--;
    return form;
  }

  private MalformedHistory tooDeep() {
    return source.malformed("values are nested deeper than " + DEPTH_MAX);
  }

  private @Nullable Object formAt(int c) throws IOException {
    return switch (c) {
      case Source.END -> throw source.malformed("the text ends where a value is missing");
      case '{' -> map();
      case '[' -> sequence(']');
      case '(' -> sequence(')');
      case '"' -> tokens.string();
      case '\\' -> tokens.character();
      case '#' -> {
        source.read();
        yield dispatch();
      }
      case '^' -> {
        source.read();
        read();
        yield form();
      }
      case ')', ']', '}' ->
          throw source.malformed("an unexpected " + (char) c + "; remove the extra bracket");
      default -> {
        Object value = tokens.value();
        yield value instanceof Symbol word ? optional(word) : value;
      }
    };
  }

  /** Unwraps forms such as {@code Some(1)}. */
  private @Nullable Object optional(Symbol word) throws IOException {
    int next = source.peek();
    boolean wraps =
        Vocabulary.OPTIONAL_WRAPPERS.contains(word.name()) && (next == '(' || next == '[');
    if (wraps || word.name().equals("Just")) {
      Object inner = read();
      return wraps && inner instanceof List<?> one && one.size() == 1 ? one.getFirst() : inner;
    }
    if (next == '(' && word.name().equals("Err")) {
      return "Err" + Edn.print(read());
    }
    return Vocabulary.EMPTY_OPTIONALS.contains(word.name()) ? null : word;
  }

  /** Consumes the opening bracket that was peeked. */
  void open() throws IOException {
    source.read();
    if (++depth > DEPTH_MAX) {
      throw tooDeep();
    }
  }

  /** Consumes the closing bracket if it comes next. */
  boolean close(char bracket) throws IOException {
    int c = peekForm();
    if (c == Source.END) {
      throw source.malformed("the text ends where a " + bracket + " is missing; is it cut off?");
    }
    if (c != bracket) {
      return false;
    }
    source.read();
    depth--;
    return true;
  }

  /** Reads the form after a consumed {@code #}. */
  @Nullable Object dispatch() throws IOException {
    int c = source.peek();
    return switch (c) {
      case '{' -> set();
      case '_' -> {
        source.read();
        read();
        yield Discarded.FORM;
      }
      case '#' -> {
        source.read();
        yield tokens.symbolic();
      }
      case '"' -> new Tagged("regex", tokens.pattern());
      case '<' -> {
        source.read();
        yield new Tagged("object", tokens.object());
      }
      case '\'' -> {
        source.read();
        yield new Tagged("var", read());
      }
      default -> new Tagged(tokens.raw(), read());
    };
  }

  void skipTag() throws IOException {
    tokens.raw();
  }

  private Map<@Nullable Object, @Nullable Object> map() throws IOException {
    open();
    Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
    while (!close('}')) {
      Object key = form();
      if (!(key instanceof Discarded)) {
        int before = map.size();
        map.put(key, valueOf(key));
        if (map.size() == before) {
          throw source.malformed("a map has the key " + Edn.print(key) + " twice");
        }
      }
    }
    return Collections.unmodifiableMap(map);
  }

  @Nullable Object valueOf(@Nullable Object key) throws IOException {
    while (true) {
      if (peekForm() == '}') {
        throw source.malformed("a map has the key " + Edn.print(key) + " without a value");
      }
      Object value = form();
      if (!(value instanceof Discarded)) {
        return value;
      }
    }
  }

  private List<@Nullable Object> sequence(char end) throws IOException {
    return Canonical.immutable(elements(end));
  }

  private Set<@Nullable Object> set() throws IOException {
    return Collections.unmodifiableSet(new LinkedHashSet<>(elements('}')));
  }

  private List<@Nullable Object> elements(char end) throws IOException {
    open();
    List<@Nullable Object> list = new ArrayList<>(2);
    while (!close(end)) {
      Object element = form();
      if (!(element instanceof Discarded)) {
        list.add(element);
      }
    }
    return list;
  }

  void skipLine() throws IOException {
    int c = source.read();
    while (c != '\n' && c != Source.END) {
      c = source.read();
    }
  }
}
