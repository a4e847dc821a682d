package io.quorate.trunk.config;

import io.quorate.trunk.pem.PemFiles;
import io.quorate.trunk.tls.CertificateNames;
import java.security.cert.X509Certificate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Turns the keys of a trunk into a {@link TrunkConfig}. */
final class TrunkConfigReader {

  /**
   * The options of a peer, or of all under {@code defaults}. The two ends may have different ones.
   *
   * <dl>
   *   <dt>{@code compress}
   *   <dd>LZ4, which pays only on slow links. Default: {@code no}.
   *   <dt>{@code batch}
   *   <dd>Messages that are waiting share a frame; none waits for another. Default: {@code yes}.
   *   <dt>{@code autobind}
   *   <dd>An unknown endpoint is bound by its first message. Default: {@code no}.
   *   <dt>{@code sequence}
   *   <dd>Numbers the messages, and closes the connection on a gap. Default: {@code yes}.
   *   <dt>{@code checksum}
   *   <dd>A CRC32C over each frame's body; headers always have one. Default: {@code yes}.
   * </dl>
   */
  private static final List<String> OPTION_KEYS =
      List.of("compress", "batch", "autobind", "sequence", "checksum");

  private static final List<String> PEER_KEYS =
      Stream.concat(Stream.of("id", "address"), OPTION_KEYS.stream()).toList();

  /**
   * The table {@code limits}.
   *
   * <dl>
   *   <dt>{@code message}
   *   <dd>The longest payload, at most 256MiB. The smaller limit of the two ends holds. Default:
   *       4MiB.
   *   <dt>{@code queue}
   *   <dd>What may wait for one peer; further messages are refused at once. Default: 16MiB.
   *   <dt>{@code high-water}, {@code low-water}
   *   <dd>A peer is congested from the first until its queue has fallen to the second. Default:
   *       1/16 of {@code queue}, and half of that.
   *   <dt>{@code peers}, {@code endpoints}
   *   <dd>The most peers, and autobound endpoints. Default: 256 and 1024.
   *   <dt>{@code dead-after}
   *   <dd>The silence after which a peer is down, 100ms to 1h. Default: 3s.
   * </dl>
   */
  private static final List<String> LIMIT_KEYS =
      List.of("message", "queue", "low-water", "high-water", "peers", "endpoints", "dead-after");

  private static final long QUEUE_BYTES_MAX = 64L << 30;
  private static final int COUNT_MAX = 1_000_000;

  private TrunkConfigReader() {}

  static TrunkConfig read(ConfigValue root) {
    int id = root.get("id").integer(0, Integer.MAX_VALUE);
    ConfigValue listen = root.get("listen");
    PeerOptions defaults =
        root.find("defaults")
            .map(value -> options(value.allowKeys(OPTION_KEYS), PeerOptions.DEFAULT))
            .orElse(PeerOptions.DEFAULT);
    TrunkConfig unnamed =
        TrunkConfig.of(id, listen.address(root.find("tls").isPresent()))
            .withDefaults(defaults)
            .withLimits(
                root.find("limits").map(TrunkConfigReader::limits).orElse(TrunkLimits.DEFAULT))
            .withTls(root.find("tls").map(value -> tls(value, id)).orElse(null))
            .withInsecure(flag(root, "insecure", false));
    TrunkConfig config =
        root.find("cluster")
            .map(name -> name.check(() -> unnamed.withCluster(name.text())))
            .orElse(unnamed);
    if (config.tls() == null && !config.insecure()) {
      listen.check(config::resolveListen);
    }
    return root.find("peers")
        .map(list -> list.check(() -> config.withPeers(peers(list, config))))
        .orElse(config);
  }

  private static List<PeerConfig> peers(ConfigValue list, TrunkConfig trunk) {
    PeerOptions defaults = trunk.defaults();
    Map<Integer, PeerConfig> peers = new LinkedHashMap<>();
    for (ConfigValue entry : list.list()) {
      int id = entry.allowKeys(PEER_KEYS).get("id").integer(0, Integer.MAX_VALUE);
      Address address =
          entry.find("address").map(value -> value.address(trunk.tls() != null)).orElse(null);
      PeerConfig peer = entry.check(() -> new PeerConfig(id, address, options(entry, defaults)));
      if (peers.put(id, peer) != null) {
        throw entry.get("id").error("peer " + id + " is listed twice");
      }
    }
    return List.copyOf(peers.values());
  }

  private static PeerOptions options(ConfigValue mapping, PeerOptions defaults) {
    return new PeerOptions(
        flag(mapping, "compress", defaults.compress()),
        flag(mapping, "batch", defaults.batch()),
        flag(mapping, "autobind", defaults.autobind()),
        flag(mapping, "sequence", defaults.sequence()),
        flag(mapping, "checksum", defaults.checksum()));
  }

  private static boolean flag(ConfigValue mapping, String key, boolean otherwise) {
    return mapping.find(key).map(ConfigValue::bool).orElse(otherwise);
  }

  private static TrunkLimits limits(ConfigValue mapping) {
    mapping.allowKeys(LIMIT_KEYS);
    TrunkLimits base =
        mapping
            .find("queue")
            .map(value -> TrunkLimits.DEFAULT.withQueueBytes(value.bytes(1024, QUEUE_BYTES_MAX)))
            .orElse(TrunkLimits.DEFAULT);
    long high =
        mapping
            .find("high-water")
            .map(value -> value.bytes(1, base.queueBytes()))
            .orElse(base.highWaterBytes());
    long low = mapping.find("low-water").map(value -> value.bytes(0, high - 1)).orElse(high / 2);
    int message =
        mapping
            .find("message")
            .map(value -> (int) value.bytes(1, TrunkLimits.MESSAGE_BYTES_MAX))
            .orElse(base.messageBytes());
    TrunkLimits sized =
        base.withWaterMarks(low, high)
            .withMessageBytes(message)
            .withPeers(count(mapping, "peers", base.peers()))
            .withEndpoints(count(mapping, "endpoints", base.endpoints()));
    return mapping
        .find("dead-after")
        .map(value -> value.check(() -> sized.withDeadAfter(value.duration())))
        .orElse(sized);
  }

  private static int count(ConfigValue mapping, String key, int otherwise) {
    return mapping.find(key).map(value -> value.integer(1, COUNT_MAX)).orElse(otherwise);
  }

  /** Reads the files too, so that a wrong one is reported with its line. */
  private static TlsConfig tls(ConfigValue mapping, int id) {
    mapping.allowKeys(List.of("certificate", "key", "trust"));
    ConfigValue certificate = mapping.get("certificate");
    ConfigValue key = mapping.get("key");
    ConfigValue trust = mapping.get("trust");
    List<X509Certificate> chain =
        certificate.check(() -> CertificateNames.chain(certificate.path(), id));
    key.check(() -> PemFiles.key(key.path(), chain.getFirst()));
    trust.check(() -> PemFiles.certificates(trust.path()));
    return new TlsConfig(certificate.path(), key.path(), trust.path());
  }
}
