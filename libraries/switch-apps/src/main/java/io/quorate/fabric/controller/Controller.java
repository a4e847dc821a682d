package io.quorate.fabric.controller;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Entry;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.apps.SwitchApps;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Names;
import io.quorate.fabric.flow.TunnelKey;
import io.quorate.fabric.pipeline.App;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.fabric.plan.PaxosApps;
import io.quorate.fabric.switchapp.AppPipeline;
import io.quorate.fabric.switchapp.AppTable;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Installed;
import io.quorate.fabric.switchapp.Packet;
import io.quorate.fabric.switchapp.Reaction;
import io.quorate.fabric.switchapp.Table;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Runs the apps of all switches of a fabric. The same events give the same output. Not thread-safe.
 *
 * <p>All ports count as up until {@link #portStatus} says otherwise. With a store on disk, times
 * must be nanoseconds since the epoch. In a fabric with Paxos, the controller manages only the
 * tables of the apps other than admission, ordering and forwarding.
 */
public final class Controller {

  private final SwitchApps catalogue;
  private final boolean samplerEntries;
  private final List<PacketOut> packetOuts = new ArrayList<>();
  private final Set<String> problems = new LinkedHashSet<>();
  private final List<String> warnings = new ArrayList<>();
  private final List<Command> commands = new ArrayList<>();
  private boolean commandsEnabled;
  private AppPipeline pipeline;
  private NetworkState state;
  private Plan plan;

  /** With the apps that ship, those on the class path and those in the jars that the file names. */
  public Controller(Fabric fabric, Store store, long nowNs) {
    this(fabric, SwitchApps.shipped(), store, nowNs);
  }

  /** Throws {@link BadFile} if the pipeline, a configuration or the store is wrong. */
  public Controller(Fabric fabric, SwitchApps catalogue, Store store, long nowNs) {
    this(fabric, catalogue, store, nowNs, false);
  }

  /** For real switches, which sample by flow entries. A simulated switch needs none for that. */
  public static Controller withSamplerEntries(Fabric fabric, Store store, long nowNs) {
    return new Controller(fabric, SwitchApps.shipped(), store, nowNs, true);
  }

  private Controller(
      Fabric fabric, SwitchApps catalogue, Store store, long nowNs, boolean samplerEntries) {
    this.samplerEntries = samplerEntries;
    this.catalogue = PaxosApps.addTo(catalogue);
    this.pipeline = this.catalogue.load(fabric.apps());
    this.state = new NetworkState(fabric, store);
    this.plan = new Plan(pipeline, state, this.samplerEntries, null);
    expire(nowNs);
    var _ = plan.takeUpdates();
  }

  /** True for an entry that a switch has learned for an app. */
  public static boolean isLearned(Flow flow) {
    return Table.isLearned(flow.cookie());
  }

  /** True for an entry, learned or not, of an app other than the three of Paxos. */
  public static boolean isAppEntry(Flow flow) {
    return flow.cookie() == Table.COOKIE || isLearned(flow);
  }

  /**
   * Tells the controller that the caller carries out {@link #takeCommands} after each event.
   * Otherwise no zone is flushed, and the controller itself runs a resubmitted packet through a
   * copy of the switch's tables, which is slow and knows nothing that the switch has learned.
   */
  public void enableCommands() {
    commandsEnabled = true;
  }

  /** The commands since the last call. Send them after the updates and before the packet-outs. */
  public List<Command> takeCommands() {
    List<Command> taken = List.copyOf(commands);
    commands.clear();
    return taken;
  }

  /** All that a switch should hold, apart from what it learns. */
  public Entries desired(String switchName) {
    return plan.switchNamed(switchName).entries();
  }

  /** The fabric as the first app sees it, until the next event. */
  public FabricView view() {
    return plan.snapshot().view(pipeline.apps().getFirst());
  }

  /** The names with which a switch's entries can be printed. */
  public Names names(String switchName) {
    return plan.switchNamed(switchName).names();
  }

  /**
   * The update for a switch that has connected or was wiped. Report its ports first.
   *
   * @param installed all that the switch holds; learned entries that are still valid stay
   */
  public Update sync(String switchName, Entries installed) {
    DesiredSwitch desired = plan.switchNamed(switchName);
    if (!state.fabric().hasPaxos()) {
      return desired.since(installed);
    }
    Entries own = desired.entries();
    return desired.since(
        new Entries(
            installed.groups().stream().filter(own.groups()::contains).toList(),
            installed.flows().stream()
                .filter(flow -> isAppEntry(flow) || own.flows().contains(flow))
                .toList(),
            installed.meters().stream()
                .filter(meter -> Table.isAppMeter(meter.id()) || own.meters().contains(meter))
                .toList()));
  }

  /** Gives a whole frame to the app whose table sent it. */
  public Output packetIn(String switchName, int inPort, int table, byte[] frame, long nowNs) {
    return packetIn(switchName, inPort, TunnelKey.NONE, table, frame, nowNs);
  }

  /** For a frame with tunnel fields. */
  public Output packetIn(
      String switchName, int inPort, TunnelKey tunnel, int table, byte[] frame, long nowNs) {
    expire(nowNs);
    for (App app : pipeline.apps()) {
      if (app.table() == table) {
        attempt(
            app,
            () ->
                carryOut(
                    app,
                    plan.snapshot().packetIn(app, switchName, inPort, tunnel, frame, nowNs),
                    nowNs));
      }
    }
    return output();
  }

  /** A link is down while either end is. Reporting the same state again changes nothing. */
  public Output portStatus(String switchName, int port, boolean up, long nowNs) {
    expire(nowNs);
    if (state.setPort(switchName, port, up)) {
      plan.snapshot().linksChanged();
      replan();
    }
    return output();
  }

  /** Installs an entry again if the switch should hold it and it has no time-out. */
  public Output flowRemoved(String switchName, Flow flow, long nowNs) {
    Output output = advance(nowNs);
    if (isLearned(flow)) {
      return output;
    }
    List<Update> updates = new ArrayList<>(output.updates());
    Flow wanted = plan.switchNamed(switchName).flow(flow.key());
    if (wanted != null && wanted.idleTimeoutS() + wanted.hardTimeoutS() == 0) {
      updates.add(
          new Update(switchName, new Entries(List.of(), List.of(wanted)), Entries.NONE, List.of()));
    }
    return new Output(updates, output.packetOuts(), output.problems(), output.warnings());
  }

  /** Expires the timers and stored values whose time has come. */
  public Output advance(long nowNs) {
    expire(nowNs);
    return output();
  }

  /** When to call {@link #advance}; {@link Long#MAX_VALUE} for never. Any event may change it. */
  public long nextDeadlineNs() {
    long next = Long.MAX_VALUE;
    for (App app : pipeline.apps()) {
      next = Math.min(next, state.storedOf(app.name()).nextExpiryNs());
      next = Math.min(next, state.timersOf(app.name()).nextExpiryNs());
    }
    return next;
  }

  /**
   * Switches to a changed fabric. The output has at most one update for each switch, with only the
   * entries that differ.
   *
   * @throws BadFile if anything is wrong; the controller then goes on as before
   */
  public Output reconfigure(Fabric changed, long nowNs) {
    AppPipeline nextPipeline = catalogue.load(changed.apps());
    nextPipeline.keepRegistersOf(pipeline);
    NetworkState nextState = state.with(changed);
    plan = new Plan(nextPipeline, nextState, samplerEntries, plan);
    pipeline = nextPipeline;
    state = nextState;
    return advance(nowNs);
  }

  /** Reports the apps that fail, and commits the tables of the others. */
  private void replan() {
    plan.commit(plan.compute(failure -> problems.add(failure.cause().getMessage())));
  }

  private void expire(long nowNs) {
    for (App app : pipeline.apps()) {
      ExpiringMap timers = state.timersOf(app.name());
      while (timers.nextExpiryNs() <= nowNs) {
        Store.Item timer = timers.removeNext();
        attempt(
            app,
            () -> carryOut(app, plan.snapshot().expired(app, timer.key(), timer.value()), nowNs));
      }
      if (state.storedOf(app.name()).nextExpiryNs() <= nowNs) {
        expireStored(app, nowNs);
      }
    }
  }

  /**
   * Saves and plans once for all due values, since thousands may be due after a restart. They
   * expire even if saving fails: after the next restart they would only expire again.
   */
  private void expireStored(App app, long nowNs) {
    ExpiringMap stored = state.storedOf(app.name());
    Set<String> keys = new LinkedHashSet<>();
    while (stored.nextExpiryNs() <= nowNs) {
      Store.Item item = stored.removeNext();
      keys.add(item.key());
      attempt(
          app,
          () -> {
            Reaction reaction = plan.snapshot().expired(app, item.key(), item.value());
            requireRoom(app, reaction);
            keys.addAll(stored.apply(reaction.writes(), nowNs).keySet());
            emit(app, reaction, nowNs);
          });
    }
    attempt(app, () -> state.save(app.name(), keys));
    keys.forEach(key -> plan.snapshot().storeChanged(app, key));
    replan();
  }

  /** Carries out all of a reaction, or throws and carries out none of it. */
  private void carryOut(App app, Reaction reaction, long nowNs) {
    requireRoom(app, reaction);
    ExpiringMap stored = state.storedOf(app.name());
    Map<String, Store.@Nullable Item> before = stored.apply(reaction.writes(), nowNs);
    before.entrySet().removeIf(each -> Objects.equals(each.getValue(), stored.item(each.getKey())));
    List<String> newValues = new ArrayList<>();
    before.forEach((key, item) -> {
      if (item == null || !item.value().equals(stored.values().get(key))) {
        newValues.add(key);
      }
    });
    try {
      List<AppTable> tables = newValues.isEmpty() ? List.of() : computeAfterWrite(app, newValues);
      if (!before.isEmpty()) {
        state.save(app.name(), before.keySet());
      }
      plan.commit(tables);
    } catch (BadFile | UncheckedIOException e) {
      stored.restore(before);
      newValues.forEach(key -> plan.snapshot().storeChanged(app, key));
      plan.commit(plan.compute(_ -> {}));
      throw e;
    }
    emit(app, reaction, nowNs);
  }

  /** Reports the other apps that fail, but throws if this one does or a switch is too full. */
  private List<AppTable> computeAfterWrite(App writer, List<String> keys) {
    keys.forEach(key -> plan.snapshot().storeChanged(writer, key));
    return plan.compute(failure -> {
      if (failure.app() == null || failure.app().name().equals(writer.name())) {
        throw failure.cause();
      }
      problems.add(failure.cause().getMessage());
    });
  }

  private void requireRoom(App app, Reaction reaction) {
    if (!state.storedOf(app.name()).hasRoomFor(reaction.writes())
        || !state.timersOf(app.name()).hasRoomFor(reaction.timers())) {
      throw app.place()
          .bad(
              "app " + Entry.quoted(app.name()) + " stores too much",
              "the limit is "
                  + ExpiringMap.KEYS_MAX
                  + " values of "
                  + ExpiringMap.CHARS_MAX
                  + " characters");
    }
  }

  private void emit(App app, Reaction reaction, long nowNs) {
    state.timersOf(app.name()).apply(reaction.timers(), nowNs);
    reaction.warnings().forEach(text -> warnings.add(line(app, text)));
    for (Reaction.Send send : reaction.sends()) {
      packetOuts.add(new PacketOut(send.port().switchName(), send.port().number(), send.frame()));
    }
    for (int zone : reaction.flushedZones()) {
      plan.switchNames().forEach(name -> commands.add(new Command.FlushZone(name, zone)));
    }
    for (Packet packet : reaction.resubmits()) {
      commands.add(Command.Resubmit.of(packet, app.table()));
    }
  }

  private void attempt(App app, Runnable step) {
    try {
      step.run();
    } catch (BadFile e) {
      problems.add(e.getMessage());
    } catch (UncheckedIOException e) {
      problems.add(line(app, "its store cannot be saved: " + e.getMessage()));
    }
  }

  private static String line(App app, String text) {
    return new Installed.Warning(app.name(), text).line();
  }

  private Output output() {
    if (!commandsEnabled) {
      for (Command command : takeCommands()) {
        if (command instanceof Command.Resubmit resubmit) {
          packetOuts.addAll(StandIn.run(state.fabric(), desired(command.switchName()), resubmit));
        }
      }
    }
    warnings.addAll(plan.takeWarnings());
    Output output = new Output(plan.takeUpdates(), packetOuts, List.copyOf(problems), warnings);
    warnings.clear();
    packetOuts.clear();
    problems.clear();
    return output;
  }
}
