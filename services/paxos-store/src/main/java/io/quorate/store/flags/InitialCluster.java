package io.quorate.store.flags;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.node.DataDirectory;
import io.quorate.node.NodeConfig;
import io.quorate.store.StoreConfig;
import io.quorate.store.service.Backend;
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
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Finds the node that etcd's flags describe. They name members, while nodes have ids:
 *
 * <ul>
 *   <li>A member with data has its id and its peers' addresses there. As etcd, it then ignores
 *       {@code --initial-cluster}, which tools rewrite freely.
 *   <li>The founders of a new store are numbered in the order of their names.
 *   <li>A member that was added {@linkplain Joining asks the others}.
 * </ul>
 */
final class InitialCluster {

  private final EtcdFlags flags;
  private final String name;
  private final Consumer<String> notes;
  private final Flag data;
  private final Optional<Url> advertised;
  private final Url listen;

  InitialCluster(EtcdFlags flags, String name, Consumer<String> notes) {
    this.flags = flags;
    this.name = name;
    this.notes = notes;
    this.data = flags.dataDirectory();
    this.advertised = flags.find("initial-advertise-peer-urls").map(InitialCluster::onlyUrl);
    this.listen = listenUrl();
    if (!listen.isSecure()) {
      flags
          .find("peer-cert-file")
          .ifPresent(
              flag ->
                  notes.accept(flag.origin() + " is not used, since peers connect to " + listen));
    }
  }

  private static Url onlyUrl(Flag flag) {
    List<Url> urls = EtcdMember.urls(flag);
    if (urls.size() > 1) {
      throw flag.error("a member of the store has only one peer URL");
    }
    return urls.getFirst();
  }

  /** Peers use only the advertised URL, so a further one has no use. */
  private Url listenUrl() {
    Flag flag = flags.get("listen-peer-urls", "http://localhost:2380");
    List<Url> urls = EtcdMember.urls(flag);
    if (urls.size() == 1) {
      return urls.getFirst();
    }
    Url used =
        advertised
            .filter(urls::contains)
            .orElseThrow(
                () ->
                    flag.error(
                        "a member listens for peers at one URL; name only the one that they use"));
    notes.accept(flag.origin() + ": the member listens for peers only at " + used);
    return used;
  }

  /** A member with this node, and otherwise with default settings. */
  StoreConfig config(Duration patience) {
    Flag state = flags.get("initial-cluster-state", "new");
    if (!List.of("new", "existing").contains(state.text())) {
      throw state.expected("new or existing");
    }
    Optional<Integer> stored = storedId();
    if (stored.isPresent()) {
      return member(node(stored.get(), Map.of(), null));
    }
    SortedMap<String, Address> members = members();
    if (state.text().equals("new")) {
      return member(founder(members)).withNewStore(true);
    }
    Joining.Found found =
        new Joining(node(1, Map.of(), null), own(members), List.copyOf(members.values()))
            .find(patience);
    return member(node(found.id(), found.peers(), null));
  }

  private StoreConfig member(NodeConfig node) {
    StoreConfig member = StoreConfig.of(node);
    return advertised.map(url -> member.withPeerAddress(url.address())).orElse(member);
  }

  /** Empty also if an earlier start has ended before the store was founded or found. */
  private Optional<Integer> storedId() {
    Path path = data.path();
    if (Files.exists(path.resolve("member/wal")) || Files.exists(path.resolve("member/snap"))) {
      throw data.error(
          path
              + " has etcd's own data, which the store cannot read; copy the running etcd to another directory with `quorate store import`");
    }
    return hasStore(path) ? Optional.of(DataDirectory.of(path).node()) : Optional.empty();
  }

  static boolean hasStore(Path path) {
    DataDirectory directory = DataDirectory.of(path);
    return directory.exists() && directory.groups().contains(Backend.GROUP);
  }

  private SortedMap<String, Address> members() {
    Flag flag = flags.get("initial-cluster", name + "=" + advertised.orElse(listen));
    SortedMap<String, Address> members = new TreeMap<>();
    for (String item : flag.list()) {
      String[] parts = item.split("=", 2);
      if (parts.length < 2) {
        throw flag.expected("a list of NAME=URL");
      }
      Url url = flag.check(() -> Url.parse(parts[1]));
      if (url.isSecure() != listen.isSecure()) {
        throw flag.error(
            "%s and %s differ; all peers must use TLS, or none".formatted(url, listen));
      }
      // Members that were added and have not started are listed without a name.
      String key = parts[0].isEmpty() ? url.toString() : parts[0];
      if (members.containsValue(url.address()) || members.put(key, url.address()) != null) {
        throw flag.error(
            item + " repeats a name or a URL; a member of the store has only one peer URL");
      }
    }
    if (members.size() > 1 && members.values().stream().anyMatch(each -> each.port() == 0)) {
      throw flag.error("members cannot reach each other at port 0");
    }
    Address own = members.get(name);
    if (own == null) {
      throw flag.error("it has no member " + name + "; give this member's --name");
    }
    if (advertised.isPresent() && !Joining.isSame(own, advertised.get().address())) {
      throw flag.error(
          "it has %s at %s, but that member advertises %s".formatted(name, own, advertised.get()));
    }
    return members;
  }

  private Address own(Map<String, Address> members) {
    return Objects.requireNonNull(members.get(name));
  }

  /** Founders whose lists or tokens differ would number each other wrongly, so they never meet. */
  private NodeConfig founder(SortedMap<String, Address> members) {
    Map<Integer, Address> byId = new TreeMap<>();
    members.values().forEach(address -> byId.put(byId.size() + 1, address));
    String token = flags.get("initial-cluster-token", "etcd-cluster").text();
    CRC32 sum = new CRC32();
    sum.update((token + members).getBytes(UTF_8));
    String cluster = "token-and-members-%08x".formatted(sum.getValue());
    return node(members.headMap(name).size() + 1, byId, cluster);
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
    NodeConfig node =
        NodeConfig.of(trunk, data.path()).withAutoCreate(false).withHostCertificates(true);
    Flag timeout = flags.get("election-timeout", "1000");
    Duration election = Duration.ofMillis(timeout.number(1));
    // As in etcd, a request outlasts an election.
    Duration request = election.multipliedBy(2).plusSeconds(5);
    return timeout.check(
        () ->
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
