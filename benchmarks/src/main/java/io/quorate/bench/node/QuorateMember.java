package io.quorate.bench.node;

import io.quorate.node.Group;
import io.quorate.node.Node;
import io.quorate.node.NodeConfig;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.PeerConfig;
import io.quorate.trunk.config.TrunkConfig;
import java.util.concurrent.CompletableFuture;

/** A node with its default settings. */
final class QuorateMember implements Member {

  private final Node node;
  private final Group group;

  QuorateMember(Setup setup) {
    TrunkConfig trunk = TrunkConfig.of(setup.id(), Address.parse(setup.address(setup.id())));
    for (int id = 1; id <= 3; id++) {
      if (id != setup.id()) {
        trunk = trunk.withPeer(PeerConfig.of(id, Address.parse(setup.address(id))));
      }
    }
    node = Node.open(NodeConfig.of(trunk, setup.folder()));
    group = node.join("bench", new Counter());
  }

  @Override
  public CompletableFuture<?> submit(byte[] command) {
    return group.propose(command);
  }

  @Override
  public boolean isLeader() {
    return group.status().isLeader();
  }

  @Override
  public void handOver() {
    var _ = group.transferLeadership(1);
  }
}
