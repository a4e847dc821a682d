package io.quorate.fabric.switchcontrol;

import io.quorate.fabric.Host;
import io.quorate.fabric.fastpath.FastPath;
import io.quorate.fabric.switchprogram.ProgramHost;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Routes the effects of one instance's programs. The driver sees them all, the fast path those that
 * concern it, and the outlet gets the frames that the fast path has not sent already.
 */
final class InstanceEffects implements ProgramHost {

  /** Null while no program runs ahead of the replica. */
  @Nullable FastPath fastPath;

  private final ProgramHost driver;
  private final SwitchInstance.Outlet outlet;

  InstanceEffects(ProgramHost driver, SwitchInstance.Outlet outlet) {
    this.driver = driver;
    this.outlet = outlet;
  }

  @Override
  public void emit(byte[] frame) {
    driver.emit(frame);
    if (fastPath == null || !fastPath.hasSent(frame)) {
      outlet.emit(frame);
    }
  }

  @Override
  public void relay(byte[] frame) {
    driver.relay(frame);
    outlet.relay(frame);
  }

  @Override
  public void delivered(Effect.Deliver delivery) {
    if (fastPath != null) {
      fastPath.delivered(delivery);
    }
    driver.delivered(delivery);
  }

  @Override
  public void installed(Effect.Installed installed) {
    if (fastPath != null) {
      fastPath.installed();
    }
    driver.installed(installed);
  }

  @Override
  public void submitted(Value value) {
    if (fastPath != null) {
      fastPath.submitted(value);
    }
    driver.submitted(value);
  }

  // ---------------------------------------------------------------- for the driver alone

  @Override
  public long nowNs() {
    return driver.nowNs();
  }

  @Override
  public boolean handOver(Host to, byte[] frame) {
    return driver.handOver(to, frame);
  }

  @Override
  public void noted(HostEvent event) {
    driver.noted(event);
  }

  @Override
  public void finished(Host at, long step) {
    driver.finished(at, step);
  }

  @Override
  public void leaderChanged(int leader, Ballot ballot) {
    driver.leaderChanged(leader, ballot);
  }

  @Override
  public void memoryLost(List<Integer> members) {
    driver.memoryLost(members);
  }

  @Override
  public void reconfigured(Effect.Reconfigured reconfigured) {
    driver.reconfigured(reconfigured);
  }

  @Override
  public void operatorAnswered(Message message) {
    driver.operatorAnswered(message);
  }

  @Override
  public void sent(int to, Message message) {
    driver.sent(to, message);
  }

  @Override
  public void received(int from, Message message) {
    driver.received(from, message);
  }

  @Override
  public void snapshotTaken(long nextSlot) {
    driver.snapshotTaken(nextSlot);
  }

  @Override
  public void readAsked(long read) {
    driver.readAsked(read);
  }

  @Override
  public void readAnswered(long read, long nextSlot) {
    driver.readAnswered(read, nextSlot);
  }

  @Override
  public void sendsInParts(Message.Custom first, byte[] message) {
    driver.sendsInParts(first, message);
  }
}
