package io.quorate.ovs.switchprocess;

import io.quorate.fabric.Switch;
import io.quorate.fabric.switchcontrol.SwitchTurn;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.SwitchPort;
import io.quorate.ovs.port.PortLoop;
import io.quorate.ovs.topology.PortNumbers;
import io.quorate.ovs.xdp.KernelProgram;

/** Gives a switch's process a turn when the program of its fast path calls. */
record LiveFastPath(KernelProgram program, int serviceIndex) implements PortLoop.Source {

  /** Tells the program the hosts' ports. Without a connection, the process feeds the hosts. */
  void connect(Switch of, PortNumbers numbers, OpenFlowSwitch connection) {
    if (connection.isConnected()) {
      for (SwitchPort port : connection.ports()) {
        of.ports().stream()
            .filter(each -> numbers.swapped(each.number()) == port.number())
            .forEach(each -> program.connect(each.peer(), port.name()));
      }
    }
  }

  /** Call it before the service's instance boots. */
  void runAhead(SwitchTurn turn, SwitchTurn.Reader reader) {
    turn.runBehind(serviceIndex, program, reader);
  }

  @Override
  public boolean isReady() {
    return program.calls();
  }

  @Override
  public int descriptor() {
    return program.bellDescriptor();
  }

  @Override
  public void setAsleep(boolean isAsleep) {
    program.setAsleep(isAsleep);
  }
}
