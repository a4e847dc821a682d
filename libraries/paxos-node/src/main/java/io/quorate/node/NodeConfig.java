package io.quorate.node;

import io.quorate.base.unit.RateUnits;
import io.quorate.node.engine.Formats;
import io.quorate.node.engine.Ticks;
import io.quorate.node.membership.Roster;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.trunk.config.ConfigException;
import io.quorate.trunk.config.ConfigValue;
import io.quorate.trunk.config.PeerConfig;
import io.quorate.trunk.config.TrunkConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The settings of a node; immutable. {@code docs/reference/keys.md} describes the file. */
public final class NodeConfig {

  /**
   * The keys that a node's file has beside those of a trunk.
   *
   * <dl>
   *   <dt>{@code data}
   *   <dd>The directory for log and snapshots, relative to this file. Required.
   *   <dt>{@code founders}
   *   <dd>The ids of a new group's first members; the same at all of them. Default: this node and
   *       its peers.
   *   <dt>{@code auto-create}
   *   <dd>Whether this node founds a group that no peer has, without {@code create()}. Default:
   *       {@code yes}.
   *   <dt>{@code request-timeout}
   *   <dd>The deadline of proposals and reads, unless the call gives its own. Default: 10s.
   *   <dt>{@code change-timeout}
   *   <dd>The deadline of membership changes and snapshots. Default: 120s.
   *   <dt>{@code election-timeout}
   *   <dd>The same at all nodes, and well above a round trip plus a sync. Heartbeats take a fifth
   *       of it. Default: 1s.
   *   <dt>{@code queue-requests}
   *   <dd>The open requests of one group at this node; a further one is refused. Default: 65536.
   *   <dt>{@code queue-bytes}
   *   <dd>The same for their bytes. Default: 64MiB.
   *   <dt>{@code buffer-bytes}
   *   <dd>For a small heap: a limit, from 4MiB, on each buffer of commands. With less, a lagging
   *       member needs a quieter time to catch up. Default: none.
   *   <dt>{@code snapshot-after}
   *   <dd>No snapshot is due before a group's log exceeds its share of this. Default: 64MiB.
   *   <dt>{@code snapshot-rate}
   *   <dd>The bytes per second at which a snapshot is written or fetched. Default: 64MiB.
   *   <dt>{@code compare-interval}
   *   <dd>How often members compare their states; {@code 0s} for never. Default: 600s.
   *   <dt>{@code format}
   *   <dd>The highest format that this node uses, which keeps the way back open in an upgrade.
   *       Default: 4.
   * </dl>
   */
  private static final List<String> OWN_KEYS =
      List.of(
          "data",
          "founders",
          "auto-create",
          "request-timeout",
          "change-timeout",
          "election-timeout",
          "queue-requests",
          "queue-bytes",
          "buffer-bytes",
          "snapshot-after",
          "snapshot-rate",
          "compare-interval",
          "format");

  /** The top-level keys that {@link #from} reads. */
  public static final List<String> KEYS =
      Stream.concat(TrunkConfig.KEYS.stream(), OWN_KEYS.stream()).toList();

  private static final Pattern RATE = Pattern.compile("(?i)/|bit|ps|per");
  static final Duration TIMEOUT_MAX = Duration.ofDays(365);
  private static final int MESSAGE_BYTES_MIN = 3 << 20;

  /** Changed only before a configuration is made from it. */
  private static final class Settings {
    List<Integer> founders = List.of();
    Map<Integer, String> peerNames = Collections.emptySortedMap();
    boolean autoCreate = true;
    boolean hostCertificates;
    Duration requestTimeout = Duration.ofSeconds(10);
    Duration changeTimeout = Duration.ofMinutes(2);
    Duration electionTimeout = Duration.ofSeconds(1);
    int queueRequests = 1 << 16;
    long queueBytes = 64 << 20;
    long bufferBytes = Long.MAX_VALUE;
    long snapshotAfterBytes = 64 << 20;
    long snapshotBytesPerSecond = 64 << 20;
    Duration compareInterval = Duration.ofMinutes(10);
    int format = Formats.NEWEST;

    Settings copy() {
      Settings copy = new Settings();
      copy.founders = founders;
      copy.peerNames = peerNames;
      copy.autoCreate = autoCreate;
      copy.hostCertificates = hostCertificates;
      copy.requestTimeout = requestTimeout;
      copy.changeTimeout = changeTimeout;
      copy.electionTimeout = electionTimeout;
      copy.queueRequests = queueRequests;
      copy.queueBytes = queueBytes;
      copy.bufferBytes = bufferBytes;
      copy.snapshotAfterBytes = snapshotAfterBytes;
      copy.snapshotBytesPerSecond = snapshotBytesPerSecond;
      copy.compareInterval = compareInterval;
      copy.format = format;
      return copy;
    }
  }

