package io.quorate.cli.topology;

import io.quorate.fabric.Position;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A network as its source has it.
 *
 * @param source the file or the {@code --topo}, for messages
 * @param notes each rule that the reader has applied, as a sentence
 */
public record Topology(String source, List<Node> nodes, List<Edge> edges, List<String> notes) {

  enum Kind {
    SWITCH,
    HOST,
    ROUTER
  }

  /** The position is null if the source has none. */
  record Node(String name, Kind kind, @Nullable Position position) {}

  /** The keys are those of a link in a fabric file, each after a comma. */
  record Edge(String a, String b, String keys) {}
}
