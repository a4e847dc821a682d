package io.quorate.control.core;

import io.quorate.control.ControlModule;
import io.quorate.control.records.Edit;
import io.quorate.control.records.Index;
import io.quorate.control.records.RecordMap;
import io.quorate.control.records.RecordSet;
import io.quorate.fabric.controller.Command;
import io.quorate.fabric.controller.PacketOut;
import io.quorate.fabric.flow.PacketIn;
import io.quorate.fabric.pipeline.App;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.fabric.switchapp.Reaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** The records and apps of one controller, without store and sessions. Any report is a failure. */
public final class AppBench {

  private final List<ControlModule> modules;
  private final List<Index> indexes;
  private final Set<String> changed = new LinkedHashSet<>();
  private final RecordMap records;
  private final Set<String> switches = new TreeSet<>();
  private final Consumer<Object> switchInput;
  private final List<Runnable> alarms = new ArrayList<>();
  private Consumer<String> log =
      line -> {
        throw new AssertionError(line);
      };
  private long nowNs;
  private AppRunner apps;

  private final class Loop implements ControlLoop {
    @Override
    public void execute(Runnable task) {
      task.run();
    }

    @Override
    public void after(Duration delay, Runnable task) {
      alarms.add(task);
    }

    @Override
    public long nowNs() {
      return nowNs;
    }

    @Override
    public long nowMs() {
      return 0;
    }

    @Override
    public RandomGenerator random() {
      return new Random(1);
    }

    @Override
    public void report(String line) {
      log.accept(line);
    }
  }

  /** The consumer gets each {@link Update}, {@link PacketOut} and {@link Command}. */
  public AppBench(List<ControlModule> modules, Consumer<Object> switchInput) {
    this.modules = modules;
    this.switchInput = switchInput;
    this.indexes = modules.stream().flatMap(module -> module.indexes().stream()).toList();
    this.records = new RecordMap(indexes, changed::add);
    this.apps = newApps();
  }

  private AppRunner newApps() {
    return new AppRunner(
        modules,
        indexes,
        new Loop(),
        new AppRunner.Effects() {
          @Override
          public void send(PacketOut packet) {
            switchInput.accept(packet);
          }

          @Override
          public void run(Command command) {
            switchInput.accept(command);
          }

          @Override
          public void write(List<Reaction.Write> writes) {
            throw new AssertionError("an app writes " + writes);
          }

          @Override
          public void refreshSoon() {
            refresh();
          }
        });
  }

  /** From now on reports are no failures, and are added to the result. */
  public List<String> keepReports() {
    List<String> lines = new ArrayList<>();
    log = lines::add;
    return lines;
  }

  /** Runs the modules' reviews once, as if every condition had lasted and every ticket were 1. */
  public void review() {
    Upkeep.Means means =
        new Upkeep.Means() {
          @Override
          public boolean hasLasted(String condition, Duration time) {
            return true;
          }

          @Override
          public long ticket() {
            return 1;
          }

          @Override
          public void report(String line) {
            log.accept(line);
          }
        };
    for (Upkeep upkeep : Stages.apps(modules, Upkeep.class)) {
      commit(edit -> upkeep.review(edit, means));
    }
  }

  /** How many inputs the apps have read. */
  public long reads() {
    return apps.reads();
  }

  public RecordSet records() {
    return records;
  }

  public List<App> stages() {
    return apps.stages();
  }

  /** Changes the records; the apps see that at the next {@link #refresh}. */
  public void commit(Consumer<Edit> transaction) {
    new CommitDraft(records, modules, new Loop())
        .run(edit -> {
          transaction.accept(edit);
          return edit;
        });
  }

  public void refresh() {
    show(changed);
    apps.refresh().forEach(switchInput);
    switches.forEach(name -> apps.takeAnnouncements(name).forEach(switchInput));
  }

  private void show(Collection<String> keys) {
    for (String key : keys) {
      if (!RecordMap.isIndexKey(key)) {
        apps.view().set(key, records.get(key));
      }
    }
    changed.clear();
  }

  /** Starts again from the records alone, with no switch connected. */
  public void restart() {
    alarms.clear();
    switches.clear();
    apps = newApps();
    show(new ArrayList<>(new TreeMap<>(records.under("")).keySet()));
  }

  public void connect(String switchName, Entries installed) {
    refresh();
    apps.add(switchName);
    switches.add(switchName);
    switchInput.accept(apps.since(switchName, installed));
    refresh();
  }

  public Entries desired(String switchName) {
    return apps.desired(switchName);
  }

  public void packetIn(String switchName, byte[] frame, PacketIn about) {
    apps.packetIn(switchName, about.inPort(), about.tunnel(), about.table(), frame);
  }

  public void advanceTo(long newNowNs) {
    nowNs = newNowNs;
    List<Runnable> due = List.copyOf(alarms);
    alarms.clear();
    due.forEach(Runnable::run);
  }
}
