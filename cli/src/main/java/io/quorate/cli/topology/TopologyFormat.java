package io.quorate.cli.topology;

import io.quorate.base.file.TextFile;
import java.util.Optional;

/** The kinds of files that can be imported. */
public enum TopologyFormat {
  GRAPHML("GraphML"),
  P4("the topology.json of a P4 tutorial"),
  MININET("a script for Mininet");

  private final String noun;

  TopologyFormat(String noun) {
    this.noun = noun;
  }

  /** Empty for a fabric file, and for anything else. */
  public static Optional<TopologyFormat> of(TextFile file) {
    String text = file.text().strip();
    if (file.name().endsWith(".py") || text.matches("(?s)(?m).*^(from|import) mininet\\b.*")) {
      return Optional.of(MININET);
    }
    if (file.name().endsWith(".graphml") || (text.startsWith("<") && text.contains("<graphml"))) {
      return Optional.of(GRAPHML);
    }
    boolean isJson = file.name().endsWith(".json") || text.startsWith("{");
    boolean isP4 = isJson && text.contains("\"links\"") && !text.contains("\"fabric\"");
    return isP4 ? Optional.of(P4) : Optional.empty();
  }

  /** True for a word like {@code tree,2,3}. */
  public static boolean isTopo(String word) {
    return word.matches("(linear|tree|torus|single|reversed|minimal)(,[\\w=.]+)*");
  }

  @Override
  public String toString() {
    return noun;
  }
}
