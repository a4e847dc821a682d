package io.quorate.ovs.run;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.ovs.link.LinkControl;
import io.quorate.ovs.link.LinkException;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.LiveFabric;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Injects link faults through the fabric's link process. */
public final class LinkFaultInjector implements AutoCloseable {

  private final @Nullable LinkControl control;

  /** The link process's ids of the active faults. */
  private final Map<Fault, ArrayDeque<Long>> active = new LinkedHashMap<>();

  private long missed;

  public LinkFaultInjector(LiveFabric live) {
    this.control = live.links() == LinkMode.EMULATED ? live.linkControl() : null;
  }

  /** Throws {@link BadFile} for the first fault that needs emulated links, if they are direct. */
  static void check(LinkMode links, FaultSchedule schedule, Predicate<Fault> needsLinks) {
    for (TimedFault timed : schedule.faults()) {
      if (links == LinkMode.DIRECT && needsLinks.test(timed.fault())) {
        throw BadFile.whole(
            "fault \"" + timed.describe() + "\"",
            "is not supported: this fabric was built with direct links",
            "leave it out, or run the file in the simulator");
      }
    }
  }

  public void apply(Fault fault, boolean on) {
    if (control == null) {
      throw new IllegalArgumentException("direct links do not support " + fault);
    }
    ArrayDeque<Long> numbers = active.computeIfAbsent(fault, key -> new ArrayDeque<>());
    if (on) {
      numbers.add(control.begin(fault));
    } else {
      Long number = numbers.poll();
      if (number != null) {
        missed += fault instanceof Fault.Frames && control.hasMissed(number) ? 1 : 0;
        control.end(number);
      }
    }
  }

  /** The faults that ended before any frame that they name had come. */
  public long missed() {
    return missed;
  }

  @Override
  public void close() {
    if (control != null) {
      try {
        control.heal();
      } catch (LinkException gone) {
        // The fabric is gone, and its faults with it.
      }
      control.close();
    }
  }
}
