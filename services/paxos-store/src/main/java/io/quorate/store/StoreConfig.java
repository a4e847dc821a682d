package io.quorate.store;

import io.quorate.node.NodeConfig;
import io.quorate.store.access.Passwords;
import io.quorate.store.http.HttpServer;
import io.quorate.store.http.ServerTls;
import io.quorate.store.service.Retention;
import io.quorate.store.service.StoreLimits;
import io.quorate.store.service.Url;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.ConfigException;
import io.quorate.trunk.config.ConfigValue;
import io.quorate.trunk.config.TrunkConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings of one member of a store; immutable. {@code docs/reference/keys.md} describes the
 * file.
 */
public final class StoreConfig {

  /**
   * The keys that a store's file may have beside those of a node.
   *
   * <dl>
   *   <dt>{@code clients}
   *   <dd>Where clients connect: an address, a URL or a list. Default: 127.0.0.1:2379.
   *   <dt>{@code advertise}
   *   <dd>The addresses that the list of members gives clients. Default: as {@code clients}.
   *   <dt>{@code probes}
   *   <dd>Further addresses with only the health pages and meters. They have TLS only after {@code
   *       https://}.
   *   <dt>{@code name}
   *   <dd>The name in the list of members. Default: {@code member-ID}.
   *   <dt>{@code client-tls}
   *   <dd>The PEM files {@code certificate}, {@code key} and, if clients must show a certificate,
   *       {@code trust}.
   *   <dt>{@code insecure-clients}
   *   <dd>Allows clients beyond loopback without TLS. Default: {@code no}.
   *   <dt>{@code memory}
   *   <dd>The limit on keys and their history. Default: 2 GiB, or half of the heap if that is less.
   *   <dt>{@code history}
   *   <dd>Compacts what is older than a time, like {@code 1h}, or all but a number, like {@code
   *       10000 revisions}. Default: all is kept.
   *   <dt>{@code txn-operations}
   *   <dd>The compares of a transaction, and the operations in each branch. Default: 128.
   *   <dt>{@code connections}
   *   <dd>Client connections. Default: 10,000.
   *   <dt>{@code streams}
   *   <dd>Open calls on one connection. Default: 10,000.
   *   <dt>{@code request-rate}
   *   <dd>Calls a second, of all clients. Default: 250,000.
   *   <dt>{@code watches}
   *   <dd>Watches on one connection. Default: 100,000.
   *   <dt>{@code progress-interval}
   *   <dd>How often a quiet watch that asks for it is told the revision. For Kubernetes, set it to
   *       about 5s. Default: 10 minutes.
   * </dl>
   */
  public static final List<String> KEYS =
      List.of(
          "clients",
          "advertise",
          "name",
          "client-tls",
          "insecure-clients",
          "memory",
          "txn-operations",
          "connections",
          "streams",
          "request-rate",
          "watches",
          "progress-interval",
          "history",
          "probes");

  /** Where etcd's clients look by default. */
  public static final Address USUAL_ADDRESS = new Address("127.0.0.1", 2379);

  private static final Pattern REVISIONS =
      Pattern.compile("(?i)(\\d{1,15}|\\d{1,3}([,_' ]\\d{3}){1,4}) *revisions?");
  private static final Duration IDLE = Duration.ofMinutes(10);
  private static final Address ANY_LOCAL_PORT = new Address("127.0.0.1", 0);

  /** Changed only before a configuration is made from it. */
  private static final class Settings implements Cloneable {
    List<Url> listen = List.of(Url.of(ANY_LOCAL_PORT));
    List<Url> advertised = List.of();
    List<Url> probes = List.of();
    @Nullable Address peerAddress;
    boolean certificateUsers = true;
    boolean isNewStore;
    Supplier<Optional<Retention>> retention = Optional::empty;
    @Nullable String name;
    Supplier<@Nullable ServerTls> tls = () -> null;
    boolean insecure;
    boolean servesClients = true;
    long memoryBytes = Math.min(2L << 30, Runtime.getRuntime().maxMemory() / 2);
    int requestBytes = StoreLimits.USUAL_REQUEST_BYTES;
    int txnOperations = 128;
    int connections = 10_000;
    int streams = 10_000;
    int requestRate = 250_000;
    int watches = 100_000;
    int passwordCost = Passwords.USUAL_COST;
    Duration tokenLifetime = Duration.ofHours(24);
    Duration progressInterval = Duration.ofMinutes(10);

    /** Where a file has the keys, for mistakes that show only when the member starts. */
    Map<String, ConfigValue> sources = Map.of();

    void forgetSource(String key) {
      sources = new HashMap<>(sources);
      sources.remove(key);
    }

