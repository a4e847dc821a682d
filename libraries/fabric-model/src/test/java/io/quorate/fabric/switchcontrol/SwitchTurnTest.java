package io.quorate.fabric.switchcontrol;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.auth.FrameSeal;
import io.quorate.fabric.auth.GroupKey;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.plan.Programs;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.switchprogram.HandDisk;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Event;
import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class SwitchTurnTest implements SwitchTurn.Driver, SwitchInstance.Driver {

  private static final long TICK_NS = 1_000_000;

  private final HandDisk disk = new HandDisk();
  private final List<String> happened = new ArrayList<>();
  private long nowNs;

  /** A follower that has booted, in the middle of its first turn. */
  private SwitchTurn follower(String fabricName, @Nullable GroupKey key) {
    Fabric fabric = TestFabrics.shipped(fabricName);
    Directory directory = new Directory(fabric);
    PaxosPort port = new PaxosPort(fabric, true, key, (_, _) -> happened.add("frame"));
    SwitchInstance instance =
        new SwitchInstance(
            new MemberFactory(fabric, 0, new SeededRandom(1), KeyValueMachine::new)
                .setup(
                    TestFabrics.switchNamed(fabric, "S2"),
                    fabricName.endsWith("volatile") ? null : disk,
                    null,
                    false),
            Registers.inMemory(Registers.Places.count(directory)),
            this,
            port);
    SwitchTurn turn = new SwitchTurn(fabric, port, this);
    turn.put(0, instance);
    instance.recover(_ -> 1);
    instance.clock().start(0);
    instance.boot();
    happened.clear();
    return turn;
  }

  private static byte[] vote() {
    return PaxosFrame.of(2, 1, new Envelope(1, 1, 1, new Message.Learn(new Ballot(0, 1), 0)));
  }

  private void receive(SwitchTurn turn, byte[] frame) {
    turn.receive(Programs.ON_LEARN, Programs.ON_LEARN, frame, _ -> happened.add("goes on"));
  }

  @Test
  void theSyncStartsAfterTheFramesHaveLeft() {
    var _ = follower("wan-three", null).finish(false);

    assertThat(happened).containsExactly("flushed", "sync");
  }

  @Test
  void framesWaitForTheEndOfTheTurn() {
    SwitchTurn turn = follower("wan-three", null);
    var _ = turn.finish(false);
    happened.clear();

    turn.run(disk::done);
    assertThat(happened).isEmpty();

    var _ = turn.finish(false);
    assertThat(happened).containsSubsequence("frame", "flushed");
  }

  @Test
  void afterAPauseTheQuietTicksPrecedeAWaitingFrameAndTheDecisiveOneFollowsIt() {
    SwitchTurn turn = follower("wan-three-volatile", null);
    int quiet = (int) (turn.finish(false) / TICK_NS) - 1;
    assertThat(quiet).isPositive();
    happened.clear();

    nowNs = 10_000 * TICK_NS;
    receive(turn, vote());
    var _ = turn.finish(false);

    assertThat(happened.subList(0, quiet)).containsOnly("tick");
    assertThat(happened.subList(quiet, happened.size()))
        .startsWith("program", "tick")
        .containsOnlyOnce("tick");
  }

  @Test
  void withAKeyOnlyASealedMessageReachesItsProgram() {
    GroupKey key = GroupKey.of(new byte[16]);
    SwitchTurn turn = follower("wan-three-volatile", key);
    byte[] vote = vote();

    receive(turn, vote);
    assertThat(happened).isEmpty();

    new FrameSeal(key, FrameSeal.Clients.AT_INGRESS).seal(vote);
    receive(turn, vote);
    assertThat(happened).containsExactly("program");
  }

  @Override
  public long readClock() {
    return nowNs;
  }

  @Override
  public long nowNs() {
    return nowNs;
  }

  @Override
  public void diskChanged(int serviceIndex, SwitchInstance.DiskChange change) {
    happened.add(change.name());
  }

  @Override
  public void flushed() {
    happened.add("flushed");
  }

  @Override
  public void beforeStep(Event event) {
    happened.add(event instanceof Event.Ticked ? "tick" : "step");
  }

  @Override
  public void beforeProgram(int program, Frame frame) {
    happened.add("program");
  }

  @Override
  public void beforeSync() {
    happened.add("sync");
  }

  @Override
  public void emit(byte[] frame) {}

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
