package io.quorate.operations.members;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.fixture.Patience;
import io.quorate.node.log.LogDamage;
import io.quorate.node.log.LogIdentity;
import io.quorate.node.log.LogOptions;
import io.quorate.node.log.WriteAheadLog;
import io.quorate.ovs.Live;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.run.Asked;
import io.quorate.ovs.run.TestFabric;
import io.quorate.ovs.switchprocess.InstanceStatus;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.switchprocess.MappedRegisters;
import io.quorate.ovs.switchprocess.SwitchFiles;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Replica;
import io.quorate.paxos.Value;
import io.quorate.paxos.store.RecordCodec;
import io.quorate.paxos.store.StoreRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The way back after a lost quorum, on the files that live switches keep. */
final class LiveRebuildTest {

  private static final LogOptions SMALL = new LogOptions(1 << 16, 1 << 20);
  private static final Ballot FIRST = new Ballot(0, 1);

  @TempDir private Path run;

  private static Fabric fabric(String file) {
    return FabricFile.read(TestFabric.SHIPPED.resolve(file));
  }

  private static StoreRecord voted(long slot) {
    return new StoreRecord.Voted(
        FIRST, slot, Value.of(7, slot + 1, ("put k" + slot + " v").getBytes(UTF_8)));
  }

  private void store(Fabric fabric, String member, StoreRecord... records) {
    SwitchFiles files = new SwitchFiles(run, member, fabric);
    assertThat(files.countStart(0)).isEqualTo(1);
    LogIdentity identity =
        new LogIdentity(fabric.name(), fabric.group().id(), fabric.group().node(member));
    try (WriteAheadLog log =
        WriteAheadLog.open(files.log(0), identity, SMALL, Runnable::run, _ -> {})) {
      for (StoreRecord record : records) {
        assertThat(log.append(RecordCodec.encode(record, 0, log.salt()))).isTrue();
      }
    }
    Registers registers =
        MappedRegisters.open(files.registers(0), Registers.Places.count(new Directory(fabric)));
    registers.set(0, 99);
  }

  /** S2 has delivered two slots and voted in the next; nothing is left of the others. */
  private void loseQuorum(Fabric fabric) {
    new SwitchFiles(run, "WAN0", fabric).create(0, Registers.Places.count(new Directory(fabric)));
    store(
        fabric,
        "S2",
        new StoreRecord.Started(1),
        voted(0),
        new StoreRecord.Delivered(0, null),
        voted(1),
        new StoreRecord.Delivered(1, null),
        voted(2));
  }

  private MappedRegisters registers(Fabric fabric, String switchName) {
    return new SwitchFiles(run, switchName, fabric)
        .openRegisters(0, Registers.Places.count(new Directory(fabric)));
  }

  private Map<String, String> files() throws IOException {
    Map<String, String> all = new TreeMap<>();
    try (Stream<Path> walk = Files.walk(run)) {
      for (Path each : walk.filter(Files::isRegularFile).toList()) {
        all.put(run.relativize(each).toString(), Arrays.hashCode(Files.readAllBytes(each)) + "");
      }
    }
    return all;
  }

  @Test
  void theNewGroupIsThereWhenTheDescriptionNamesItAndNotBefore() throws IOException {
    Fabric former = fabric("wan-three-kv.yaml");
    loseQuorum(former);
    Map<String, String> before = files();

    LiveRebuild seen = new LiveRebuild(run, former);
    assertThat(seen.isNeeded()).isTrue();
    assertThat(seen.describe())
        .anyMatch(line -> line.contains("group 1 of S1, S2, S3 has lost its quorum"))
        .anyMatch(line -> line.contains("S2: 2 slots delivered, votes in the next 1"))
        .anyMatch(line -> line.contains("S3: nothing is left"));
    assertThat(files()).as("whoever looks changes nothing").isEqualTo(before);
    Fabric next = seen.prepare(SMALL);

    assertThat(files()).as("all of the former group is as it was").containsAllEntriesOf(before);
    assertThat(new LiveRebuild(run, former).describe()).isEqualTo(seen.describe());
    assertThat(next.group().id()).isEqualTo(2);
    GroupSurvivors now = new GroupSurvivors(run, next, 0);
    assertThat(now.isLost()).isFalse();
    assertThat(now.members())
        .hasSize(3)
        .allSatisfy(each -> {
          Replica survivor = Objects.requireNonNull(each.survivor());
          assertThat(survivor.nextSlot()).isEqualTo(2);
          assertThat(survivor.votedBelow()).isEqualTo(3);
        });
    assertThat(new SwitchFiles(run, "S3", next).countStart(0)).isGreaterThan(1 << 16);
  }