    Settings copy() {
      try {
        return (Settings) clone();
      } catch (CloneNotSupportedException e) {
        throw new AssertionError(e);
      }
    }
  }

  /** Null for a temporary store, whose directory is made when it is opened. */
  private final @Nullable NodeConfig node;

  private final Settings settings;

  private StoreConfig(@Nullable NodeConfig node, Settings settings) {
    this.node = node;
    this.settings = settings;
  }

  /** One member on a free port of the loopback interface, whose data is deleted when it closes. */
  public static StoreConfig temporary() {
    return new StoreConfig(null, new Settings());
  }

  /** One member with its data in a directory, on a free port of the loopback interface. */
  public static StoreConfig of(Path data) {
    return of(alone(data));
  }

  /** One member of the store that a node's peers form, on a free port of the loopback interface. */
  public static StoreConfig of(NodeConfig node) {
    return new StoreConfig(Objects.requireNonNull(node), new Settings());
  }

  /**
   * Reads a node's YAML file with the store's {@linkplain #KEYS keys}. Without {@code clients}, the
   * member listens on {@link #USUAL_ADDRESS}.
   *
   * @throws ConfigException with the file, line and column of the first mistake
   */
  public static StoreConfig read(Path file) {
    ConfigValue root =
        ConfigValue.read(file)
            .allowKeys(Stream.concat(NodeConfig.KEYS.stream(), KEYS.stream()).toList());
    StoreConfig config = of(NodeConfig.from(root)).withListen(USUAL_ADDRESS);
    for (Map.Entry<String, ConfigValue> entry : root.map().entrySet()) {
      StoreConfig before = config;
      config = entry.getValue().check(() -> before.withSetting(entry.getKey(), entry.getValue()));
    }
    return config.with(next -> next.sources = root.map());
  }

  private StoreConfig withSetting(String key, ConfigValue value) {
    return switch (key) {
      case "clients" -> withListenUrls(texts(value));
      case "advertise" -> withAdvertisedUrls(texts(value));
      case "probes" -> withProbeUrls(texts(value));
      case "history" -> withHistory(value);
      case "name" -> withName(value.text());
      case "client-tls" -> withTls(value.allowKeys(List.of("certificate", "key", "trust")));
      case "insecure-clients" -> withInsecure(value.bool());
      case "memory" -> withMemoryBytes(value.bytes(1, Long.MAX_VALUE));
      case "txn-operations" -> withTxnOperations(value.integer(1, Integer.MAX_VALUE));
      case "connections" -> withConnections(value.integer(1, Integer.MAX_VALUE));
      case "streams" -> withStreams(value.integer(1, Integer.MAX_VALUE));
      case "request-rate" -> withRequestRate(value.integer(1, Integer.MAX_VALUE));
      case "watches" -> withWatches(value.integer(1, Integer.MAX_VALUE));
      case "progress-interval" -> withProgressInterval(value.duration());
      default -> this;
    };
  }

  /** etcd's files separate URLs by commas. */
  private static List<String> texts(ConfigValue list) {
    return list.list().stream().flatMap(each -> Stream.of(each.text().split(",", -1))).toList();
  }

  private StoreConfig withHistory(ConfigValue value) {
    Matcher count = REVISIONS.matcher(value.text());
    return count.matches()
        ? withHistoryRevisions(Long.parseLong(count.group(1).replaceAll("\\D", "")))
        : withHistory(value.duration());
  }

  private StoreConfig withTls(ConfigValue files) {
    Path trust = files.find("trust").map(ConfigValue::path).orElse(null);
    return withTls(files.get("certificate").path(), files.get("key").path(), trust);
  }

  static NodeConfig alone(Path data) {
    return NodeConfig.of(TrunkConfig.of(1, ANY_LOCAL_PORT), data);
  }

  /** Where clients connect; port 0 means any free one. */
  public StoreConfig withListen(Address address) {
    return withListenUrls(List.of(address.toString()));
  }

  /**
   * As {@link #withListen}, for several. Each is a URL, or a {@code host:port} that has TLS if that
   * is {@linkplain #withTls set up}.
   */
  public StoreConfig withListenUrls(List<String> urls) {
    if (urls.isEmpty()) {
      throw new IllegalArgumentException("give at least one address for clients");
    }
    return with(next -> {
      next.listen = parse(urls);
      next.forgetSource("clients");
    });
  }

  /** The address that the list of members gives clients, if it is not the one listened on. */
  public StoreConfig withAdvertised(Address address) {
    return withAdvertisedUrls(List.of(address.toString()));
  }

