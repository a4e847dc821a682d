package io.quorate.node;

import io.quorate.fixture.Patience;
import io.quorate.fixture.ReservedPorts;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.PeerConfig;
import io.quorate.trunk.config.TrunkConfig;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** Real nodes in this JVM, on loopback ports and with files. */
final class LoopbackCluster implements AutoCloseable {

  private final Path folder;
  private final Map<Integer, Node> nodes = new TreeMap<>();

  LoopbackCluster(Path folder) {
    this.folder = folder;
  }

  /**
   * The founders are 1 to 3. Each node dials the nodes that are open. It takes a new port, which is
   * reserved because the others go on dialling it when the node has closed.
   */
  Node open(int id) {
    TrunkConfig trunk = TrunkConfig.of(id, Address.parse(ReservedPorts.takeAddress()));
    for (int peer = 1; peer <= 3; peer++) {
      Node running = nodes.get(peer);
      if (peer != id) {
        trunk =
            trunk.withPeer(
                new PeerConfig(peer, running == null ? null : running.address(), trunk.defaults()));
      }
    }
    Node node =
        Node.open(
            NodeConfig.of(trunk, folder.resolve("node-" + id)).withRequestTimeout(Patience.LIMIT));
    nodes.put(id, node);
    return node;
  }

  void close(int id) {
    Objects.requireNonNull(nodes.remove(id)).close();
  }

  static void await(BooleanSupplier condition) {
    Patience.until("the condition did not come true", condition);
  }

  @Override
  public void close() {
    nodes.values().forEach(Node::close);
    nodes.clear();
  }
}
