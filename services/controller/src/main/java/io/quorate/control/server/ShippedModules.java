package io.quorate.control.server;

import io.quorate.control.ControlModule;
import io.quorate.control.apps.LogicalNetworks;
import io.quorate.control.neutron.NeutronModule;
import java.util.List;

/** The modules that every controller has. */
public final class ShippedModules {

  private ShippedModules() {}

  public static List<ControlModule> all() {
    return List.of(new NeutronModule(), new LogicalNetworks());
  }
}