  /** As {@link #withAdvertised}, for several. */
  public StoreConfig withAdvertisedUrls(List<String> urls) {
    return with(next -> next.advertised = parse(urls));
  }

  /** Serves health and meters, and no keys, also at these; with TLS only after {@code https://}. */
  public StoreConfig withProbeUrls(List<String> urls) {
    return with(next -> {
      next.probes = parse(urls);
      next.forgetSource("probes");
    });
  }

  private static List<Url> parse(List<String> urls) {
    return urls.stream().map(Url::parse).toList();
  }

  /** Where this founder's peers reach it, for its list of members; by default where it listens. */
  public StoreConfig withPeerAddress(Address address) {
    return with(next -> next.peerAddress = Objects.requireNonNull(address));
  }

  /**
   * Declares that the store is new, as {@link io.quorate.node.Group#create} does, for a founder
   * with {@code auto-create} off. Set it only for a first start.
   */
  public StoreConfig withNewStore(boolean isNew) {
    return with(next -> next.isNewStore = isNew);
  }

  /** Compacts the history that is older than this. By default, or with zero, only clients do. */
  public StoreConfig withHistory(Duration kept) {
    if (!kept.isZero()) {
      positive("history in milliseconds", kept.toMillis());
    }
    return with(next ->
        next.retention = () -> kept.isZero() ? Optional.empty() : Optional.of(Retention.of(kept)));
  }

  /** Compacts all but so many revisions, every five minutes. With zero, only clients compact. */
  public StoreConfig withHistoryRevisions(long kept) {
    if (kept == 0) {
      return withHistory(Duration.ZERO);
    }
    positive("history", kept);
    return with(next -> next.retention = () -> Optional.of(Retention.ofRevisions(kept)));
  }

  /** The member's name in the list of members; by default {@code member-ID}. */
  public StoreConfig withName(String name) {
    if (!name.matches("[\\p{L}\\p{M}\\w.-]{1,100}")) {
      throw new IllegalArgumentException(
          "a member's name must be 1 to 100 letters, digits, dots, hyphens and underscores");
    }
    return with(next -> next.name = name);
  }

  /**
   * Serves clients over TLS, with PEM files that are loaded again when they change.
   *
   * @param trust the authorities of clients' certificates; null if clients need none
   */
  public StoreConfig withTls(Path certificate, Path key, @Nullable Path trust) {
    return with(next -> {
      next.tls = () -> new ServerTls(certificate, key, trust);
      next.forgetSource("client-tls");
    });
  }

  /** Whether the common name in a client's certificate names its user; true by default. */
  public StoreConfig withCertificateUsers(boolean areUsers) {
    return with(next -> next.certificateUsers = areUsers);
  }

  /** Whether it may listen beyond the loopback interface without TLS; false by default. */
  public StoreConfig withInsecure(boolean insecure) {
    return with(next -> next.insecure = insecure);
  }

  /**
   * The memory for keys, their history and leases; by default 2 GiB, or half of the heap if that is
   * less. At the limit, puts fail until keys are deleted and the history is compacted.
   */
  public StoreConfig withMemoryBytes(long bytes) {
    return with(next -> {
      next.memoryBytes = positive("memory", bytes);
      next.forgetSource("memory");
    });
  }

  /** The most compares, and operations in each branch, of a transaction; 128 by default. */
  public StoreConfig withTxnOperations(int operations) {
    return with(next -> next.txnOperations = (int) positive("txn-operations", operations));
  }

  /** The highest {@linkplain #withRequestBytes limit on a write}: 10 MiB, or 1/48 of the heap. */
  public static int requestBytesMax() {
    return MemoryBudget.requestBytesMax(Runtime.getRuntime().maxMemory());
  }

  /** The longest write, up to {@link #requestBytesMax}; 1.5 MiB by default. */
  public StoreConfig withRequestBytes(int bytes) {
    if (bytes < 1 || bytes > requestBytesMax()) {
      throw new IllegalArgumentException(
          "with this heap, the limit on a write must be 1 to %s bytes, not %s"
              .formatted(requestBytesMax(), bytes));
    }
    return with(next -> next.requestBytes = bytes);
  }

  /** The most client connections; 10,000 by default. */
  public StoreConfig withConnections(int connections) {
    return with(next -> next.connections = (int) positive("connections", connections));
  }

  /** The most open calls on one connection; 10,000 by default. */
  public StoreConfig withStreams(int streams) {
    return with(next -> next.streams = (int) positive("streams", streams));
  }

  /** The most calls a second, of all clients together; 250,000 by default. */
  public StoreConfig withRequestRate(int perSecond) {
    return with(next -> next.requestRate = (int) positive("request-rate", perSecond));
  }

