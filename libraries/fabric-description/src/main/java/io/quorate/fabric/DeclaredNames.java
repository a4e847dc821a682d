package io.quorate.fabric;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Nearest;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.regex.Pattern;

/** The names that a fabric file declares, and where. */
final class DeclaredNames {

  private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_.-]*");

  private final String kind;
  private final SequencedMap<String, Entry> declared = new LinkedHashMap<>();

  /**
   * @param kind what these are names of, for messages: {@code "a switch or host"}
   */
  DeclaredNames(String kind) {
    this.kind = kind;
  }

  /** Takes a new name of a node or port. */
  String declare(Entry entry) {
    return declare(entry, ofNetwork(entry, NodeNames.CHARS_MAX));
  }

  String declare(Entry entry, String name) {
    Entry earlier = declared.putIfAbsent(name, entry);
    if (earlier != null) {
      throw entry.bad(
          "the name " + Entry.quoted(name) + " is already used on " + entry.lineOf(earlier),
          "give " + kind + " a unique name");
    }
    return name;
  }

  /** A name that must have been declared. */
  String use(Entry entry) {
    String name = entry.text("the name of " + kind);
    if (!declared.containsKey(name)) {
      throw entry.bad(
          "unknown name " + Entry.quoted(name),
          Nearest.advice(name, declared.sequencedKeySet(), "the declared names are"));
    }
    return name;
  }

  boolean has(String name) {
    return declared.containsKey(name);
  }

  Entry where(String name) {
    Entry entry = declared.get(name);
    if (entry == null) {
      throw new IllegalArgumentException("not declared: " + name);
    }
    return entry;
  }

  /** A text that follows {@link NodeNames}. */
  static String ofNetwork(Entry entry, int charsMax) {
    return checked(entry, charsMax, NodeNames.RULE, NodeNames.ADVICE);
  }

  /** A host's name is one word, since its servers and clients pass it on. */
  static String ofHost(Entry entry) {
    return checked(entry, NodeNames.WORD_CHARS_MAX, NodeNames.WORD, NodeNames.WORD_ADVICE);
  }

  /** A text of letters, digits, and {@code _ . -}, beginning with a letter. */
  static String plain(Entry entry, int charsMax) {
    return checked(
        entry, charsMax, NAME, "begin with a letter, and use only letters, digits and _ . -");
  }

  private static String checked(Entry entry, int charsMax, Pattern rule, String advice) {
    String name = entry.text("a name");
    if (!rule.matcher(name).matches()) {
      throw entry.bad(Entry.quoted(name) + " is not a valid name", advice);
    }
    if (name.length() > charsMax) {
      throw entry.bad("the name is longer than " + charsMax + " characters", "shorten it");
    }
    return name;
  }
}
