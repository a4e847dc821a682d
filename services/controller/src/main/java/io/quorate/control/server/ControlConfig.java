package io.quorate.control.server;

import io.quorate.control.ControlModule;
import io.quorate.control.access.Caller;
import io.quorate.control.etcd.EmbeddedEtcd;
import io.quorate.control.etcd.EtcdLayout;
import io.quorate.control.etcd.EtcdStore;
import io.quorate.control.ovs.DriverConfig;
import io.quorate.control.store.ControlStore;
import io.quorate.control.store.StoreSettings;
import io.quorate.control.web.Keystone;
import io.quorate.node.NodeConfig;
import io.quorate.store.Store;
import io.quorate.store.StoreConfig;
import io.quorate.store.http.ServerTls;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.ConfigException;
import io.quorate.trunk.config.ConfigValue;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.text.Normalizer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** The settings of one controller; immutable. {@code docs/reference/keys.md} describes the file. */
public final class ControlConfig {

  /** Where Neutron's clients look by default. */
  public static final Address USUAL_ADDRESS = new Address("127.0.0.1", 9696);

  /**
   * The keys of a controller's file. Paths are relative to it.
   *
   * <dl>
   *   <dt>{@code name}
   *   <dd>Unique among the store's controllers; a start stops any other of this name. Required with
   *       {@code store}.
   *   <dt>{@code listen}
   *   <dd>The address of the API and the page. Beyond loopback it needs {@code tls}, and {@code
   *       tokens-file} or {@code keystone}. Default: 127.0.0.1:9696.
   *   <dt>{@code tls}
   *   <dd>The API's PEM files {@code certificate} and {@code key}, which are loaded again when they
   *       change.
   *   <dt>{@code tokens-file}
   *   <dd>A file with a token on each line, and perhaps its project and role.
   *   <dt>{@code keystone}
   *   <dd>{@code {url: "https://keystone.example:5000/v3", tls: {trust: ca.pem}}}, where other
   *       tokens are checked.
   *   <dt>{@code data}, {@code store}
   *   <dd>A directory for a store of its own, or a shared store. One is required.
   *   <dt>{@code switches}
   *   <dd>How switches connect.
   *   <dt>{@code jars}
   *   <dd>Modules and further kinds of stores, the same for all controllers. Their code runs with
   *       the controller's rights.
   * </dl>
   */
  private static final List<String> KEYS =
      List.of(
          "name", "listen", "tls", "tokens-file", "keystone", "data", "store", "jars", "switches");

  /** Changed only before a configuration is made from it. */
  static final class Settings implements Cloneable {
    String name = "control";
    Address listen = new Address("127.0.0.1", 0);
    Supplier<@Nullable ServerTls> tls = () -> null;
    Map<String, Caller> tokens = Map.of();
    Function<Consumer<String>, @Nullable Keystone> keystone = _ -> null;
    List<ControlModule> modules = ShippedModules.all();
    Consumer<String> log = _ -> {};
    DriverConfig switches = DriverConfig.NONE;

    // Where a file has these, for mistakes that show only when the controller starts.
    @Nullable ConfigValue listenSource;
    @Nullable ConfigValue switchesSource;

    Settings copy() {
      try {
        return (Settings) clone();
      } catch (CloneNotSupportedException e) {
        throw new AssertionError(e);
      }
    }
  }

  /** Opens the store, and completes the future if that stops for good. */
  private final Function<CompletableFuture<String>, ControlStore> store;

  private final Settings settings;

  private ControlConfig(
      Function<CompletableFuture<String>, ControlStore> store, Settings settings) {
    this.store = store;
    this.settings = settings;
  }

  /** On a free port of the loopback interface, with a store that is deleted when it closes. */
  public static ControlConfig temporary() {
    return of(StoreConfig.temporary().withoutClients());
  }

  /** On a free port of the loopback interface, with a store of its own in a directory. */
  public static ControlConfig of(Path data) {
    // A member that is alone holds no elections, and its ticks would be most of the idle work.
    NodeConfig node = StoreConfig.of(data).node().orElseThrow();
    return of(StoreConfig.of(node.withElectionTimeout(Duration.ofSeconds(10))).withoutClients());
  }

  /**
   * With a member of a store in its own process. The controller compacts the store only if the
   * member is {@linkplain StoreConfig#withoutClients without clients}, who could need the history.
   */
  public static ControlConfig of(StoreConfig member) {
    return new ControlConfig(
        failure -> {
          Store opened = Store.open(member.withTxnOperations(ControlStore.WRITES_MAX + 1));
          var _ =
              opened.failure().thenAccept(why -> failure.complete("its store has stopped: " + why));
          return new EtcdStore(
              new EmbeddedEtcd(opened),
              EtcdLayout.USUAL,
              member.servesClients() ? 0 : EtcdStore.USUAL_HISTORY);
        },
        new Settings());
  }

  /** With any store, which the controller opens at its start and closes at its end. */
  public static ControlConfig of(Supplier<ControlStore> store) {
    return new ControlConfig(_ -> store.get(), new Settings());
  }

