package io.quorate.fabric.scenario;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Tenant;
import io.quorate.fabric.fault.Change;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultEffect;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.Durability;
import java.util.List;
import java.util.stream.Stream;

/** Which losses of disks a fabric promises to bear, and how an operator repairs a loss. */
public final class DiskTolerance {

  /** The flows are right again so long after a fault. */
  private static final long REPAIR_NS = 120_000_000;

  /** A member has heard the others, and the operator has erased an old copy, within this time. */
  private static final long DETECTION_TICKS = 100;

  private DiskTolerance() {}

  /** The members whose disks every group can do without, beside the losses of this schedule. */
  public static List<String> dispensable(Fabric fabric, List<TimedFault> faults) {
    if (Spared.DISKS_OF_A_QUORUM.when(
        faults.stream().anyMatch(each -> each.fault() instanceof Fault.Reconfigure))) {
      return List.of();
    }
    List<PaxosGroup> durable =
        fabric.services().stream()
            .map(Tenant::group)
            .filter(each -> each.durability() == Durability.DURABLE)
            .toList();
    return durable.stream()
        .flatMap(each -> each.members().stream())
        .distinct()
        .filter(member -> {
          List<String> lost = Stream.concat(Stream.of(member), struck(faults)).toList();
          return durable.stream().noneMatch(each -> lacksQuorum(each, lost));
        })
        .toList();
  }

  /** The members that get an empty disk or an older copy, in the order of the schedule. */
  private static Stream<String> struck(List<TimedFault> faults) {
    return faults.stream()
        .map(TimedFault::fault)
        .filter(FaultEffect.LOSES_VOTES::isOf)
        .map(Fault::target);
  }

  private static boolean lacksQuorum(PaxosGroup group, List<String> lost) {
    long left = group.acceptors().stream().filter(each -> !lost.contains(each)).count();
    return Spared.DISKS_OF_A_QUORUM.when(
        left < Math.max(group.quorums().phase1(), group.quorums().phase2()));
  }

  /** True if {@code setBack} restores an old copy while {@code other} may silence the witnesses. */
  public static boolean mayHide(Fabric fabric, TimedFault setBack, TimedFault other) {
    if (!(setBack.fault() instanceof Fault.DiskSetBack)) {
      return false;
    }
    PaxosGroup group = fabric.group();
    long detectedNs =
        setBack.endNs() + (DETECTION_TICKS + group.electionTicksMax()) * group.tickNs();
    boolean isMeanwhile = other.atNs() < detectedNs && other.endNs() > setBack.endNs() - REPAIR_NS;
    return Spared.SILENT_WITNESSES.when(isMeanwhile && maySilence(fabric, other.fault()));
  }

  /** True if the fault may keep one member from hearing another. */
  public static boolean maySilence(Fabric fabric, Fault fault) {
    return switch (fault) {
      case Fault.DiskSetBack _,
          Fault.Duplication _,
          Fault.HandOver _,
          Fault.OfHost _,
          Fault.Servers _,
          Fault.Disturb _ ->
          false;
      case Fault.OfLink on ->
          fabric.switchLinks().stream().anyMatch(each -> each.name().equals(on.link()));
      default -> true;
    };
  }

  /** The changes that give an acceptor with an empty disk a new vote. */
  public static List<Change> renewal(PaxosGroup group, String member) {
    return List.of(
        new Change.Steps(List.of(member), List.of(), List.of()),
        new Change.Steps(List.of(), List.of(), List.of(member)),
        firstConfiguration(group));
  }

  /** The change back to the roles and quorums of the fabric file. */
  public static Change firstConfiguration(PaxosGroup group) {
    Configuration first = group.initial();
    return new Change.Whole(
        group.acceptors(),
        first.learners().stream().map(node -> group.members().get(node - 1)).toList(),
        first.quorums().phase1(),
        first.quorums().phase2());
  }
}
