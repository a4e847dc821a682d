package io.quorate.fabric;

import java.util.List;
import java.util.regex.Pattern;

/** The one rule for the names of switches, hosts, their ports and their links. */
final class NodeNames {

  /** A name is one word in YAML, in a shell and in a path. It may look like a number. */
  static final Pattern RULE = Pattern.compile("[\\p{L}\\p{N}_][\\p{L}\\p{M}\\p{N}_.+@=~^-]*");

  static final String ADVICE =
      "begin with a letter, a digit or _, and use only those and . - + @ = ~ ^";

  private NodeNames() {}

  /** Our reader takes every value as text, but other programs would read {@code 0_1} as 1. */
  static String yaml(String name) {
    return Character.isLetter(name.codePointAt(0)) ? name : '"' + name + '"';
  }

  static String yaml(List<String> names) {
    return names.stream().map(NodeNames::yaml).toList().toString();
  }
}
