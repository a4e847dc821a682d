package io.quorate.fabric.fault;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.file.Entry;
import io.quorate.fabric.file.Fields;
import io.quorate.fabric.file.Units;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

final class FaultReader {

  private static final List<String> KINDS =
      FaultKinds.ALL.stream().map(FaultKinds.Kind::word).distinct().toList();
  private static final List<String> FAULT_KEYS = faultKeys();
  private static final String EXAMPLE = "crash: S1";

  private final MomentReader moments;

  /** The names of the fabric as the reloads so far have left it. */
  private FaultNames names;

  FaultReader(Fabric fabric) {
    this.names = new FaultNames(fabric);
    this.moments = new MomentReader(names);
  }

  FaultSchedule read(Entry root) {
    Fields top = root.fields("a fault schedule", List.of("faults"));
    List<TimedFault> faults = new ArrayList<>();
    List<Fields> written = new ArrayList<>();
    for (Entry entry : top.need("faults", "faults: []").list("a list of faults")) {
      written.add(entry.fields("a fault", FAULT_KEYS));
    }
    // A fault can name what a reload before it has added.
    written.sort(Comparator.comparingLong(FaultReader::startNs));
    for (Fields fields : written) {
      faults.add(timed(fields));
      if (faults.getLast().fault() instanceof Fault.Reload(Fabric changed)) {
        names = new FaultNames(changed);
      }
    }
    for (int i = 0; i < faults.size(); i++) {
      requireFault(faults.get(i).after(), written.get(i).get("at"), faults);
      requireFault(faults.get(i).until(), written.get(i).get("until"), faults);
    }
    return FaultSchedule.inOrder(faults);
  }

  /** Last for a fault that waits for a moment. */
  private static long startNs(Fields fields) {
    Entry at = fields.need("at", "at: 1s");
    return MomentReader.isOne(at) ? Long.MAX_VALUE : Units.timeNs(at, 0, FaultNames.TIME_NS_MAX);
  }

  private TimedFault timed(Fields fields) {
    String kind = fields.exactlyOne(KINDS, EXAMPLE);
    if (!names.fabric().hasPaxos() && !FaultKinds.OF_PLAIN_NETWORKS.contains(kind)) {
      throw fields
          .whole()
          .bad(
              kind + " needs a Paxos group, and " + names.fabric().name() + " is a plain network",
              "the faults of a plain network are "
                  + String.join(", ", FaultKinds.OF_PLAIN_NETWORKS));
    }
    Entry at = fields.need("at", "at: 1s");
    MomentReader.@Nullable Read begin = MomentReader.isOne(at) ? moments.read(at) : null;
    long atNs = begin == null ? Units.timeNs(at, 0, FaultNames.TIME_NS_MAX) : begin.laterNs();
    Moment after = begin == null ? null : begin.moment();
    if (after != null && kind.equals(ReloadReader.KEY)) {
      throw at.bad("a reload cannot wait for a moment", "write a time, like 2s");
    }
    Fault fault = FaultKinds.read(kind, names, fields.need(kind, EXAMPLE));
    Entry duration = fields.get("for");
    Entry end = fields.get("until");
    if (fault.isInstant()) {
      refuseEnd(fields, kind, "for");
      refuseEnd(fields, kind, "until");
      return new TimedFault(atNs, 0, fault, after, null);
    } else if (end != null) {
      if (duration != null) {
        throw end.bad("a fault cannot have both \"for\" and \"until\"", "write one of them");
      }
      MomentReader.Read until = moments.read(end);
      return new TimedFault(atNs, until.laterNs(), fault, after, until.moment());
    }
    long durationNs = duration == null ? TimedFault.UNTIL_HEALED : FaultNames.timeNs(duration);
    return new TimedFault(atNs, durationNs, fault, after, null);
  }

  private static void refuseEnd(Fields fields, String kind, String word) {
    Entry key = fields.key(word);
    if (key != null) {
      throw key.bad(
          "a " + kind.replace('-', ' ') + " is instantaneous and has no duration",
          "remove \"" + word + "\"");
    }
  }

  /** Refuses a trigger that names no fault of the file, since it would never fire. */
  private static void requireFault(
      @Nullable Moment moment, @Nullable Entry entry, List<TimedFault> faults) {
    if (entry != null && moment != null && !FaultSchedule.isPossible(moment, faults)) {
      throw entry.bad(
          "no fault in this file triggers " + Entry.quoted(moment.describe()),
          "name the fault as the timeline does, like crash S1, loss S1-S2");
    }
  }

  private static List<String> faultKeys() {
    List<String> keys = new ArrayList<>(List.of("at", "for", "until"));
    keys.addAll(KINDS);
    return List.copyOf(keys);
  }
}
