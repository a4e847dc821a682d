package io.quorate.fabric.link;

import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FrameHarm;
import io.quorate.fabric.fault.NthFrame;
import java.util.ArrayList;
import java.util.List;

/** Counts the frames of one direction of a link for the faults that name particular ones. */
final class ChosenFrames {

  /** An active fault, and how many frames were counted before it began. */
  private record Active(Fault.Frames fault, long before) {}

  private final String sender;
  private final List<Active> active = new ArrayList<>();
  private long count;

  /** The faults that name the latest frame. */
  private List<Fault.Frames> striking = List.of();

  ChosenFrames(String sender) {
    this.sender = sender;
  }

  void begin(Fault.Frames fault) {
    active.add(new Active(fault, count));
  }

  void end(Fault.Frames fault) {
    active.stream().filter(each -> each.fault.equals(fault)).findFirst().ifPresent(active::remove);
    striking = List.of();
  }

  void countFrame() {
    if (!active.isEmpty()) {
      count++;
      striking = active.stream().filter(this::namesLatest).map(Active::fault).toList();
    }
  }

  private boolean namesLatest(Active each) {
    long number = count - each.before;
    return number <= Integer.MAX_VALUE
        && each.fault.frames().contains(new NthFrame(sender, (int) number));
  }

  /** True if a frame that this active fault names has come. */
  boolean hasStruck(Fault.Frames fault) {
    return active.stream()
        .filter(each -> each.fault.equals(fault))
        .limit(1)
        .anyMatch(each ->
            fault.frames().stream()
                .anyMatch(frame ->
                    frame.sender().equals(sender) && frame.number() <= count - each.before));
  }

  /** True if this happens to the latest frame. */
  boolean suffers(FrameHarm harm) {
    return !striking.isEmpty() && striking.stream().anyMatch(each -> each.harm() == harm);
  }

  /** How much longer the latest frame takes through this harm. */
  long delayNs(FrameHarm harm) {
    return striking.isEmpty()
        ? 0
        : striking.stream()
            .filter(each -> each.harm() == harm)
            .mapToLong(Fault.Frames::delayNs)
            .sum();
  }
}
