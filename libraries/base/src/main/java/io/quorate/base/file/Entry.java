package io.quorate.base.file;

import io.quorate.base.text.Printable;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.NodeType;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** A YAML value with its source position: a text (scalar), list (sequence) or table (mapping). */
public final class Entry {

  /** Most entries that a list or table may have. */
  public static final int SIZE_MAX = 10_000;

  private static final List<String> TAGS =
      List.of("tag:yaml.org,2002:str", "tag:yaml.org,2002:seq", "tag:yaml.org,2002:map");

  private final Node node;

  /** Whether tags are ignored, any size is allowed, and {@code ""} counts as missing. */
  private final boolean isLenient;

  Entry(Node node) {
    this(node, false);
  }

  private Entry(Node node, boolean isLenient) {
    this.node = node;
    this.isLenient = isLenient;
  }

  /** An entry of {@link YamlFile#parseConfiguration}. */
  static Entry lenient(Node node) {
    return new Entry(node, true);
  }

  private Entry child(Node child) {
    return new Entry(child, isLenient);
  }

  Node node() {
    return node;
  }

  /** Creates an error at this entry's position. */
  public BadFile bad(String problem, String remedy) {
    return BadFile.at(file(), line(), column(), problem, remedy);
  }

  /** The file's name, as the user gave it. */
  public String file() {
    return mark().getName();
  }

  /** Line from 1. */
  public int line() {
    return mark().getLine() + 1;
  }

  /** Column from 1; 0 for an entry built in code. */
  public int column() {
    return mark().getColumn() + 1;
  }

  /** Describes another entry's position for an error about this one, such as {@code line 12}. */
  public String lineOf(Entry other) {
    return "line " + other.line() + (other.file().equals(file()) ? "" : " of " + other.file());
  }

  public boolean isText() {
    return node.getNodeType() == NodeType.SCALAR && !isMissing();
  }

  public boolean isTable() {
    return node.getNodeType() == NodeType.MAPPING;
  }

  /** True for a text written as a literal block, {@code |}, which keeps its lines. */
  public boolean isLiteralBlock() {
    return node instanceof ScalarNode scalar && scalar.getScalarStyle() == ScalarStyle.LITERAL;
  }

  /** True for a text written as a folded block, {@code >}, which joins its lines. */
  public boolean isFoldedBlock() {
    return node instanceof ScalarNode scalar && scalar.getScalarStyle() == ScalarStyle.FOLDED;
  }

  /**
   * The text of a scalar, as written.
   *
   * @param expected what belongs here, for the message, e.g. {@code "a switch's name"}
   * @throws BadFile if this is a list, a table, or nothing
   */
  public String text(String expected) {
    refuseForeignTag();
    if (node instanceof ScalarNode scalar && !isMissing()) {
      return scalar.getValue();
    }
    throw bad(found(), "write " + expected);
  }

  /**
   * The entries of a list.
   *
   * @param expected what belongs here, for the message, e.g. {@code "a list of links"}
   * @throws BadFile if this is not a list
   */
  public List<Entry> list(String expected) {
    refuseForeignTag();
    if (!(node instanceof SequenceNode sequence)) {
      throw bad(found(), "write " + expected);
    }
    List<Node> nodes = sequence.getValue();
    refuseSize(nodes.size());
    return nodes.stream().map(this::child).toList();
  }

  /**
   * Parses a boolean in any YAML 1.1 spelling (yaml.org/type/bool.html).
   *
   * @throws BadFile if this is anything else
   */
  public boolean yesOrNo() {
    String text = text("yes or no");
    return switch (text.strip().toLowerCase(Locale.ROOT)) {
      case "yes", "y", "true", "on" -> true;
      case "no", "n", "false", "off" -> false;
      default -> throw bad(quoted(text) + " is neither yes nor no", "write yes or no");
    };
  }

  /**
   * Returns a keyword in lower case with single spaces between its words: {@code State_Machine}
   * becomes {@code state machine}.
   *
   * @param expected what belongs here, for the message, e.g. {@code "durable, or volatile"}
   * @throws BadFile if this is a list, a table, or nothing
   */
  public String word(String expected) {
    return text(expected).strip().toLowerCase(Locale.ROOT).replaceAll("[\\s_-]+", " ");
  }

  /** The entries of a list; a single text counts as a list of one. */
  public List<Entry> oneOrMore(String expected) {
    return isText() ? List.of(this) : list(expected);
  }