  /**
   * Reads a controller's YAML file, and loads the jars that it names.
   *
   * @throws ConfigException with the file, line and column of the first mistake
   */
  public static ControlConfig read(Path file) {
    ConfigValue root = ConfigValue.read(file).allowKeys(KEYS);
    Plugins plugins = new Plugins(root.find("jars"));
    ControlConfig config = withStore(root).withListen(USUAL_ADDRESS).withUsualSwitchPorts();
    for (ControlModule module : plugins.load(ControlModule.class)) {
      config = config.withModule(module);
    }
    for (Map.Entry<String, ConfigValue> entry : root.map().entrySet()) {
      ControlConfig before = config;
      config = entry.getValue().check(() -> before.withSetting(root, entry.getKey()));
    }
    return config;
  }

  private static ControlConfig withStore(ConfigValue root) {
    Optional<ConfigValue> shared = root.find("store");
    if (shared.isPresent() == root.find("data").isPresent()) {
      throw root.error("give either data, for a store of its own, or store, for a shared one");
    }
    if (shared.isEmpty()) {
      return of(root.get("data").path());
    }
    // Controllers of one name would replace each other.
    var _ = root.get("name");
    ConfigValue settings = shared.get();
    return settings.find("member").isPresent()
        ? of(StoreConfig.read(settings.allowKeys(List.of("member")).get("member").path()))
        : of(StoreKinds.configure(settings));
  }

  private ControlConfig withSetting(ConfigValue root, String key) {
    ConfigValue value = root.get(key);
    return switch (key) {
      case "name" -> withName(value.text());
      case "listen" ->
          withListen(value.address(root.find("tls").isPresent()))
              .with(next -> next.listenSource = value);
      case "tls" -> {
        Path certificate = value.allowKeys(List.of("certificate", "key")).get("certificate").path();
        Path secret = value.get("key").path();
        yield with(
            next -> next.tls = () -> value.check(() -> new ServerTls(certificate, secret, null)));
      }
      case "tokens-file" -> with(next -> next.tokens = TokensFile.read(value));
      case "keystone" -> {
        ConfigValue address = value.allowKeys(List.of("url", "tls")).get("url");
        URI url = address.check(() -> Keystone.url(address.text()));
        SSLContext tls = value.find("tls").map(StoreSettings::tls).orElse(null);
        yield with(next -> next.keystone = log -> new Keystone(url, tls, log));
      }
      case "switches" ->
          with(next -> {
            next.switches = DriverConfig.read(value);
            next.switchesSource = value;
          });
      default -> this;
    };
  }

  /** Unique among the controllers of a store; letters, digits and {@code _ . -}. */
  public ControlConfig withName(String name) {
    if (!name.matches("[\\p{L}\\p{M}\\w.-]{1,64}")) {
      throw new IllegalArgumentException("a name has 1 to 64 letters, digits and _ . -");
    }
    return with(next -> next.name = Normalizer.normalize(name, Normalizer.Form.NFC));
  }

  /** Where the API and the page are served; beyond loopback only with TLS and tokens. */
  public ControlConfig withListen(Address address) {
    return with(next -> {
      next.listen = address;
      next.listenSource = null;
    });
  }

  /** PEM files for the API. */
  public ControlConfig withTls(Path certificate, Path key) {
    return with(next -> next.tls = () -> new ServerTls(certificate, key, null));
  }

  /** Each request must have one of these, which are administrators'. */
  public ControlConfig withTokens(List<String> tokens) {
    if (tokens.isEmpty()) {
      throw new IllegalArgumentException("there is no token; write one on each line");
    }
    Map<String, Caller> callers = new LinkedHashMap<>();
    tokens.forEach(token -> callers.put(token, Caller.ADMINISTRATOR));
    return with(next -> next.tokens = callers);
  }

  /** Switches connect to 127.0.0.1:6653 and 127.0.0.1:6640. */
  public ControlConfig withUsualSwitchPorts() {
    return withSwitchPorts(
        DriverConfig.address(DriverConfig.USUAL_OPENFLOW),
        DriverConfig.address(DriverConfig.USUAL_OVSDB));
  }

  /**
   * Where bridges and their databases connect; beyond loopback only with {@link #withSwitchTls}.
   */
  public ControlConfig withSwitchPorts(SocketAddress openFlow, SocketAddress ovsdb) {
    return with(next -> next.switches = next.switches.listening(openFlow, ovsdb));
  }

  /** Adds a switch that waits to be dialled, by the address of its database. */
  public ControlConfig withDialledSwitch(SocketAddress database) {
    return with(next -> next.switches = next.switches.dialling(database));
  }

  /** PEM files for all TCP connections to switches; {@code trust} signs their certificates. */
  public ControlConfig withSwitchTls(Path certificate, Path key, Path trust) {
    return with(next ->
        next.switches = next.switches.secured(new DriverConfig.PemPaths(certificate, key, trust)));
  }

  /** Adds a module after those so far. */
  public ControlConfig withModule(ControlModule module) {
    return with(
        next -> next.modules = Stream.concat(next.modules.stream(), Stream.of(module)).toList());
  }

  /** Takes the lines for the operator, on the controller's thread. By default they are dropped. */
  public ControlConfig withLog(Consumer<String> log) {
    return with(next -> next.log = log);
  }

  private ControlConfig with(Consumer<Settings> change) {
    Settings next = settings.copy();
    change.accept(next);
    return new ControlConfig(store, next);
  }

  Settings settings() {
    return settings;
  }

  ControlStore openStore(CompletableFuture<String> failure) {
    return store.apply(failure);
  }
}