  private final TrunkConfig trunk;
  private final Path data;
  private final Settings settings;

  private NodeConfig(TrunkConfig trunk, Path data, Settings settings) {
    this.trunk = trunk;
    this.data = data;
    this.settings = settings;
  }

  /**
   * A configuration with default settings.
   *
   * @param trunk the node's id, address, peers and certificates
   * @param data the directory for its log and snapshots
   */
  public static NodeConfig of(TrunkConfig trunk, Path data) {
    Roster.requireId(trunk.id());
    trunk.peers().forEach(peer -> Roster.requireId(peer.id()));
    requireRoomForCommands(trunk);
    return new NodeConfig(trunk, Objects.requireNonNull(data), new Settings());
  }

  /**
   * Reads a YAML file.
   *
   * @throws ConfigException with the file, line and column of the first mistake
   */
  public static NodeConfig read(Path file) {
    return from(ConfigValue.read(file).allowKeys(KEYS));
  }

  /** Reads {@link #KEYS} from a mapping and ignores its other keys, which may be a program's. */
  public static NodeConfig from(ConfigValue root) {
    TrunkConfig trunk = TrunkConfig.from(root);
    readId(root.get("id"));
    root.find("peers").ifPresent(peers -> peers.list().forEach(peer -> readId(peer.get("id"))));
    Path data = root.get("data").path();
    NodeConfig config = root.find("limits").orElse(root).check(() -> of(trunk, data));
    for (Map.Entry<String, ConfigValue> entry : root.map().entrySet()) {
      NodeConfig before = config;
      config = entry.getValue().check(() -> before.withSetting(entry.getKey(), entry.getValue()));
    }
    return config;
  }

  private static int readId(ConfigValue value) {
    return value.integer(1, ReplicaConfig.ID_MAX);
  }

  /** A rate such as {@code 64MiB/s}, or the size that is written in a second. */
  private static long readRate(ConfigValue value) {
    return RATE.matcher(value.text()).find()
        ? RateUnits.bytesPerSecond(value.text())
        : value.bytes(1, Long.MAX_VALUE);
  }

  private NodeConfig withSetting(String key, ConfigValue value) {
    return switch (key) {
      case "founders" -> withFounders(value.list().stream().map(NodeConfig::readId).toList());
      case "auto-create" -> withAutoCreate(value.bool());
      case "request-timeout" -> withRequestTimeout(value.duration());
      case "change-timeout" -> withChangeTimeout(value.duration());
      case "election-timeout" -> withElectionTimeout(value.duration());
      case "queue-requests" -> withQueueRequests(value.integer(1, Integer.MAX_VALUE));
      case "queue-bytes" -> withQueueBytes(value.bytes(1, Long.MAX_VALUE));
      case "buffer-bytes" -> withBufferBytes(value.bytes(1, Long.MAX_VALUE));
      case "snapshot-after" -> withSnapshotAfterBytes(value.bytes(1, Long.MAX_VALUE));
      case "snapshot-rate" -> withSnapshotBytesPerSecond(readRate(value));
      case "compare-interval" -> withCompareInterval(value.duration());
      case "format" -> withFormat(value.integer(Formats.OLDEST, Formats.NEWEST));
      default -> this;
    };
  }

  public int id() {
    return trunk.id();
  }

  public TrunkConfig trunk() {
    return trunk;
  }

  public Path data() {
    return data;
  }

  /** The first members of a new group, ascending; by default this node and all its peers. */
  public List<Integer> founders() {
    return settings.founders.isEmpty()
        ? Stream.concat(Stream.of(id()), trunk.peers().stream().map(PeerConfig::id))
            .distinct()
            .sorted()
            .toList()
        : settings.founders;
  }

  public NodeConfig withFounders(Collection<Integer> founders) {
    return with(next -> next.founders = Roster.requireFounders(founders));
  }

  /** What operators call the peers, by id, for messages; none by default. */
  public Map<Integer, String> peerNames() {
    return settings.peerNames;
  }

  public NodeConfig withPeerNames(Map<Integer, String> names) {
    return with(next -> next.peerNames = Collections.unmodifiableSortedMap(new TreeMap<>(names)));
  }

  /**
   * Whether this node takes a group for new when neither its disk nor a peer has it; true by
   * default. Otherwise it founds a group only after {@link Group#create}.
   */
  public boolean autoCreate() {
    return settings.autoCreate;
  }

  public NodeConfig withAutoCreate(boolean autoCreate) {
    return with(next -> next.autoCreate = autoCreate);
  }

  /** Whether a certificate may name a node's host instead of its id; false by default. */
  public boolean hostCertificates() {
    return settings.hostCertificates;
  }

  public NodeConfig withHostCertificates(boolean accepted) {
    return with(next -> next.hostCertificates = accepted);
  }

