package io.quorate.fabric.switchprogram;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.ProtocolSource;
import io.quorate.fabric.UserClass;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultEffect;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.spi.Feature;
import io.quorate.spi.OrderingProtocol;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A user's protocol, ready to run: loaded from the fabric's class, or put there by a trial.
 *
 * @param members creates an instance for each start of a member
 * @param invariants are checked after each step, where all members run in one process
 * @param onThrown is given what an instance throws
 */
public record ProtocolCode(
    Supplier<? extends OrderingProtocol> members,
    List<GroupInvariant<OrderingProtocol, ?>> invariants,
    Consumer<Throwable> onThrown)
    implements ProtocolSource {

  public ProtocolCode(Supplier<? extends OrderingProtocol> members) {
    this(members, List.of(), _ -> {});
  }

  /**
   * The protocol of a fabric; null for Paxos.
   *
   * @throws BadFile if it cannot be loaded
   */
  public static @Nullable ProtocolCode of(Fabric fabric) {
    return switch (fabric.ownProtocol()) {
      case null -> null;
      case ProtocolCode given -> given;
      case UserClass type -> new ProtocolCode(UserLoader.protocol(type));
      default ->
          throw BadFile.whole(
              "fabric " + fabric.name(),
              "its protocol was passed as an object by a program",
              "name a class with --protocol");
    };
  }

  /** What the fabric's protocol names; nothing for Paxos. */
  public static Set<Feature> features(Fabric fabric) {
    ProtocolCode code = of(fabric);
    return code == null ? Collections.emptySet() : code.members.get().features();
  }

  /**
   * Filters random faults. A user's protocol has no interface for leadership transfer, and cannot
   * survive the loss of a disk unless it was designed to.
   */
  public static FaultSchedule suiting(Fabric fabric, FaultSchedule drawn) {
    boolean hasChanges = features(fabric).contains(Feature.CHANGES);
    Predicate<TimedFault> suits =
        each ->
            switch (each.fault()) {
              case Fault.Reconfigure _ -> hasChanges;
              case Fault.HandOver _ -> false;
              default -> !FaultEffect.HARMS_DISK.isOf(each.fault());
            };
    return fabric.ownProtocol() == null
        ? drawn
        : new FaultSchedule(drawn.faults().stream().filter(suits).toList());
  }

  @Override
  public String text() {
    return OF_A_PROGRAM.text();
  }
}
