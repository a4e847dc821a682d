package io.quorate.fabric.switchapp;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.file.BadFile;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Names;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.pipeline.App;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Internal: calls the apps of a pipeline for one state of the links and stores. A failing app
 * causes a {@code BadFile}.
 */
public final class Snapshot {

  /** What changes while a fabric runs; see the methods of {@link FabricView}. */
  public interface State {
    List<Link> liveLinks();

    default SortedMap<String, String> store(String app) {
      return Collections.emptySortedMap();
    }

    default SortedMap<String, String> timers(String app) {
      return Collections.emptySortedMap();
    }
  }

  /** In the range that RFC 2544 reserves for tests. */
  private static final int TRIAL_ADDRESS = Ipv4Address.parse("198.18.0.1");

  private final AppPipeline pipeline;
  private final Fabric fabric;
  private final State state;
  private final List<Record> given;
  private final Map<String, List<? extends Record>> factsByApp = new LinkedHashMap<>();
  private @Nullable Topology topology;

  private Snapshot(AppPipeline pipeline, Fabric fabric, State state, List<Record> given) {
    this.pipeline = pipeline;
    this.fabric = fabric;
    this.state = state;
    this.given = given;
  }

  /** Collects the facts of all apps, after those that the caller gives. */
  public static Snapshot of(AppPipeline pipeline, Fabric fabric, State state, Record... given) {
    return new Snapshot(pipeline, fabric, state, List.of(given))
        .refresh(
            (_, failure) -> {
              throw failure;
            });
  }

  /**
   * A snapshot of the current state. An app that fails keeps its facts, unless {@code failed}
   * throws.
   */
  public Snapshot refresh(BiConsumer<App, BadFile> failed) {
    Snapshot bare = new Snapshot(pipeline, fabric, state, List.of());
    Snapshot next = new Snapshot(pipeline, fabric, state, given);
    next.factsByApp.putAll(factsByApp);
    for (App app : pipeline.apps()) {
      try {
        FabricView view = new FabricView(bare, app.name());
        ConfiguredApp<?> code = pipeline.named(app.name());
        List<Record> facts = new ArrayList<>();
        view.store().forEach((key, value) -> facts.addAll(code.factsOf(key, value)));
        facts.addAll(code.facts(view));
        next.factsByApp.put(app.name(), facts);
      } catch (BadFile e) {
        failed.accept(app, e);
      }
    }
    return next;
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

  public Table table(App app, String switchName) {
    SwitchView view = new SwitchView(this, app.name(), switchName);
    return pipeline
        .named(app.name())
        .fill(new Table(this, app, switchName), view, pipeline.gotos(app));
  }

  /** Parses and checks an app's table; lines that the previous one has are not parsed again. */
  public ParsedTable parse(App app, String switchName, Names names, ParsedTable previous) {
    Table table = table(app, switchName);
    Set<Integer> targets = new TreeSet<>(List.of(app.table(), Action.Resubmit.CURRENT));
    Stream.concat(app.gotos().stream(), app.lookups().stream())
        .forEach(name -> targets.add(app(name).table()));
    return AppErrors.guard(app, () -> ParsedTable.of(table, app.table(), targets, names, previous));
  }

  /** Ignores a frame that is too short or comes from a port that the fabric does not have. */
  public Reaction packetIn(App app, String switchName, int inPort, byte[] frame, long nowNs) {
    SwitchView view = new SwitchView(this, app.name(), switchName);
    return view.ports().stream()
        .filter(port -> port.number() == inPort && Ethernet.isWhole(frame))
        .findFirst()
        .map(port -> pipeline.named(app.name()).packetIn(new Packet(port, frame, nowNs), view))
        .orElseGet(Reaction::new);
  }

  /** The fabric as an app sees it. */
  public FabricView view(App app) {
    return new FabricView(this, app.name());
  }

  public Reaction expired(App app, String key, String value) {
    return pipeline.named(app.name()).expired(key, value, new FabricView(this, app.name()));
  }

  Fabric fabric() {
    return fabric;
  }

  State state() {
    return state;
  }

  Topology topology() {
    if (topology == null) {
      topology =
          new Topology(fabric, state.liveLinks(), facts(Port.class), facts(AddressLease.class));
    }
    return topology;
  }

  <F> List<F> facts(Class<F> type) {
    return Stream.concat(given.stream(), factsByApp.values().stream().flatMap(List::stream))
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  static List<Object> components(Record fact) {
    List<Object> values = new ArrayList<>();
    for (java.lang.reflect.RecordComponent each : fact.getClass().getRecordComponents()) {
      try {
        java.lang.reflect.Method accessor = each.getAccessor();
        accessor.setAccessible(true);
        values.add(accessor.invoke(fact));
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(e);
      }
    }
    return values;
  }

  <C extends Record> List<C> configs(Class<C> type) {
    return pipeline.configs(type);
  }

  App app(String name) {
    return pipeline.named(name).app();
  }

  List<String> wants(String app, String switchName) {
    return pipeline.named(app).wants(new SwitchView(this, app, switchName));
  }

  Register register(String app, String name) {
    return pipeline.register(app, name);
  }
}