  /** The deadline of proposals and reads; 10 s by default. */
  public Duration requestTimeout() {
    return settings.requestTimeout;
  }

  public NodeConfig withRequestTimeout(Duration timeout) {
    return with(next -> next.requestTimeout = requireTimeout("request-timeout", timeout, 1));
  }

  /** The deadline of membership changes and requested snapshots; 2 minutes by default. */
  public Duration changeTimeout() {
    return settings.changeTimeout;
  }

  public NodeConfig withChangeTimeout(Duration timeout) {
    return with(next -> next.changeTimeout = requireTimeout("change-timeout", timeout, 1));
  }

  /** A silent leader is replaced after one to two times this; 1 s by default. */
  public Duration electionTimeout() {
    return settings.electionTimeout;
  }

  public NodeConfig withElectionTimeout(Duration timeout) {
    return with(
        next -> next.electionTimeout = requireTimeout("election-timeout", timeout, Ticks.ELECTION));
  }

  /** The most unanswered requests of one group at this node; 65,536 by default. */
  public int queueRequests() {
    return settings.queueRequests;
  }

  public NodeConfig withQueueRequests(int requests) {
    requirePositive("queue-requests", requests);
    return with(next -> next.queueRequests = requests);
  }

  /** The most bytes in the unanswered requests of one group at this node; 64 MiB by default. */
  public long queueBytes() {
    return settings.queueBytes;
  }

  public NodeConfig withQueueBytes(long bytes) {
    requirePositive("queue-bytes", bytes);
    return with(next -> next.queueBytes = bytes);
  }

  /**
   * For a small heap, a limit on each of a group's buffers of commands: those kept for members that
   * lag, those that wait for a slot or for the disk, and those that a start holds while it reads
   * the log. By default there is none, and each takes up to 128 MiB or a snapshot's size.
   */
  public long bufferBytes() {
    return settings.bufferBytes;
  }

  /** Takes at least 4 MiB, which is two of the longest commands. */
  public NodeConfig withBufferBytes(long bytes) {
    if (bytes < 2L * Formats.COMMAND_BYTES_MAX) {
      throw new IllegalArgumentException("buffer-bytes must be at least 4MiB, not " + bytes);
    }
    return with(next -> next.bufferBytes = bytes);
  }

  /**
   * A group takes a snapshot when its log exceeds both its last snapshot and its share of this
   * size; 64 MiB by default. Half as much memory holds recent commands for members that lag.
   */
  public long snapshotAfterBytes() {
    return settings.snapshotAfterBytes;
  }

  public NodeConfig withSnapshotAfterBytes(long bytes) {
    requirePositive("snapshot-after", bytes);
    return with(next -> next.snapshotAfterBytes = bytes);
  }

  /** How fast a snapshot is written, so that the log keeps its share of the disk; 64 MiB/s. */
  public long snapshotBytesPerSecond() {
    return settings.snapshotBytesPerSecond;
  }

  public NodeConfig withSnapshotBytesPerSecond(long bytes) {
    requirePositive("snapshot-rate", bytes);
    return with(next -> next.snapshotBytesPerSecond = bytes);
  }

  /** How often members compare their states; 10 minutes by default, and zero for never. */
  public Duration compareInterval() {
    return settings.compareInterval;
  }

  public NodeConfig withCompareInterval(Duration interval) {
    return with(next -> next.compareInterval = requireTimeout("compare-interval", interval, 0));
  }

  /** The highest format that this node uses; by default the newest of this build. */
  public int format() {
    return settings.format;
  }

  public NodeConfig withFormat(int format) {
    if (format < Formats.OLDEST || format > Formats.NEWEST) {
      throw new IllegalArgumentException(
          "format must be %s to %s, not %s".formatted(Formats.OLDEST, Formats.NEWEST, format));
    }
    return with(next -> next.format = format);
  }

  private NodeConfig with(Consumer<Settings> change) {
    Settings next = settings.copy();
    change.accept(next);
    return new NodeConfig(trunk, data, next);
  }

  static Duration requireTimeout(String name, Duration timeout, int minMs) {
    if (timeout.isNegative() || timeout.compareTo(TIMEOUT_MAX) > 0 || timeout.toMillis() < minMs) {
      throw new IllegalArgumentException(
          "%s must be between %s ms and a year".formatted(name, minMs));
    }
    return timeout;
  }

  private static void requirePositive(String name, long value) {
    if (value < 1) {
      throw new IllegalArgumentException(name + " must be at least 1, not " + value);
    }
  }

  private static void requireRoomForCommands(TrunkConfig trunk) {
    if (trunk.limits().messageBytes() < MESSAGE_BYTES_MIN) {
      throw new IllegalArgumentException(
          "a node needs a message limit of at least 3 MiB, to carry commands of 2 MiB");
    }
  }
}
