package io.quorate.ovs.link;

import io.quorate.fabric.Link;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.link.Impairment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Applies faults to the relay's links. Overlapping faults compose and end independently. Must not
 * be called on the relay's thread.
 */
final class LinkFaults {

  static final int FAULTS_MAX = 10_000;

  private static final Impairment BLOCK = new Impairment.Block();

  /** The number in the names of each link's ends. */
  private final Map<String, Integer> numbers = new LinkedHashMap<>();

  private final LinkRelay relay;
  private final Carrier carrier;
  private final Map<Long, Fault> active = new LinkedHashMap<>();
  private final Map<String, Integer> downCounts = new LinkedHashMap<>();
  private long begun;

  /** Takes the carrier of a link's two interfaces away, and gives it back. */
  @FunctionalInterface
  interface Carrier {
    void set(int link, boolean up);
  }

  LinkFaults(List<Link> links, LinkRelay relay, Carrier carrier) {
    links.forEach(link -> numbers.put(link.name(), numbers.size()));
    this.relay = relay;
    this.carrier = carrier;
  }

  synchronized long begin(Fault fault) {
    if (active.size() == FAULTS_MAX) {
      throw new LinkException(FAULTS_MAX + " faults are already active; end some first");
    }
    apply(fault, true);
    active.put(++begun, fault);
    return begun;
  }

  synchronized void end(long number) {
    Fault fault = active.get(number);
    if (fault == null) {
      throw new LinkException("no fault has the number " + number + "; list the active faults");
    }
    apply(fault, false);
    active.remove(number);
  }

  /** True for an active fault of particular frames, none of which has come. */
  synchronized boolean hasMissed(@Nullable Fault fault) {
    return fault instanceof Fault.Frames frames && !relay.ask(() -> relay.hasStruck(frames)).join();
  }

  synchronized void healAll() {
    for (long each : List.copyOf(active.keySet())) {
      end(each);
    }
  }

  synchronized Map<Long, Fault> active() {
    return new LinkedHashMap<>(active);
  }

  /** A number above those of all links. */
  synchronized int freeNumber() {
    return numbers.values().stream().mapToInt(each -> each + 1).max().orElse(0);
  }

  /** Ends all faults, and has the relay close the links. */
  synchronized void remove(List<Link> links) {
    healAll();
    for (Link link : links) {
      numbers.remove(link.name());
      await(() -> relay.remove(link.name()));
    }
  }

  /** Has the relay open links whose ends are numbered from {@link #freeNumber} on. */
  synchronized void add(List<Link> links) {
    for (Link link : links) {
      int number = freeNumber();
      await(() -> relay.add(link, number, null));
      numbers.put(link.name(), number);
    }
  }

  synchronized void apply(Fault fault, boolean on) {
    switch (fault) {
      case Fault.LinkDown(String link) -> carrier(link, !on);
      case Fault.Partition partition -> await(() -> relay.impair(partition::cuts, BLOCK, on));
      case Fault.Loss(String link, double p) -> impair(link, new Impairment.Loss(p), on);
      case Fault.Duplication(String link, double p) ->
          impair(link, new Impairment.Duplication(p), on);
      case Fault.Reordering(String link, double p, long holdNs) ->
          impair(link, new Impairment.Reordering(p, holdNs), on);
      case Fault.Delay(String link, long extraNs) ->
          impair(link, new Impairment.Delay(extraNs), on);
      case Fault.OneWayDelay(String link, String sender, String _, long extraNs) -> {
        place(link);
        await(() -> relay.impair(link, sender, new Impairment.Delay(extraNs), on));
      }
      case Fault.Frames frames -> impair(frames.link(), new Impairment.Chosen(frames), on);
      case Fault.Corruption(String link, double p) ->
          impair(link, new Impairment.Corruption(p), on);
      case Fault.OfSwitch _,
          Fault.OfHost _,
          Fault.DataPlaneDown _,
          Fault.HandOver _,
          Fault.Messages _,
          Fault.Reconfigure _,
          Fault.Servers _,
          Fault.Disturb _,
          Fault.Reload _ ->
          throw new LinkException(
              "%s is not a link fault; only the process that runs the switches can inject it"
                  .formatted(fault.describe()));
    }
  }

  private void impair(String link, Impairment impairment, boolean on) {
    place(link);
    await(() -> relay.impair(link, impairment, on));
  }

  private void carrier(String link, boolean up) {
    int place = place(link);
    int before = downCounts.getOrDefault(link, 0);
    int after = up ? before - 1 : before + 1;
    if (before == 0) {
      // Frames are lost from now on, whenever the kernel gets to it.
      await(() -> relay.setCarrier(link, false));
      carrier.set(place, false);
    } else if (after == 0) {
      carrier.set(place, true);
      await(() -> relay.setCarrier(link, true));
    }
    downCounts.put(link, after);
  }

  private int place(String link) {
    Integer number = numbers.get(link);
    if (number == null) {
      throw new LinkException("no link is named " + link);
    }
    return number;
  }

  private void await(Runnable task) {
    try {
      relay
          .ask(() -> {
            task.run();
            return true;
          })
          .get();
    } catch (ExecutionException e) {
      throw new LinkException("the relay failed: " + e.getCause(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LinkException("interrupted", e);
    }
  }
}
