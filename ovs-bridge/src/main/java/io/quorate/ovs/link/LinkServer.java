package io.quorate.ovs.link;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Link;
import io.quorate.fabric.TopologyChange;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.ovs.link.LinkRequest.Active;
import io.quorate.ovs.link.LinkRequest.Attach;
import io.quorate.ovs.link.LinkRequest.Begin;
import io.quorate.ovs.link.LinkRequest.Detach;
import io.quorate.ovs.link.LinkRequest.End;
import io.quorate.ovs.link.LinkRequest.Figures;
import io.quorate.ovs.link.LinkRequest.Heal;
import io.quorate.ovs.link.LinkRequest.Missed;
import io.quorate.trunk.socket.ControlSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Answers the requests of {@link LinkControl}. */
final class LinkServer {
  private final Path description;
  private final LinkRelay relay;
  private final LinkFaults faults;
  private Fabric fabric;

  /** The links that wait for {@link Attach}. */
  private List<Link> added = List.of();

  LinkServer(Path description, Fabric fabric, LinkRelay relay, LinkFaults faults) {
    this.description = description;
    this.fabric = fabric;
    this.relay = relay;
    this.faults = faults;
  }

  synchronized Record answer(LinkRequest request) {
    return switch (request) {
      case Begin(String text) -> new Begin.Answer(faults.begin(fault(text)));
      case End(long number) -> {
        faults.end(number);
        yield new ControlSocket.Done();
      }
      case Missed(long number) -> new Missed.Answer(faults.hasMissed(faults.active().get(number)));
      case Heal() -> {
        faults.healAll();
        yield new ControlSocket.Done();
      }
      case Detach() -> {
        TopologyChange change = TopologyChange.between(fabric, FabricFile.read(description));
        faults.remove(change.removed().links());
        fabric = change.after();
        added = change.added().links();
        yield new Detach.Answer(faults.freeNumber());
      }
      case Attach() -> {
        faults.add(added);
        added = List.of();
        yield new ControlSocket.Done();
      }
      case Active() -> new Active.Answer(active());
      case Figures() -> new Figures.Answer(relay.ask(relay::figures).join());
    };
  }

  private Fault fault(String text) {
    List<TimedFault> faults = FaultFile.parse(new TextFile("fault", text), fabric).faults();
    if (faults.size() != 1) {
      throw new LinkException("expected one fault, found " + faults.size());
    }
    return faults.getFirst().fault();
  }

  private List<Active.Numbered> active() {
    List<Active.Numbered> list = new ArrayList<>();
    faults.active().forEach((id, it) -> list.add(new Active.Numbered(id, it.describe())));
    return list;
  }
}
