package io.quorate.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Real nodes in this JVM, each with a {@link Journal}, at addresses that outlast a restart. */
final class OpenNodes implements AutoCloseable {

  static final String GROUP = "journal";

  private final List<Node> nodes = new ArrayList<>();

  static List<NodeConfig> configs(Path folder, int... ids) throws IOException {
    return NodeFiles.write(folder, "request-timeout: 300s", ids).stream()
        .map(NodeConfig::read)
        .toList();
  }

  static String read(Group group) {
    return Journal.text(group.read(new byte[0]).join());
  }

  Group start(NodeConfig config) {
    nodes.add(Node.open(config));
    return nodes.getLast().join(GROUP, new Journal());
  }

  List<Group> start(List<NodeConfig> configs) {
    return configs.stream().map(this::start).toList();
  }

  /** Closes the nodes that were started so far. */
  @Override
  public void close() {
    nodes.forEach(Node::close);
    nodes.clear();
  }
}
