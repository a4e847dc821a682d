package io.quorate.fabric.switchapp;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Names;
import io.quorate.fabric.flow.TunnelKey;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.pipeline.App;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Internal: calls the apps of a pipeline for one state of the links and stores, and keeps their
 * facts and tables. After the state has changed, {@link #refresh} runs again only the code that has
 * read what changed. A failing app causes a {@code BadFile}.
 */
public final class Snapshot {

  /** What changes while a fabric runs; see the methods of {@link FabricView}. */
  public interface State {
    List<Link> liveLinks();

    /** A view, which shows later changes. */
    default SortedMap<String, String> store(String app) {
      return Collections.emptySortedMap();
    }

    /** Apps for which this is equal have one store. */
    default String storeName(String app) {
      return app;
    }

    default SortedMap<String, String> timers(String app) {
      return Collections.emptySortedMap();
    }
  }

  /** The name of the register that is the same for all apps; only those that ship use it. */
  public static final String SHARED_REGISTER = "the marks of the shipped apps";

  // The order in which things are computed. Pieces of tables follow, the outer ones first.
  private static final int BEFORE_FACTS_RANK = 0;
  private static final int FACTS_RANK = 1;
  private static final int AFTER_FACTS_RANK = 2;
  static final int TABLE_RANK = 3;

  /** In the range that RFC 2544 reserves for tests. */
  private static final int TRIAL_ADDRESS = Ipv4Address.parse("198.18.0.1");

  private record Wants(String app, String switchName) {}

  /** One call of {@link SwitchApp#facts}. */
  private final class Publisher extends Dependencies.Computation {
    private final App app;

    Publisher(App app) {
      super(FACTS_RANK);
      this.app = app;
    }

    @Override
    void refresh() {
      FabricView view = new FabricView(Snapshot.this, withoutFacts, app.name());
      dependencies.run(
          this, () -> publish(app, null, () -> pipeline.named(app.name()).facts(view)));
    }
  }

  private final AppPipeline pipeline;
  private final State state;
  private final Dependencies dependencies = new Dependencies();
  private final Facts facts = new Facts(dependencies);
  private final Scene withoutFacts;
  private final Scene scene;
  private final Map<String, StoreView> stores = new LinkedHashMap<>();
  private final Map<Facts.Origin, BadFile> failedFacts = new LinkedHashMap<>();
  private final Set<AppTable> changedTables = new LinkedHashSet<>();
  private final Map<String, Flow> parsed = new LinkedHashMap<>();

  private Snapshot(AppPipeline pipeline, Fabric fabric, State state) {
    this.pipeline = pipeline;
    this.state = state;
    this.withoutFacts =
        new Scene(dependencies, BEFORE_FACTS_RANK, fabric, state, new Facts(dependencies));
    this.scene = new Scene(dependencies, AFTER_FACTS_RANK, fabric, state, facts);
  }

  /** Collects the facts of all apps, after those that the caller gives. */
  public static Snapshot of(AppPipeline pipeline, Fabric fabric, State state, Record... given) {
    Snapshot snapshot = new Snapshot(pipeline, fabric, state);
    snapshot.facts.publish(new Facts.Origin(-1, null), List.of(given));
    for (App app : pipeline.apps()) {
      if (snapshot.hasFactsOf(app.name())) {
        state.store(app.name()).forEach((key, value) -> snapshot.publishStored(app, key, value));
      }
      snapshot.new Publisher(app).refresh();
    }
    snapshot.forEachFailedFacts((_, failure) -> {
      throw failure;
    });
    return snapshot;
  }

  /** An origin that fails keeps its facts. */
  private void publish(App app, @Nullable String key, Supplier<List<Record>> code) {
    Facts.Origin origin = new Facts.Origin(app.table(), key);
    try {
      facts.publish(origin, AppErrors.guard(app, code));
      failedFacts.remove(origin);
    } catch (BadFile e) {
      failedFacts.put(origin, e);
    }
  }

  private void publishStored(App app, String key, @Nullable String value) {
    publish(
        app, key, () -> value == null ? List.of() : pipeline.named(app.name()).factsOf(key, value));
  }

  private App appOf(Facts.Origin origin) {
    return pipeline.apps().stream()
        .filter(app -> app.table() == origin.table())
        .findFirst()
        .orElseThrow();
  }

  /** Visits the apps that cannot tell their facts in the current state. */
  public void forEachFailedFacts(BiConsumer<App, BadFile> visitor) {
    failedFacts.forEach((origin, failure) -> visitor.accept(appOf(origin), failure));
  }

  /** A stored value has come, gone or changed; {@link #refresh} must follow. */
  public void storeChanged(App app, String key) {
    storeChanged(List.of(app), key);
  }

  /** As {@link #storeChanged(App, String)}, for apps that have one store. */
  public void storeChanged(List<App> apps, String key) {
    store(apps.getFirst().name()).changed(key);
    for (App app : apps) {
      if (hasFactsOf(app.name())) {
        publishStored(app, key, state.store(app.name()).get(key));
      }
    }
  }

  /** The state has other live links; {@link #refresh} must follow. */
  public void linksChanged() {
    dependencies.changed(Scene.LINKS, null);
  }

  /**
   * Returns the tables that may have changed since they were {@linkplain AppTable#accept taken}.
   */
  public List<AppTable> refresh() {
    dependencies.settle();
    return List.copyOf(changedTables);
  }

  /** How often the apps have read an input. */
  public long reads() {
    return dependencies.reads();
  }

  /** Switches share the entries that they parse until this is called. */
  public void forgetParsed() {
    parsed.clear();
  }

  /** Saves the parsing of the entries that a table of another snapshot has. */
  public void reuseParsed(AppTable table) {
    table.shareParsed(parsed);
  }

  /**
   * Finds a missing goto or lookup that would otherwise show only after a host's first lease. The
   * trial addresses are made up, so other failures mean nothing and are ignored.
   */
  public static void checkEdgesWithLeases(AppPipeline pipeline, Fabric fabric) {
    List<AddressLease> leases = new ArrayList<>();
    Set<String> switches = new TreeSet<>();
    for (Host host : fabric.hosts()) {
      if (host.usesDhcp()) {
        leases.add(new AddressLease(new Ip(TRIAL_ADDRESS + leases.size()), new Mac(host.mac())));
        switches.add(host.attachedTo());
      }
    }
    Snapshot trial = of(pipeline, fabric, fabric::links, leases.toArray(Record[]::new));
    for (App app : pipeline.apps()) {
      try {
        switches.forEach(name -> trial.table(app, name));
      } catch (BadFile e) {
        if (e.getCause() instanceof AppErrors.MissingEdge) {
          throw e;
        }
      }
    }
  }

  /** An app's table as text. */
  public Table table(App app, String switchName) {
    AppTable table = watch(app, switchName, Names.NONE);
    table.requireFilled();
    return table.writer();
  }

  /** An app's table, parsed and checked. */
  public ParsedTable parse(App app, String switchName, Names names) {
    return watch(app, switchName, names).parsed();
  }

  /** An app's table, which {@link #refresh} keeps current. It has yet to be checked. */
  public AppTable watch(App app, String switchName, Names names) {
    Set<Integer> targets = new TreeSet<>(List.of(app.table(), Action.Resubmit.CURRENT));
    Stream.concat(app.gotos().stream(), app.lookups().stream())
        .forEach(name -> targets.add(app(name).table()));
    return new AppTable(
        this, app, switchName, new EntryParser(app.table(), targets, names, parsed));
  }

  /** Ignores a frame that is too short or comes from a port that the fabric does not have. */
  public Reaction packetIn(
      App app, String switchName, int inPort, TunnelKey tunnel, byte[] frame, long nowNs) {
    return scene
        .port(switchName, inPort)
        .filter(_ -> Ethernet.isWhole(frame))
        .map(port -> packetIn(app, new Packet(port, frame, tunnel, nowNs)))
        .orElseGet(Reaction::new);
  }

  public Reaction packetIn(App app, Packet packet) {
    return pipeline
        .named(app.name())
        .packetIn(packet, view(app.name(), packet.port().switchName()));
  }

  /** The fabric as an app sees it. */
  public FabricView view(App app) {
    return new FabricView(this, scene, app.name());
  }

  public Reaction expired(App app, String key, String value) {
    return pipeline.named(app.name()).expired(key, value, view(app));
  }

  void fill(App app, String switchName, Table own) {
    pipeline.named(app.name()).fill(own, view(app.name(), switchName), pipeline.gotos(app));
  }

  private SwitchView view(String app, String switchName) {
    return new SwitchView(this, scene, app, switchName);
  }

  Dependencies dependencies() {
    return dependencies;
  }

  Set<AppTable> changedTables() {
    return changedTables;
  }

  Scene scene() {
    return scene;
  }

  String storeName(String app) {
    return state.storeName(app);
  }

  StoreView store(String app) {
    return stores.computeIfAbsent(
        state.storeName(app), name -> new StoreView(dependencies, name, state.store(app)));
  }

  SortedMap<String, String> timers(String app) {
    return state.timers(app);
  }

  <C extends Record> List<C> configs(Class<C> type) {
    return pipeline.configs(type);
  }

  App app(String name) {
    return pipeline.named(name).app();
  }

  boolean hasFactsOf(String app) {
    return pipeline.named(app).hasFactsOf();
  }

  List<String> wants(String app, String switchName) {
    return scene.memo(
        new Wants(app, switchName), () -> pipeline.named(app).wants(view(app, switchName)));
  }

  /** Changes less often than {@link #wants}. */
  boolean wantsAll(String app, String switchName) {
    return scene.memo(
        List.of("all", new Wants(app, switchName)), () -> wants(app, switchName).contains(""));
  }

  Register register(String app, String name) {
    return pipeline.register(app, name);
  }
}
