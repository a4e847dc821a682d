package io.quorate.fabric.controller;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Switch;
import io.quorate.fabric.flow.Datapath;
import io.quorate.fabric.flow.PacketIn;
import io.quorate.fabric.flow.Pipeline;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.plan.FlowBook.Entries;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Turns a resubmit into packet-outs, for a program that takes no {@link Command}. It runs the frame
 * through a copy of the switch's tables. The copy has learned no addresses, so it floods; of the
 * hosts, only the addressee gets a frame that is for a host of the fabric.
 */
final class StandIn implements Datapath {

  private final Fabric fabric;
  private final Switch of;
  private final List<PacketOut> packetOuts = new ArrayList<>();

  private StandIn(Fabric fabric, String switchName) {
    this.fabric = fabric;
    this.of =
        fabric.switches().stream()
            .filter(each -> each.name().equals(switchName))
            .findFirst()
            .orElseThrow();
  }

  static List<PacketOut> run(Fabric fabric, Entries entries, Command.Resubmit resubmit) {
    StandIn standIn = new StandIn(fabric, resubmit.switchName());
    Pipeline tables = new Pipeline(standIn);
    new Update(resubmit.switchName(), entries, Entries.NONE, List.of()).applyTo(tables, 0);
    tables.process(resubmit.frame(), resubmit.inPort(), resubmit.tunnel(), resubmit.table(), 0);
    return standIn.packetOuts;
  }

  @Override
  public void output(int number, byte[] frame) {
    Optional<String> addressee =
        fabric.hosts().stream()
            .filter(host -> host.mac() == Ethernet.destination(frame))
            .map(Host::name)
            .findFirst();
    for (Switch.Port port : of.ports()) {
      if (port.number() == number
          && (addressee.orElse(port.peer()).equals(port.peer())
              || fabric.switches().stream().anyMatch(each -> each.name().equals(port.peer())))) {
        packetOuts.add(new PacketOut(of.name(), number, frame.clone()));
      }
    }
  }

  @Override
  public void toController(byte[] frame, PacketIn about) {}

  @Override
  public Verdict run(int program, Frame frame, int inPort) {
    return Verdict.STOP;
  }

  @Override
  public boolean isLive(int port) {
    return true;
  }

  @Override
  public int[] ports() {
    return of.ports().stream().mapToInt(Switch.Port::number).toArray();
  }
}