  /** The command was killed when it had made some of the files. */
  @Test
  void whatWasHalfMadeIsNeverUsed() throws IOException {
    Fabric former = fabric("wan-three-kv.yaml");
    loseQuorum(former);
    new LiveRebuild(run, former).prepare(SMALL);
    try (Stream<Path> walk = Files.walk(run.resolve("switches/S3"))) {
      for (Path each : walk.filter(Files::isRegularFile).toList()) {
        Files.delete(each);
      }
    }

    Fabric next = new LiveRebuild(run, former).prepare(SMALL);

    assertThat(next.group().id()).isEqualTo(3);
    assertThat(new LiveRebuild(run, next).isNeeded()).isFalse();
  }

  @Test
  void hostsThatMayHaveHadOtherPacketsAreFedAnew() {
    Fabric former = fabric("wan-three.yaml");
    loseQuorum(former);

    Fabric next = new LiveRebuild(run, former).prepare(SMALL);

    assertThat(next.hosts().stream().filter(next::serves)).hasSize(9);
    int count = Registers.Places.count(new Directory(next));
    long[] second =
        MappedRegisters.open(new SwitchFiles(run, "S2", next).registers(0), count).toArray();
    long[] third =
        MappedRegisters.open(new SwitchFiles(run, "S3", next).registers(0), count).toArray();
    assertThat(second).startsWith(99, 0, 0, 0, 0);
    assertThat(third).startsWith(0, 0, 0, 0, -1);
  }

  /** After a restore from a backup, or when a switch has started again with an empty log. */
  @ParameterizedTest
  @CsvSource({"2, 0, 0", "2, 1, -1", "3, 0, -1"})
  void hostsThatAreAheadOfTheNewGroupAreFedAnew(long nextSlot, long nextIndex, long givenUp) {
    Fabric former = fabric("wan-three.yaml");
    loseQuorum(former);
    Registers before = registers(former, "S2");
    before.set(1, nextSlot);
    before.set(2, nextIndex);

    Fabric next = new LiveRebuild(run, former).prepare(SMALL);

    assertThat(registers(next, "S2").toArray()).startsWith(99, nextSlot, nextIndex, 0, givenUp);
  }

  @Test
  void aSwitchWithoutItsRegistersDoesNotStartAndARebuildFeedsItsHostsAnew() throws IOException {
    Fabric former = fabric("wan-three.yaml");
    loseQuorum(former);
    SwitchFiles files = new SwitchFiles(run, "S2", former);
    Files.delete(files.registers(0));

    assertThatThrownBy(() -> registers(former, "S2"))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining("registers: is lost");
    Fabric next = new LiveRebuild(run, former).prepare(SMALL);
    assertThat(registers(next, "S2").toArray()).startsWith(0, 0, 0, 0, -1);
  }

