package io.quorate.fabric.switchcontrol;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.switchcontrol.SwitchInstance.DiskChange;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.switchprogram.HandDisk;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Event;
import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.paxos.message.Message;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class SwitchInstanceTest implements SwitchInstance.Driver {

  private static final long MS = 1_000_000;

  private final Fabric fabric = TestFabrics.shipped("wan-three");
  private final HandDisk disk = new HandDisk();
  private final List<Event> steps = new ArrayList<>();
  private int emitted;

  private SwitchInstance instance(Fabric of, String switchName, @Nullable HandDisk itsDisk) {
    Directory directory = new Directory(of);
    return new SwitchInstance(
        new MemberFactory(of, 0, new SeededRandom(1), KeyValueMachine::new)
            .setup(TestFabrics.switchNamed(of, switchName), itsDisk, null, false),
        Registers.inMemory(Registers.Places.count(directory)),
        this,
        new PaxosPort(of, false, null, (_, _) -> {}));
  }

  private SwitchInstance booted() {
    SwitchInstance instance = instance(fabric, "S2", disk);
    instance.recover(_ -> 1);
    instance.boot();
    return instance;
  }

  @Test
  void aDurableMemberRestartsFromItsLog() {
    SwitchInstance instance = booted();
    disk.done();
    instance.stop();

    instance.recover(found -> found.incarnation() + 1);

    assertThat(Objects.requireNonNull(instance.replica()).incarnation()).isEqualTo(2);
  }

  @Test
  void whatWaitedForTheDiskNeverLeavesAStoppedMember() {
    SwitchInstance instance = booted();
    instance.stop();
    disk.done();
    assertThat(emitted).isZero();

    instance.recover(_ -> 2);
    instance.boot();
    disk.done();
    assertThat(emitted).isPositive();
  }

  @Test
  void aMemberWhoseLogLacksSyncedRecordsStaysSilent() {
    SwitchInstance instance = booted();
    disk.done();
    instance.stop();
    disk.durable = disk.bytes.length;
    disk.bytes = Arrays.copyOf(disk.bytes, disk.bytes.length - 1);
    emitted = 0;

    assertThat(instance.recover(_ -> 2)).isNull();
    instance.boot();
    instance.jump(1_000);

    assertThat(instance.damage()).contains("durable up to byte");
    assertThat(emitted).isZero();
  }

  @Test
  void aFullDiskIsReportedOnceAndARestartIsRequestedWhenThereIsEnoughRoom() {
    disk.room = 0;
    SwitchInstance instance = booted();

    assertThat(instance.checkDisk()).isEqualTo(DiskChange.FULL);
    disk.room = 1_000;
    assertThat(instance.checkDisk()).isEqualTo(DiskChange.NONE);
    disk.room = 1 << 20;
    assertThat(instance.checkDisk()).isEqualTo(DiskChange.HAS_ROOM);
    assertThat(instance.checkDisk()).isEqualTo(DiskChange.HAS_ROOM);

    instance.stop();
    instance.recover(_ -> 2);
    assertThat(instance.checkDisk()).isEqualTo(DiskChange.NONE);
    disk.room = 0;
    instance.boot();
    assertThat(instance.checkDisk()).isEqualTo(DiskChange.FULL);
  }

  @Test
  void eventsNameMembersByNodeAndIgnoreOtherSwitches() {
    SwitchInstance instance = booted();
    steps.clear();

    instance.linkChanged("WAN0", false);
    instance.linkChanged("S1", false);
    instance.handOver("WAN0");
    instance.handOver("S3");

    assertThat(steps).containsExactly(new Event.Link(1, false), new Event.HandOver(3));
  }

  @Test
  void aSwitchOutsideTheGroupIsNeverStepped() {
    SwitchInstance instance = instance(fabric, "WAN0", null);

    instance.recover(_ -> 2);
    instance.boot();
    instance.tick(100 * MS);
    instance.jump(5);
    instance.linkChanged("S1", false);

    assertThat(steps).isEmpty();
    assertThat(instance.clock().missed()).isZero();
  }

  @Override
  public void beforeStep(Event event) {
    steps.add(event);
  }

  @Override
  public long nowNs() {
    return 0;
  }

  @Override
  public void emit(byte[] frame) {
    emitted++;
  }

  @Override
  public boolean handOver(Host to, byte[] frame) {
    return true;
  }

  @Override
  public void leaderChanged(int leader, Ballot ballot) {}

  @Override
  public void delivered(Effect.Deliver delivery) {}

  @Override
  public void installed(Effect.Installed installed) {}

  @Override
  public void memoryLost(List<Integer> members) {}

  @Override
  public void reconfigured(Effect.Reconfigured reconfigured) {}

  @Override
  public void operatorAnswered(Message message) {}
}
