package io.quorate.store.flags;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.node.DataDirectory;
import io.quorate.node.NodeConfig;
import io.quorate.store.StoreConfig;
import io.quorate.store.service.Backend;
import io.quorate.store.service.RestoredMembers;
import io.quorate.store.service.RestoredMembers.Named;
import io.quorate.store.service.Url;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.PeerConfig;
import io.quorate.trunk.config.PeerOptions;
import io.quorate.trunk.config.TlsConfig;
import io.quorate.trunk.config.TrunkConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Finds the node that etcd's flags describe. They name members, while nodes have ids:
 *
 * <ul>
 *   <li>A member with data has its id and its peers' addresses there. As etcd, it then ignores
 *       {@code --initial-cluster}, which tools rewrite freely. So does one that was restored.
 *   <li>The founders of a new store are numbered in the order of their names.
 *   <li>A member that was added {@linkplain Joining asks the others}.
 * </ul>
 */
final class InitialCluster {

  private final EtcdFlags flags;
  private final Path data;
  private final PeerPort port;
  private final Url listen;

  InitialCluster(EtcdFlags flags, Consumer<String> notes) {
    this.flags = flags;
    this.data = dataDirectory(flags);
    this.port = PeerPort.of(flags, notes);
    this.listen = port.url();
    if (!listen.isSecure()) {
      EtcdMember.refuseUnused(flags, "peer-cert-file", "peers connect to " + listen);
    }
  }

  static Path dataDirectory(EtcdFlags flags) {
    Flag flag = flags.dataDirectory();
    Path path = flag.path();
    if (Files.exists(path.resolve("member/wal")) || Files.exists(path.resolve("member/snap"))) {
      throw flag.error(
          path
              + " has etcd's own data, which the store cannot read; copy the running etcd to another directory with `quorate store import`");
    }
    return path;
  }

  /** False also if an earlier start has ended before the store was founded or found. */
  static boolean hasStore(Path path) {
    DataDirectory directory = DataDirectory.of(path);
    return directory.exists() && directory.groups().contains(Backend.GROUP);
  }

  /** A member with this node, and otherwise with default settings. */
  StoreConfig config(Duration patience) {
    Flag state = flags.get("initial-cluster-state", "new");
    if (!List.of("new", "existing").contains(state.text())) {
      throw state.expected("new or existing");
    }
    Optional<RestoredMembers> restored = RestoredMembers.in(data);
    if (restored.filter(RestoredMembers::isAlone).isPresent() && MemberList.namesSeveral(flags)) {
      throw MemberList.flag(flags)
          .error(
              "it names other members, but %s was restored or imported as a store of its own; restore each member with --name and --initial-cluster, or start this one alone and add the others"
                  .formatted(data));
    }
    if (hasStore(data)) {
      return member(node(DataDirectory.of(data).node(), Map.of(), null));
    }
    if (restored.isPresent() && restored.get().self() != RestoredMembers.FIRST) {
      return member(following(restored.get()));
    }
    MemberList members = members();
    if (state.text().equals("new")) {
      return member(founder(members)).withNewStore(true);
    }
    List<Address> addresses = List.copyOf(members.addresses().values());
    Joining.Found found =
        new Joining(node(1, Map.of(), null), members.own().address(), addresses).find(patience);
    return member(node(found.id(), found.peers(), null));
  }

  private StoreConfig member(NodeConfig node) {
    StoreConfig member = StoreConfig.of(node);
    return port.advertised().map(member::withPeerAddress).orElse(member);
  }

  private MemberList members() {
    MemberList members = MemberList.of(flags, listen);
    for (Url url : members.urls().values()) {
      if (url.isSecure() != listen.isSecure()) {
        throw MemberList.flag(flags)
            .error("%s and %s differ; all peers must use TLS, or none".formatted(url, listen));
      }
    }
    return members;
  }

  /** Founders whose lists or tokens differ would number each other wrongly, so they never meet. */
  private NodeConfig founder(MemberList members) {
    String token = flags.get("initial-cluster-token", "etcd-cluster").text();
    CRC32 sum = new CRC32();
    sum.update((token + members.addresses()).getBytes(UTF_8));
    String cluster = String.format(Locale.ROOT, "token-and-members-%08x", sum.getValue());
    return among(members.inOrder(), members.ownId(), cluster);
  }

  /** It asks only the member with the keys, since others may still run the old store. */
  private NodeConfig following(RestoredMembers members) {
    return among(List.of(members.member(RestoredMembers.FIRST)), members.self(), null)
        .withFounders(List.of(RestoredMembers.FIRST));
  }

  /** The peers have the ids from 1. */
  private NodeConfig among(List<Named> peers, int id, @Nullable String cluster) {
    Map<Integer, Address> addresses = new TreeMap<>();
    Map<Integer, String> names = new TreeMap<>();
    for (Named peer : peers) {
      addresses.put(addresses.size() + 1, peer.address());
      names.put(names.size() + 1, peer.name());
    }
    return node(id, addresses, cluster).withPeerNames(names);
  }

  private NodeConfig node(int id, Map<Integer, Address> peers, @Nullable String cluster) {
    TrunkConfig trunk =
        TrunkConfig.of(id, listen.address())
            .withPeers(
                peers.entrySet().stream()
                    .filter(peer -> peer.getKey() != id)
                    .map(
                        peer -> new PeerConfig(peer.getKey(), peer.getValue(), PeerOptions.DEFAULT))
                    .toList())
            .withCluster(cluster)
            .withTls(listen.isSecure() ? tls() : null)
            .withInsecure(!listen.isSecure());
    NodeConfig node = NodeConfig.of(trunk, data).withAutoCreate(false).withHostCertificates(true);
    Flag timeout = flags.get("election-timeout", "1000");
    Duration election = Duration.ofMillis(timeout.number(1));
    // As in etcd, a request outlasts an election.
    Duration request = election.multipliedBy(2).plusSeconds(5);
    return timeout.check(() ->
        node.withElectionTimeout(election)
            .withRequestTimeout(Collections.max(List.of(request, node.requestTimeout()))));
  }

  /** Peers always check each other's certificates, whatever {@code --peer-client-cert-auth} is. */
  private TlsConfig tls() {
    return new TlsConfig(
        EtcdMember.required(flags, "peer-cert-file").path(),
        EtcdMember.required(flags, "peer-key-file").path(),
        EtcdMember.required(flags, "peer-trusted-ca-file").path());
  }
}
