package io.quorate.store;

import io.quorate.fixture.Patience;
import io.quorate.fixture.ReservedPorts;
import io.quorate.node.NodeConfig;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.PeerConfig;
import io.quorate.trunk.config.TrunkConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The members 1 to 3 of one store in this JVM, on loopback ports and with files. */
public final class LocalCluster implements AutoCloseable {

  private final Path folder;
  private final UnaryOperator<StoreConfig> settings;
  private final List<Address> peers = freeAddresses(3);
  private final Map<Integer, Store> members = new TreeMap<>();

  public LocalCluster(Path folder) {
    this(folder, UnaryOperator.identity());
  }

  public LocalCluster(Path folder, UnaryOperator<StoreConfig> settings) {
    this.folder = folder;
    this.settings = settings;
    List.of(1, 2, 3).forEach(this::open);
  }

  /** Loopback addresses whose ports are {@linkplain ReservedPorts reserved}. */
  public static List<Address> freeAddresses(int count) {
    return Stream.generate(ReservedPorts::takeAddress).limit(count).map(Address::parse).toList();
  }

  /** Starts a member, or starts it again. */
  public void open(int id) {
    TrunkConfig trunk = TrunkConfig.of(id, peers.get(id - 1));
    for (int peer = 1; peer <= peers.size(); peer++) {
      trunk = trunk.withPeer(new PeerConfig(peer, peers.get(peer - 1), trunk.defaults()));
    }
    NodeConfig node = NodeConfig.of(trunk, folder.resolve("member-" + id));
    members.put(
        id, Store.open(settings.apply(StoreConfig.of(node.withRequestTimeout(Patience.LIMIT)))));
  }

  public Store member(int id) {
    return Objects.requireNonNull(members.get(id));
  }

  /** Waits until every open member knows the same open leader, and returns its id. */
  public int leader() throws InterruptedException {
    while (true) {
      List<Integer> known =
          members.values().stream().map(each -> each.status().leader()).distinct().toList();
      if (known.size() == 1 && members.containsKey(known.getFirst())) {
        return known.getFirst();
      }
      Thread.sleep(10);
    }
  }

  public void close(int id) {
    Objects.requireNonNull(members.remove(id)).close();
  }

  @Override
  public void close() {
    members.values().forEach(Store::close);
    members.clear();
  }
}
