package io.quorate.sim.network;

import io.quorate.fabric.switchapp.Packet;
import io.quorate.fabric.switchapp.Reaction;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;

/** An app that passes no IP packet until the controller has seen one. */
public final class Gate implements SwitchApp<Gate.Config> {

  public record Config(boolean broken) {}

  @Override
  public void entries(Table own, SwitchView now, Config config) {
    if (now.store().isEmpty()) {
      own.add(100, "ip", "controller");
    }
  }

  @Override
  public Reaction packetIn(Packet packet, SwitchView now, Config config) {
    if (config.broken()) {
      throw new IllegalStateException("stuck");
    }
    return new Reaction().put("open", "yes");
  }
}