  @Test
  void anEdgeKeepsItsPacketNumbersAndForgetsThoseOfReplies() throws IOException {
    Fabric former = fabric("wan-three.yaml");
    loseQuorum(former);
    SwitchFiles edge = new SwitchFiles(run, "WAN0", former);
    Registers before = registers(former, "WAN0");
    before.set(0, 105);
    before.set(8, 105);

    Fabric next = new LiveRebuild(run, former).prepare(SMALL);

    assertThat(registers(next, "WAN0").toArray()).startsWith(105, 0, 0, 0, 0, 0);
    assertThat(registers(next, "WAN0").get(8)).isZero();
    Files.delete(edge.registers(0).resolveSibling("starts"));
    assertThatThrownBy(() -> new LiveRebuild(run, former).prepare(SMALL))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining("starts: is lost");
  }

  @Test
  void hostsThatFollowedAnotherClusterAreFedAnew() {
    Fabric former = fabric("wan-three.yaml");
    loseQuorum(former);
    Registers.joinCluster(registers(former, "S2"), 22);

    Fabric next = new LiveRebuild(run, former).prepare(SMALL);

    MappedRegisters now = registers(next, "S2");
    assertThat(now.toArray()).startsWith(99, 0, 0, 0, -1);
    assertThat(Registers.areOfAnotherCluster(now, new GroupSurvivors(run, next, 0).clusterId()))
        .isFalse();
  }

  @Test
  void aSwitchThatLosesTheNewGroupsFilesDoesNotReturnToTheFormerOnes() throws IOException {
    Fabric former = fabric("wan-three.yaml");
    loseQuorum(former);
    Fabric next = new LiveRebuild(run, former).prepare(SMALL);

    Files.move(run.resolve("switches/S2/0-2"), run.resolve("lost"));

    assertThatThrownBy(() -> new SwitchFiles(run, "S2", next).requireIntact(0))
        .hasMessageContaining("0-2/registers: is lost");
  }

  @Test
  void whereNothingIsLeftNothingIsMade() throws IOException {
    Fabric former = fabric("wan-three-kv.yaml");

    assertThatThrownBy(() -> new LiveRebuild(run, former).prepare(SMALL))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining("nothing is left of group 1");
    assertThat(files()).isEmpty();
  }

  @Test
  void aGroupThatKeepsNothingIsNotTakenForWhole() {
    LiveRebuild seen = new LiveRebuild(run, fabric("wan-three-volatile.yaml"));

    assertThat(seen.isNeeded()).isFalse();
    assertThat(seen.describe())
        .containsExactly("group 1 of S1, S2, S3 has no disks from which a new group could start");
  }

  /** Two of three have lost their disks, and nobody would ever lead again. */
  @Tag("long")
  @Live(openVSwitch = true)
  @Test
  void aFabricGoesOnAfterItsQuorumIsLost() throws IOException {
    try (TestFabric standing =
        TestFabric.killable("wan-three-kv.yaml", LinkMode.DIRECT, "S1", "S2", "S3")) {
      standing.run(Asked.MOST, FaultSchedule.NONE, Asked.SOME);
      Patience.until("S2 is behind", () -> standing.nextSlot("S2") == standing.nextSlot("S1"));
      InstanceStatus before = standing.processes.status("S2").instance(0);
      for (String each : List.of("S1", "S3")) {
        standing.processes.kill(each);
        new LogDamage(new SwitchFiles(standing.live, each).log(0), new Random(1)).delete();
      }
      standing.processes.startSwitch("S3");

      assertThat(LiveRebuild.look(standing.live).isNeeded()).isTrue();
      LiveFabric now = LiveRebuild.carryOut(standing.live);

      FabricProcesses processes = new FabricProcesses(now, LaunchOptions.of(now));
      assertThat(now.fabric().group().id()).isEqualTo(2);
      for (String each : List.of("S1", "S2", "S3")) {
        InstanceStatus instance = processes.status(each).instance(0);
        assertThat(instance.nextSlot()).isGreaterThanOrEqualTo(before.nextSlot());
        assertThat(instance.stateDigest()).isEqualTo(before.stateDigest());
        assertThat(instance.needsHelp()).isEmpty();
      }
      assertThat(LiveRebuild.look(now).isNeeded()).isFalse();
    }
  }
}
