package io.quorate.fabric.fault;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.MemberHost;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists and replaces the targets of a fault, which are names or roles such as {@code leader}. */
final class FaultTargets {
  private final Fabric fabric;

  FaultTargets(Fabric fabric) {
    this.fabric = fabric;
  }

  /**
   * Lists the node names and roles that a fault targets. A link's two ends are listed only if one
   * is a role, as in {@code leader-S2}.
   */
  List<String> of(Fault fault) {
    return switch (fault) {
      case Fault.OfSwitch each -> List.of(each.node());
      case Fault.HandOver(String to) -> List.of(to);
      case Fault.OfLink each -> endsWithRole(each.link());
      case Fault.Partition sides -> joined(List.of(sides.from(), sides.to()));
      case Fault.Messages messages -> of(messages.between());
      case Fault.Reconfigure(int _, Change.Steps steps) ->
          joined(List.of(steps.remove(), steps.add(), steps.learn()));
      case Fault.Reconfigure(int _, Change.Whole whole) ->
          whole.learners().equals(whole.acceptors())
              ? whole.acceptors()
              : joined(List.of(whole.acceptors(), whole.learners()));
      case Fault.OfHost _,
          Fault.Servers _,
          Fault.Disturb _,
          Fault.DataPlaneDown _,
          Fault.Reload _ ->
          List.of();
    };
  }

  private static List<String> joined(List<List<String>> lists) {
    return lists.stream().flatMap(List::stream).toList();
  }

  /**
   * Splits a link name that contains a role, such as {@code leader-S2}, into its two ends. Returns
   * an empty list for any other text.
   */
  List<String> endsWithRole(String link) {
    for (int at = link.indexOf('-'); at >= 0; at = link.indexOf('-', at + 1)) {
      List<String> ends = List.of(link.substring(0, at), link.substring(at + 1));
      if (ends.stream().anyMatch(this::isRole)
          && ends.stream().allMatch(end -> isRole(end) || Role.isNode(end, fabric))
          && fabric.links().stream().noneMatch(each -> each.name().equals(link))) {
        return ends;
      }
    }
    return List.of();
  }

  private boolean isRole(String name) {
    return Role.parse(name, fabric) != null;
  }

  /**
   * Returns a copy of the fault whose targets are replaced, in order, by {@code names}. Empty if
   * the copy would be invalid, for example because no link joins the two named switches.
   */
  Optional<Fault> replace(Fault fault, List<String> names) {
    return switch (fault) {
      case Fault.OfSwitch each -> Optional.of(at(each, names.getFirst()));
      case Fault.HandOver _ -> Optional.of(new Fault.HandOver(names.getFirst()));
      case Fault.OfLink each -> on(each, names).or(() -> on(each, switchesOf(names)));
      case Fault.Partition sides -> cut(sides, names).map(Fault.class::cast);
      case Fault.Messages(FrameHarm harm, int count, Fault.Partition sides) ->
          parting(sides, names).map(each -> new Fault.Messages(harm, count, each));
      case Fault.Reconfigure(int group, Change change) ->
          changing(change, names)
              .filter(_ -> areMembers(names, group))
              .map(each -> new Fault.Reconfigure(group, each));
      case Fault.OfHost _,
          Fault.Servers _,
          Fault.Disturb _,
          Fault.DataPlaneDown _,
          Fault.Reload _ ->
          Optional.of(fault);
    };
  }

  private static Fault at(Fault.OfSwitch fault, String node) {
    return switch (fault) {
      case Fault.Crash _ -> new Fault.Crash(node);
      case Fault.Pause _ -> new Fault.Pause(node);
      case Fault.Reboot _ -> new Fault.Reboot(node);
      case Fault.FlowWipe _ -> new Fault.FlowWipe(node);
      case Fault.DiskFull _ -> new Fault.DiskFull(node);
      case Fault.LogTorn _ -> new Fault.LogTorn(node);
      case Fault.LogLost _ -> new Fault.LogLost(node);
      case Fault.DiskLost _ -> new Fault.DiskLost(node);
      case Fault.DiskSetBack _ -> new Fault.DiskSetBack(node);
      case Fault.DiskForeign _ -> new Fault.DiskForeign(node);
      case Fault.ControllerCut _ -> new Fault.ControllerCut(node);
      case Fault.ClockRate each -> new Fault.ClockRate(node, each.rate());
      case Fault.ClockJump each -> new Fault.ClockJump(node, each.ticks());
      case Fault.SlowDisk each -> new Fault.SlowDisk(node, each.times());
      case Fault.ControllerDelay each -> new Fault.ControllerDelay(node, each.extraNs());
    };
  }

