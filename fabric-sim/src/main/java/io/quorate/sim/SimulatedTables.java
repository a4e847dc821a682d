package io.quorate.sim;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Switch;
import io.quorate.fabric.controller.Controller;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.FlowEntry;
import io.quorate.fabric.flow.Pipeline;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.plan.FlowPlan;
import io.quorate.fabric.plan.Participants;
import io.quorate.fabric.switchcontrol.FlowReconciler;
import io.quorate.fabric.switchcontrol.FlowUpdate;
import io.quorate.paxos.Ballot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies flow updates to a simulated switch. It remembers what the entries were generated from, so
 * a check that finds no difference generates nothing.
 *
 * <p>In a large fabric, a switch gets its forwarding entries for a destination only when a frame
 * needs them. Frames cannot tell the difference, and an idle switch costs little.
 */
final class SimulatedTables {

  /** Cookie mask that takes every bit into account. */
  private static final long EXACTLY = -1;

  /** What the leader entries of a service were generated from. */
  private record Pointer(int leader, Participants participants) {}

  private record Claim(int serviceIndex, Ballot ballot, long endNs) {}

  private final Simulator simulator;
  private final FlowBook book;
  private final SwitchNode node;
  private final Pipeline pipeline;

  /** By service index. */
  private final @Nullable Pointer[] pointers;

  private final List<Claim> claims = new ArrayList<>();

  /** What all other entries were generated from; null while the switch lacks them. */
  private FlowUpdate.@Nullable Synchronise installed;

  /** The destinations that frames have asked for; null if the switch has the entries for all. */
  private final @Nullable Set<Long> destinations;

  SimulatedTables(Simulator simulator, FlowBook book, SwitchNode node) {
    this.simulator = simulator;
    this.book = book;
    this.node = node;
    this.pipeline = node.pipeline();
    this.pointers = new Pointer[book.plans().size()];
    this.destinations = fillsOnDemand(book, node.description()) ? new LinkedHashSet<>() : null;
  }

  /** A user's entries, apps and samplers may depend on whole tables. */
  private static boolean fillsOnDemand(FlowBook book, Switch at) {
    Fabric fabric = book.fabric();
    return FlowPlan.isLarge(fabric)
        && fabric.pipeline() == null
        && fabric.sampling() == null
        && book.written(at).equals(FlowBook.Entries.NONE);
  }

  /** The switch lost its entries; the next synchronisation installs all of them. */
  void lost() {
    installed = null;
    claims.clear();
    Arrays.fill(pointers, null);
  }

  boolean pointsTo(int serviceIndex, int leader) {
    Pointer pointer = pointers[serviceIndex];
    return pointer != null && pointer.leader() == leader;
  }

  boolean areLost() {
    return installed == null;
  }

  void redirect(FlowUpdate.Redirect redirect) {
    int serviceIndex = redirect.serviceIndex();
    release(serviceIndex, redirect.leader());
    claims.add(
        new Claim(serviceIndex, redirect.ballot(), simulator.nowNs() + FlowReconciler.CLAIM_NS));
    if (redirect.prevails(claims(serviceIndex))) {
      point(serviceIndex, redirect.leader(), redirect.participants());
    }
  }

  void release(int serviceIndex, int node) {
    claims.removeIf(each -> each.serviceIndex() == serviceIndex && each.ballot().node() == node);
  }

  private List<Ballot> claims(int serviceIndex) {
    List<Ballot> ballots = new ArrayList<>();
    for (Claim each : claims) {
      if (each.serviceIndex() == serviceIndex && each.endNs() > simulator.nowNs()) {
        ballots.add(each.ballot());
      }
    }
    return ballots;
  }

  void check(FlowUpdate.Check check) {
    FlowUpdate.Synchronise wanted = check.wanted(this::claims);
    FlowUpdate.Synchronise before = installed;
    installed = wanted;
    if (before == null) {
      install(wanted);
      return;
    }
    boolean reconfigured = !wanted.participants().equals(before.participants());
    if (reconfigured) {
      List<Flow> fixed = book.fixed(node.description(), wanted.participants());
      for (long cookie : List.of(FlowPlan.COOKIE_ADMISSION, FlowPlan.COOKIE_PAXOS)) {
        replace(cookie, fixed.stream().filter(flow -> flow.cookie() == cookie).toList());
      }
    }
    for (int i = 0; i < pointers.length; i++) {
      point(i, wanted.leaders().get(i), wanted.participants().get(i));
    }
    if (reconfigured || !wanted.routes().equals(before.routes())) {
      FlowBook.Entries forwarding = forwarding(wanted);
      forwarding.groups().forEach(pipeline::putGroup);
      replace(FlowPlan.COOKIE_FORWARDING, forwarding.flows());
      supplyFrom(wanted);
    }
  }

  private FlowBook.Entries forwarding(FlowUpdate.Synchronise wanted) {
    Switch at = node.description();
    if (destinations == null) {
      return book.forwarding(at, wanted.routes(), wanted.participants());
    }
    return destinations.isEmpty()
        ? FlowBook.Entries.NONE
        : book.forwarding(at, wanted.routes(), wanted.participants(), destinations);
  }

  /** A destination without a way is not remembered, since a damaged frame may have any. */
  private void supplyFrom(FlowUpdate.Synchronise wanted) {
    Set<Long> asked = destinations;
    if (asked == null) {
      return;
    }
    pipeline.fillOnDemand(
        book.plan().forwardingTable(),
        (destination, groups, flows) -> {
          FlowBook.Entries entries =
              book.forwarding(
                  node.description(),
                  wanted.routes(),
                  wanted.participants(),
                  Collections.singleton(destination));
          if (!entries.flows().isEmpty()) {
            asked.add(destination);
            entries.groups().forEach(groups);
            entries.flows().forEach(flows);
          }
        });
  }

  /** Points the leader entries of one service to a node. */
  private void point(int serviceIndex, int leader, Participants participants) {
    Pointer wanted = new Pointer(leader, participants);
    if (!wanted.equals(pointers[serviceIndex])) {
      pointers[serviceIndex] = wanted;
      replace(
          book.plans().get(serviceIndex).leaderCookie(),
          book.towardsLeader(node.description(), serviceIndex, leader, participants));
    }
  }

  private void replace(long cookie, List<Flow> flows) {
    pipeline.replace(cookie, EXACTLY, flows, simulator.nowNs());
  }

  private void install(FlowUpdate.Synchronise wanted) {
    FlowBook.Entries entries =
        book.all(node.description(), wanted.leaders(), forwarding(wanted), wanted.participants());
    clearOwnEntries();
    entries.meters().forEach(meter -> pipeline.putMeter(meter, simulator.nowNs()));
    entries.groups().forEach(pipeline::putGroup);
    entries.flows().forEach(flow -> pipeline.add(flow, simulator.nowNs()));
    supplyFrom(wanted);
    Arrays.setAll(
        pointers, i -> new Pointer(wanted.leaders().get(i), wanted.participants().get(i)));
  }

  private void clearOwnEntries() {
    if (book.fabric().pipeline() == null) {
      pipeline.clear();
      return;
    }
    pipeline.entries().stream()
        .map(FlowEntry::flow)
        .filter(flow -> !Controller.isAppEntry(flow))
        .forEach(flow -> pipeline.deleteStrict(flow.table(), flow.match(), flow.priority()));
  }
}