  /**
   * Returns a table with arbitrary keys, in file order.
   *
   * @param expected what belongs here, for the message
   * @throws BadFile if this is not a table, or a key is repeated or is not text
   */
  public SequencedMap<String, Keyed> table(String expected) {
    refuseForeignTag();
    if (!(node instanceof MappingNode mapping)) {
      throw bad(found(), "write " + expected);
    }
    refuseSize(mapping.getValue().size());
    SequencedMap<String, Keyed> table = new LinkedHashMap<>();
    for (NodeTuple tuple : mapping.getValue()) {
      Entry key = child(tuple.getKeyNode());
      String name = key.text("a key");
      requireFirst(name, key, table.putIfAbsent(name, new Keyed(key, child(tuple.getValueNode()))));
    }
    return table;
  }

  /**
   * Returns a table with a fixed set of keys. Letter case and word separators may vary: {@code
   * Service_Hosts} matches {@code service-hosts}.
   *
   * @param what what the table describes, with its article, e.g. {@code "a link"}
   * @param known all keys that it may have
   * @throws BadFile if this is not a table, or has an unknown or repeated key
   */
  public Fields fields(String what, Collection<String> known) {
    SequencedMap<String, Keyed> fields = new LinkedHashMap<>();
    for (Keyed keyed : table(what + " as \"key: value\"").values()) {
      String written = keyed.key().text("a key");
      String name =
          knownAs(written, known)
              .orElseThrow(() ->
                  keyed
                      .key()
                      .bad(
                          "unknown key " + quoted(written) + " in " + what,
                          Nearest.advice(written, known, "its keys are")));
      requireFirst(name, keyed.key(), fields.putIfAbsent(name, keyed));
    }
    return new Fields(this, what, fields);
  }

  /** Most keys are written exactly, and comparing spellings is slow. */
  private static Optional<String> knownAs(String written, Collection<String> known) {
    if (known.contains(written)) {
      return Optional.of(written);
    }
    // A program that follows YAML 1.1, as PyYAML does, loads the key "on" and saves it as "true".
    String spelling = written.equals("true") ? "on" : spelling(written);
    return known.stream().filter(each -> spelling(each).equals(spelling)).findFirst();
  }

  private static String spelling(String key) {
    return key.strip()
        .replaceAll("(?<=[a-z])(?=[A-Z])", "-")
        .toLowerCase(Locale.ROOT)
        .replaceAll("[\\s_-]+", "-");
  }

  private static void requireFirst(String name, Entry key, @Nullable Keyed earlier) {
    if (earlier != null) {
      throw key.bad(
          "key " + quoted(name) + " appears twice, first on " + key.lineOf(earlier.key()),
          "remove one of them");
    }
  }

  /** Returns an empty table at this position, as the default for an omitted section. */
  public Entry emptyTable() {
    return new Entry(
        new MappingNode(
            Tag.MAP, true, List.of(), FlowStyle.FLOW, node.getStartMark(), node.getEndMark()));
  }

  /**
   * Formats the value as one line of ASCII YAML that parses to the same value.
   *
   * @throws BadFile if it exceeds {@code charsMax}, is nested too deeply or is invalid, for example
   *     because a key is repeated
   */
  public String yaml(int charsMax) {
    return EntryText.of(this, charsMax);
  }

  /** The text as a YAML scalar that reads back as the same. */
  public static String yamlText(String text) {
    return EntryText.scalar(text);
  }

  /** The text in quotes, shortened where it is long. */
  public static String quoted(String text) {
    return Printable.quoted(text);
  }

  /** A key and its value, each with its own source position. */
  public record Keyed(Entry key, Entry value) {}

  private Mark mark() {
    return node.getStartMark().orElseThrow();
  }

  /** True for {@code key:} without a value. */
  public boolean isMissing() {
    return node instanceof ScalarNode scalar
        && scalar.getValue().isEmpty()
        && (isLenient || scalar.isPlain());
  }

  private String found() {
    if (isMissing()) {
      return "the value is missing";
    }
    return switch (node) {
      case SequenceNode _ -> "found a list";
      case MappingNode _ -> "found a table";
      default -> "found " + quoted(((ScalarNode) node).getValue());
    };
  }

  private void refuseForeignTag() {
    String tag = node.getTag().getValue();
    if (!isLenient && !isMissing() && !TAGS.contains(tag)) {
      throw bad("the YAML tag " + quoted(tag) + " is not supported", "remove it");
    }
  }

  private void refuseSize(int size) {
    if (!isLenient && size > SIZE_MAX) {
      throw bad("found " + size + " entries", "write at most " + SIZE_MAX);
    }
  }
}
