package io.quorate.sim;

import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.PacketIn;

/** The control of a Paxos fabric with a pipeline: each part installs only its own entries. */
record CombinedControl(ControlPlane paxos, SimulatedController apps) implements SwitchControl {

  @Override
  public void manage(SwitchNode node) {
    paxos.manage(node);
    apps.manage(node);
  }

  @Override
  public void installAll() {
    paxos.installAll();
    apps.installAll();
  }

  @Override
  public void portChanged(SwitchNode node, int port, boolean up) {
    paxos.portChanged(node, port, up);
    apps.portChanged(node, port, up);
  }

  @Override
  public void wiped(SwitchNode node) {
    paxos.wiped(node);
    apps.wiped(node);
  }

  @Override
  public void restarted(SwitchNode node) {
    paxos.restarted(node);
    apps.restarted(node);
  }

  @Override
  public void resumed(SwitchNode node) {
    paxos.resumed(node);
    apps.resumed(node);
  }

  @Override
  public void cut(SwitchNode node, boolean on) {
    paxos.cut(node, on);
    apps.cut(node, on);
  }

  @Override
  public void delay(SwitchNode node, long changeNs) {
    apps.delay(node, changeNs);
  }

  @Override
  public void crashed(SwitchNode node) {
    apps.crashed(node);
  }

  @Override
  public void packetIn(SwitchNode node, byte[] frame, PacketIn about) {
    apps.packetIn(node, frame, about);
  }

  @Override
  public void flowRemoved(SwitchNode node, Flow flow) {
    apps.flowRemoved(node, flow);
  }
}
