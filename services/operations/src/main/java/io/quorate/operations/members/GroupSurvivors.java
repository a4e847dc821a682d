package io.quorate.operations.members;

import io.quorate.base.file.BadFile;
import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.switchprogram.Journal;
import io.quorate.fabric.switchprogram.ReplicaFactory;
import io.quorate.node.log.LogIdentity;
import io.quorate.node.log.LogImage;
import io.quorate.ovs.switchprocess.SwitchFiles;
import io.quorate.paxos.Bootstrap;
import io.quorate.paxos.Durability;
import io.quorate.paxos.Rebuild;
import io.quorate.paxos.Replica;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.store.StoreRecord.Checkpoint;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads what remains of a group from its members' logs. Read-only; the members may be running. */
public final class GroupSurvivors {

  /** {@code survivor} is rebuilt from the log; if it is null, {@code why} gives the reason. */
  public record Member(String switchName, @Nullable Replica survivor, String why) {}

  private final Fabric serviceFabric;
  private final int serviceIndex;
  private final List<Member> members = new ArrayList<>();

  public GroupSurvivors(Path runDirectory, Fabric fabric, int serviceIndex) {
    this.serviceFabric = fabric.perService().get(serviceIndex);
    this.serviceIndex = serviceIndex;
    for (String each : isVolatile() ? List.<String>of() : serviceFabric.group().members()) {
      members.add(member(new SwitchFiles(runDirectory, each, fabric), each));
    }
  }

  private Member member(SwitchFiles files, String switchName) {
    LogIdentity identity =
        new LogIdentity(serviceFabric.name(), group(), serviceFabric.group().node(switchName));
    try {
      Journal journal = new Journal(LogImage.of(files.log(serviceIndex), identity), false, _ -> {});
      Recovered found = journal.read();
      if (found == null) {
        return new Member(switchName, null, journal.damage());
      }
      return new Member(switchName, replica(serviceFabric, serviceIndex, switchName, found), "");
    } catch (BadFile | IllegalArgumentException unusable) {
      return new Member(switchName, null, String.valueOf(unusable.getMessage()));
    }
  }

  static Replica replica(
      Fabric serviceFabric, int serviceIndex, String switchName, Recovered found) {
    return new ReplicaFactory(serviceFabric, serviceIndex, new SeededRandom(0))
        .start(switchName, found.incarnation() + 1, found);
  }

  int serviceIndex() {
    return serviceIndex;
  }

  int group() {
    return serviceFabric.group().id();
  }

  public List<Member> members() {
    return members;
  }

  private List<Replica> survivors() {
    return members.stream().map(Member::survivor).filter(Objects::nonNull).toList();
  }

  public int clusterId() {
    return Rebuild.furthest(survivors()).clusterId();
  }

  boolean isVolatile() {
    return serviceFabric.group().durability() == Durability.VOLATILE;
  }

  /** True if the survivors can never form a quorum. */
  public boolean isLost() {
    return !isVolatile() && !Rebuild.isNeedless(survivors());
  }

  boolean isAnythingLeft() {
    return survivors().stream().anyMatch(each -> each.nextSlot() > 0 || each.votedBelow() > 0);
  }

  Checkpoint beginning(Fabric next) {
    String leader = next.group().leader();
    ReplicaFactory replicas = new ReplicaFactory(next, serviceIndex, new SeededRandom(0));
    if (!Rebuild.areOfOneCluster(survivors())) {
      throw BadFile.whole(
          "live rebuild",
          "the logs have different cluster ids",
          "move those of the other group away; nothing has changed");
    }
    return Rebuild.checkpoint(
        survivors(), replicas.config(leader), Bootstrap.newClusterId(new SecureRandom()));
  }

  /** True if the switch passes this group's packets to service hosts. */
  boolean hasHostsAt(String switchName) {
    return serviceFabric.service().delivery() == Service.Delivery.PACKETS
        && serviceFabric.group().node(switchName) > 0;
  }

  /** The switches that number the clients' packets; no log holds their last number. */
  List<String> edges() {
    return serviceFabric.service().delivery() == Service.Delivery.PACKETS
        ? serviceFabric.hosts().stream()
            .filter(each -> each.role() == Host.Role.CLIENT)
            .map(Host::attachedTo)
            .distinct()
            .toList()
        : List.of();
  }

  boolean hasSurvived(String switchName) {
    return members.stream()
        .anyMatch(each -> each.switchName().equals(switchName) && each.survivor() != null);
  }

  List<String> describe() {
    List<String> lines = new ArrayList<>();
    boolean isLost = isLost();
    lines.add(
        "group %s of %s %s"
            .formatted(
                group(),
                String.join(", ", serviceFabric.group().members()),
                isVolatile()
                    ? "has no disks from which a new group could start"
                    : isLost ? "has lost its quorum" : "can continue without loss"));
    for (Member each : members) {
      lines.add("  " + each.switchName() + ": " + describe(each));
    }
    return lines;
  }

  private static String describe(Member member) {
    Replica survivor = member.survivor();
    if (survivor == null) {
      return "nothing is left: " + member.why();
    }
    long more = Math.max(0, survivor.votedBelow() - survivor.nextSlot());
    return String.format(
        Locale.ROOT,
        "%,d slots delivered%s%s",
        survivor.nextSlot(),
        more == 0 ? "" : String.format(Locale.ROOT, ", votes in the next %,d", more),
        survivor.isRecovering() ? "; it had lost its disk before, and has no vote" : "");
  }
}
