package io.quorate.fabric.apps;

import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.util.List;

/** Drops the frames that no bridge may forward, and sends the others to the app that wants them. */
public class ClassifierApp implements SwitchApp<SwitchApp.NoConfig> {

  @Override
  public List<String> names() {
    return List.of("classifier", "susan");
  }

  @Override
  public String owns() {
    return "which app a packet is for";
  }

  @Override
  public boolean canTerminate() {
    return false;
  }

  @Override
  public void addGotos(Table own, SwitchView now, NoConfig config) {
    own.refuseUnusedGotos();
    SwitchApp.super.addGotos(own, now, config);
  }

  @Override
  public void entries(Table own, SwitchView now, NoConfig config) {
    // IEEE 802.1Q 8.6.3 confines these destinations (STP, LACP, LLDP) to one link.
    own.add(100, "dl_dst=01:80:c2:00:00:00/ff:ff:ff:ff:ff:f0", "drop");
    own.add(100, "dl_src=01:00:00:00:00:00/01:00:00:00:00:00", "drop");
    own.forEachPort(port -> {
      if (port.edge()) {
        own.add(100, "in_port=" + port.number() + ",dl_src=" + Relays.OWN_ADDRESSES, "drop");
      }
    });
    // Without a VLAN app, the other apps know only untagged frames.
    if (now.vlans().equals(List.of(0))) {
      own.add(110, Vlans.PRIORITY_TAGGED, "pop_vlan", own.resubmit());
    }
  }
}