  /** Replaces each member on a host by that host's switch. */
  private List<String> switchesOf(List<String> names) {
    List<String> switches = new ArrayList<>(names);
    for (MemberHost host : MemberHost.in(fabric)) {
      Collections.replaceAll(switches, host.name(), host.switchName());
    }
    return switches;
  }

  /** A member on a host is cut off alone if possible, and otherwise with its switch. */
  private Optional<Fault.Partition> cut(Fault.Partition sides, List<String> names) {
    Optional<Fault.Partition> named = parting(sides, names).filter(this::cutsALink);
    if (MemberHost.in(fabric).isEmpty() || (sides.from().size() == 1 && named.isPresent())) {
      return named;
    }
    return parting(sides, switchesOf(names)).filter(this::cutsALink);
  }

  private Optional<Fault> on(Fault.OfLink fault, List<String> ends) {
    return linkBetween(ends).map(link -> on(fault, link, ends));
  }

  private Optional<String> linkBetween(List<String> ends) {
    return fabric.links().stream()
        .filter(link -> ends.contains(link.a()) && ends.contains(link.b()))
        .map(Link::name)
        .findFirst();
  }

  private Fault on(Fault.OfLink fault, String link, List<String> ends) {
    return switch (fault) {
      case Fault.LinkDown _ -> new Fault.LinkDown(link);
      case Fault.Loss each -> new Fault.Loss(link, each.probability());
      case Fault.Duplication each -> new Fault.Duplication(link, each.probability());
      case Fault.Corruption each -> new Fault.Corruption(link, each.probability());

      case Fault.Reordering each -> new Fault.Reordering(link, each.probability(), each.holdNs());
      case Fault.Delay each -> new Fault.Delay(link, each.extraNs());
      case Fault.OneWayDelay each ->
          new Fault.OneWayDelay(link, ends.getFirst(), ends.getLast(), each.extraNs());
      case Fault.Frames each -> {
        List<String> written = of(each);
        List<NthFrame> frames =
            each.frames().stream()
                .map(frame ->
                    new NthFrame(ends.get(written.indexOf(frame.sender())), frame.number()))
                .toList();
        yield new Fault.Frames(link, each.harm(), frames, each.delayNs());
      }
    };
  }

  /**
   * Builds a network partition in which members' names replace roles such as {@code leader}. If one
   * side lists {@code leader}, the other lists S1, and S1 leads, then S1 is only on the first side.
   */
  private Optional<Fault.Partition> parting(Fault.Partition sides, List<String> names) {
    List<String> written = of(sides);
    List<String> from = new ArrayList<>(names.subList(0, sides.from().size()));
    List<String> to = new ArrayList<>(names.subList(from.size(), names.size()));
    for (int i = 0; i < names.size(); i++) {
      if (isRole(written.get(i))) {
        List<String> otherSide = i < sides.from().size() ? to : from;
        otherSide.removeIf(names.get(i)::equals);
      }
    }
    return from.isEmpty() || to.isEmpty()
        ? Optional.empty()
        : Optional.of(new Fault.Partition(distinct(from), distinct(to), sides.oneWay()));
  }

  private boolean cutsALink(Fault.Partition partition) {
    return fabric.links().stream().anyMatch(link -> PartitionReader.crosses(link, partition));
  }

  private static Optional<Change> changing(Change change, List<String> names) {
    Iterator<String> next = names.iterator();
    return switch (change) {
      case Change.Steps(List<String> remove, List<String> add, List<String> learn) ->
          Optional.<Change>of(
                  new Change.Steps(take(next, remove), take(next, add), take(next, learn)))
              .filter(_ -> distinct(names).equals(names));
      case Change.Whole whole -> {
        List<String> acceptors = take(next, whole.acceptors());
        List<String> learners =
            whole.learners().equals(whole.acceptors()) ? acceptors : take(next, whole.learners());
        yield Optional.<Change>of(
                new Change.Whole(acceptors, distinct(learners), whole.phase1(), whole.phase2()))
            .filter(_ -> distinct(acceptors).equals(acceptors));
      }
    };
  }

  private static List<String> take(Iterator<String> names, List<String> replaced) {
    return Stream.generate(names::next).limit(replaced.size()).toList();
  }

  private static List<String> distinct(List<String> names) {
    return names.stream().distinct().toList();
  }

  private boolean areMembers(List<String> names, int group) {
    return fabric.services().stream()
        .anyMatch(each -> each.group().id() == group && each.group().members().containsAll(names));
  }
}
