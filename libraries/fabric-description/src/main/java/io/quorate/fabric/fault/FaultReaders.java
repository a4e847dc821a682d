package io.quorate.fabric.fault;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.base.file.Units;
import java.util.List;

/** Reads the settings of each kind of {@link Fault}. {@link FaultKinds} has the kinds' words. */
final class FaultReaders {

  private FaultReaders() {}

  static Fault disturb(FaultNames names, Entry entry) {
    if (!entry.word(Fault.ALL).equals(Fault.ALL)) {
      throw entry.bad("a run is disturbed as a whole", "write disturb: all");
    }
    return new Fault.Disturb();
  }

  static Fault linkDown(FaultNames names, Entry entry) {
    return new Fault.LinkDown(names.linkName(entry));
  }

  static Fault partition(FaultNames names, Entry entry) {
    return new PartitionReader(names).read(entry);
  }

  /** Isolates a node from all other switches; a switch keeps its own hosts. */
  static Fault isolation(FaultNames names, Entry entry) {
    return new PartitionReader(names).readIsolation(entry);
  }

  static Fault loss(FaultNames names, Entry entry) {
    Fields fields = entry.fields("loss", List.of("link", "probability"));
    return new Fault.Loss(names.link(fields), FaultNames.probability(fields));
  }

  static Fault duplication(FaultNames names, Entry entry) {
    Fields fields = entry.fields("duplication", List.of("link", "probability"));
    return new Fault.Duplication(names.link(fields), FaultNames.probability(fields));
  }

  static Fault reordering(FaultNames names, Entry entry) {
    Fields fields = entry.fields("reordering", List.of("link", "probability", "hold"));
    long holdNs = FaultNames.timeNs(fields.need("hold", "hold: 2ms"));
    return new Fault.Reordering(names.link(fields), FaultNames.probability(fields), holdNs);
  }

  static Fault delay(FaultNames names, Entry entry) {
    Fields fields = entry.fields("delay", List.of("link", "extra", "one-way"));
    String link = names.link(fields);
    long extraNs = FaultNames.timeNs(fields.need("extra", "extra: 5ms"));
    Entry oneWay = fields.get("one-way");
    if (oneWay == null || !oneWay.yesOrNo()) {
      return new Fault.Delay(link, extraNs);
    }
    List<String> ends = names.endsAsWritten(fields);
    return new Fault.OneWayDelay(link, ends.getFirst(), ends.getLast(), extraNs);
  }

  static Fault corruption(FaultNames names, Entry entry) {
    Fields fields = entry.fields("corruption", List.of("link", "probability"));
    return new Fault.Corruption(names.link(fields), FaultNames.probability(fields));
  }

  static Fault handOver(FaultNames names, Entry entry) {
    Entry to = entry.fields("a hand-over", List.of("to")).need("to", "to: S2");
    return new Fault.HandOver(names.memberName(to));
  }

  static Fault clockRate(FaultNames names, Entry entry) {
    Fields fields = entry.fields("a clock's rate", List.of("on", "rate"));
    double rate =
        Units.factor(fields.need("rate", "rate: 1.3"), Fault.ClockRate.LEAST, Fault.ClockRate.MOST);
    return new Fault.ClockRate(names.replicaPlace(fields.need("on", "on: S1")), rate);
  }

  static Fault clockJump(FaultNames names, Entry entry) {
    Fields fields = entry.fields("a clock's jump", List.of("on", "ahead", "back"));
    String way = fields.exactlyOne(List.of("ahead", "back"), "ahead: 20 ticks");
    Entry given = fields.need(way, "ahead: 20 ticks");
    int ticks = (int) Units.count(given, "ticks", 1, Fault.ClockJump.TICKS_MOST);
    String node = names.replicaPlace(fields.need("on", "on: S1"));
    return new Fault.ClockJump(node, way.equals("ahead") ? ticks : -ticks);
  }

  /** One process forwards the frames of all switches, so they cannot fail separately. */
  static Fault dataPlaneDown(FaultNames names, Entry entry) {
    if (!entry.word("the word " + Fault.ALL).equals(Fault.ALL)) {
      throw entry.bad(
          "all switches share one data plane process", "write data-plane-down: " + Fault.ALL);
    }
    return new Fault.DataPlaneDown();
  }

  static Fault controllerDelay(FaultNames names, Entry entry) {
    if (names.fabric().pipeline() == null) {
      throw entry.bad(
          "this fabric has no \"pipeline\", so it has no controller channel to delay",
          "write controller-cut");
    }
    Fields fields = entry.fields("a controller delay", List.of("on", "extra"));
    long extraNs = FaultNames.timeNs(fields.need("extra", "extra: 50ms"));
    return new Fault.ControllerDelay(names.switchName(fields.need("on", "on: S1")), extraNs);
  }

  static Fault slowDisk(FaultNames names, Entry entry) {
    Fields fields = entry.fields("a slow disk", List.of("on", "times"));
    int times =
        (int)
            Units.count(fields.need("times", "times: 100"), "times", 2, Fault.SlowDisk.TIMES_MOST);
    return new Fault.SlowDisk(names.diskOf(fields.need("on", "on: S1")), times);
  }

  static Fault reconfigure(FaultNames names, Entry entry) {
    return new ChangeReader(names).read(entry);
  }

  static Fault reload(FaultNames names, Entry entry) {
    return new Fault.Reload(ReloadReader.read(entry, names.fabric()));
  }
}