  /** The most watches on one connection; 100,000 by default. */
  public StoreConfig withWatches(int watches) {
    return with(next -> next.watches = (int) positive("watches", watches));
  }

  /** How often a quiet watch that asks for it is told the revision; 10 minutes by default. */
  public StoreConfig withProgressInterval(Duration interval) {
    positive("progress-interval in milliseconds", interval.toMillis());
    return with(next -> next.progressInterval = interval);
  }

  /**
   * How slowly this member hashes new passwords, as etcd's {@code --bcrypt-cost}: 4 to 31, and 10
   * by default. Each step doubles the time. Members may differ, since a hash is stored with its
   * cost.
   */
  public StoreConfig withPasswordCost(int cost) {
    if (cost < Passwords.COST_MIN || cost > Passwords.COST_MAX) {
      throw new IllegalArgumentException(
          "the cost of passwords must be %s to %s, not %s"
              .formatted(Passwords.COST_MIN, Passwords.COST_MAX, cost));
    }
    return with(next -> next.passwordCost = cost);
  }

  /** How long a token that this member gives out is valid, from the login. 24 hours by default. */
  public StoreConfig withTokenLifetime(Duration lifetime) {
    if (lifetime.toSeconds() < 1) {
      throw new IllegalArgumentException("a token must be valid for at least a second");
    }
    return with(next -> next.tokenLifetime = lifetime);
  }

  /** For a member that only its own program calls: it accepts no connection from a client. */
  public StoreConfig withoutClients() {
    return with(next -> next.servesClients = false);
  }

  public boolean servesClients() {
    return settings.servesClients;
  }

  private static long positive(String name, long value) {
    if (value < 1) {
      throw new IllegalArgumentException(name + " must be at least 1, not " + value);
    }
    return value;
  }

  private StoreConfig with(Consumer<Settings> change) {
    Settings next = settings.copy();
    change.accept(next);
    return new StoreConfig(node, next);
  }

  /** The member's node; empty for a {@linkplain #temporary temporary} store. */
  public Optional<NodeConfig> node() {
    return Optional.ofNullable(node);
  }

  /** Reports a mistake at the line of a key, if a file has set that. */
  private <T> T at(String key, Supplier<T> use) {
    ConfigValue source = settings.sources.get(key);
    return source == null ? use.get() : source.check(use);
  }

  /** Loads the files. */
  @Nullable ServerTls tls() {
    ServerTls tls = at("client-tls", () -> Optional.ofNullable(settings.tls.get())).orElse(null);
    return tls == null || settings.certificateUsers ? tls : tls.withoutClientNames();
  }

  Ports clientPorts(@Nullable ServerTls tls) {
    return at(
        "clients", () -> Ports.of(settings.listen, tls != null, tls).safeFor(settings.insecure));
  }

  Optional<Ports> probePorts(@Nullable ServerTls tls) {
    return settings.probes.isEmpty()
        ? Optional.empty()
        : Optional.of(at("probes", () -> Ports.of(settings.probes, false, tls)));
  }

  /** Empty if they are those listened on. */
  List<Url> advertised(boolean hasTls) {
    return settings.advertised.stream().map(url -> url.orElse(hasTls)).toList();
  }

  Optional<Address> peerAddress() {
    return Optional.ofNullable(settings.peerAddress);
  }

  boolean isNewStore() {
    return settings.isNewStore;
  }

  Optional<Retention> retention() {
    return settings.retention.get();
  }

  String name(int id) {
    return Objects.requireNonNullElse(settings.name, "member-" + id);
  }

  Duration progressInterval() {
    return settings.progressInterval;
  }

  Passwords passwords() {
    return new Passwords(settings.passwordCost);
  }

  Duration tokenLifetime() {
    return settings.tokenLifetime;
  }

  StoreLimits limits() {
    return at("memory", this::checkedLimits);
  }

  private StoreLimits checkedLimits() {
    long heapBytes = Runtime.getRuntime().maxMemory();
    if (settings.memoryBytes > heapBytes / 3 * 2) {
      throw new IllegalArgumentException(
          "a store of %s MiB does not fit into two thirds of Java's heap of %s MiB; lower its memory, or raise -Xmx"
              .formatted(settings.memoryBytes >> 20, heapBytes >> 20));
    }
    return new StoreLimits(
        settings.memoryBytes, settings.txnOperations, settings.watches, settings.requestBytes);
  }

  HttpServer.Capacity capacity() {
    return new HttpServer.Capacity(
        settings.connections, settings.streams, budget().clientBytes(), settings.requestRate, IDLE);
  }

  MemoryBudget budget() {
    return MemoryBudget.ofThisProcess(settings.memoryBytes);
  }
}
