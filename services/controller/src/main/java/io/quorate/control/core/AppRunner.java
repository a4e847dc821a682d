package io.quorate.control.core;

import io.quorate.base.file.BadFile;
import io.quorate.base.json.JsonText;
import io.quorate.base.text.Printable;
import io.quorate.control.ControlModule;
import io.quorate.control.inventory.ControllerRecord;
import io.quorate.control.inventory.Overload;
import io.quorate.control.records.Index;
import io.quorate.control.records.RecordMap;
import io.quorate.fabric.controller.Command;
import io.quorate.fabric.controller.PacketOut;
import io.quorate.fabric.controller.SharedPlan;
import io.quorate.fabric.controller.Update;
import io.quorate.fabric.flow.TunnelKey;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.pipeline.App;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.fabric.switchapp.AppPipeline;
import io.quorate.fabric.switchapp.Packet;
import io.quorate.fabric.switchapp.Port;
import io.quorate.fabric.switchapp.Reaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs the apps. They see the store's records, except that the interfaces of a switch that this
 * controller drives are as the switch reports them. So flows follow a port's number even while the
 * store is down.
 */
final class AppRunner {

  /** Carries out what apps ask for. */
  interface Effects {
    void send(PacketOut packet);

    void run(Command command);

    void write(List<Reaction.Write> writes);

    /** The view has changed by itself. */
    void refreshSoon();
  }

  /** Counting a switch's flows by project reads all its records, so it is not done more often. */
  private static final Duration RECOUNT = Duration.ofSeconds(1);

  private final AppPipeline pipeline;
  private final List<FlowBudget> budgets;
  private final RecordMap view;
  private final ControlLoop loop;
  private final Effects effects;
  private final Set<String> switches = new LinkedHashSet<>();

  /** Made when it is first needed, which is after the store has been read. */
  private @Nullable SharedPlan plan;

  private long alarmNs = Long.MAX_VALUE;
  private boolean isRecountPlanned;

  /** Since the last refresh, in more than a heartbeat. */
  private boolean hasChanged;

  AppRunner(List<ControlModule> modules, List<Index> indexes, ControlLoop loop, Effects effects) {
    this.pipeline = Stages.pipeline(modules);
    this.budgets = Stages.apps(modules, FlowBudget.class);
    this.loop = loop;
    this.effects = effects;
    this.view =
        new RecordMap(
            indexes,
            key -> {
              if (plan != null) {
                plan.changed(key);
              }
              hasChanged |= !key.startsWith(ControllerRecord.PREFIX);
            });
  }

  private SharedPlan plan() {
    if (plan == null) {
      plan = new SharedPlan(pipeline, view.under(""), loop::report);
    }
    return plan;
  }

  List<App> stages() {
    return pipeline.apps();
  }

  RecordMap view() {
    return view;
  }

  /** Throws {@link BadFile} if an app fails. */
  void add(String switchName) {
    if (isOverloaded(switchName)) {
      recount(switchName);
    }
    try {
      plan().add(switchName);
    } catch (BadFile e) {
      if (!recount(switchName)) {
        throw e;
      }
      plan().add(switchName);
    }
    switches.add(switchName);
  }

  private boolean isOverloaded(String switchName) {
    return view.get(Overload.key(switchName)) != null;
  }

  /** Closes the projects for which a switch has no room, and no others. True if that is news. */
  private boolean recount(String switchName) {
    List<String> before = Overload.closedProjects(view, switchName);
    List<String> closed =
        budgets.stream().flatMap(each -> each.projectsToClose(view, switchName).stream()).toList();
    if (closed.equals(before)) {
      return false;
    }
    view.set(
        Overload.key(switchName), closed.isEmpty() ? null : JsonText.write(new Overload(closed)));
    loop.report(
        closed.isEmpty()
            ? "switch " + switchName + " has room for all projects again"
            : "switch %s has no room for the flows of %s, whose ports there are closed"
                .formatted(
                    switchName,
                    closed.stream()
                        .map(each -> "project " + Printable.quoted(each))
                        .collect(Collectors.joining(", "))));
    return true;
  }

  private void recountLater() {
    isRecountPlanned = true;
    loop.after(
        RECOUNT,
        () -> {
          isRecountPlanned = false;
          for (String name : switches) {
            if (isOverloaded(name) && recount(name)) {
              effects.refreshSoon();
            }
          }
        });
  }

  void remove(String switchName) {
    if (switches.remove(switchName)) {
      plan().remove(switchName);
    }
  }

  Entries desired(String switchName) {
    return plan().desired(switchName);
  }

  Update since(String switchName, Entries installed) {
    return plan().since(switchName, installed);
  }

  /** A switch may get two updates, if the changes do not fit until a project is closed. */
  List<Update> refresh() {
    if (plan == null) {
      return List.of();
    }
    List<Update> updates = new ArrayList<>(plan.refresh());
    if (hasChanged) {
      for (String name : switches) {
        if (plan.isFailing(name) && recount(name)) {
          updates.addAll(plan.refresh());
        }
      }
      if (!isRecountPlanned && switches.stream().anyMatch(this::isOverloaded)) {
        recountLater();
      }
    }
    hasChanged = false;
    return updates;
  }

  boolean hasAnnouncements(String switchName) {
    return plan().hasAnnouncements(switchName);
  }

  List<PacketOut> takeAnnouncements(String switchName) {
    return plan().takeAnnouncements(switchName);
  }

  long reads() {
    return plan().reads();
  }

  boolean isFailing(String switchName) {
    return plan().isFailing(switchName);
  }

  void packetIn(String switchName, int inPort, TunnelKey tunnel, int table, byte[] frame) {
    if (Ethernet.isWhole(frame)) {
      Port port = new Port(switchName, inPort, "", "", true, true, 0, List.of());
      plan().packetIn(table, new Packet(port, frame, tunnel, loop.nowNs()), this::carryOut);
      setAlarm();
    }
  }

  private void setAlarm() {
    long dueNs = plan().nextDeadlineNs();
    if (dueNs < alarmNs) {
      alarmNs = dueNs;
      loop.after(
          Duration.ofNanos(Math.max(0, dueNs - loop.nowNs())),
          () -> {
            if (alarmNs == dueNs) {
              alarmNs = Long.MAX_VALUE;
              plan().expire(loop.nowNs(), this::carryOut);
              setAlarm();
            }
          });
    }
  }

  private void carryOut(App app, Reaction reaction) {
    if (reaction.writes().stream().anyMatch(write -> write.lifetime() != null)) {
      loop.report("app " + app.name() + ": a record has no lifetime; start a timer instead");
      return;
    }
    if (!reaction.writes().isEmpty()) {
      effects.write(reaction.writes());
    }
    reaction.warnings().forEach(line -> loop.report("app " + app.name() + ": " + line));
    for (int zone : reaction.flushedZones()) {
      switches.forEach(name -> effects.run(new Command.FlushZone(name, zone)));
    }
    for (Packet packet : reaction.resubmits()) {
      effects.run(Command.Resubmit.of(packet, app.table()));
    }
    for (Reaction.Send send : reaction.sends()) {
      effects.send(new PacketOut(send.port().switchName(), send.port().number(), send.frame()));
    }
  }
}
