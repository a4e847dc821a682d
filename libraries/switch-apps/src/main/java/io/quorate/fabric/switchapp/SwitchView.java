package io.quorate.fabric.switchapp;

import java.util.List;

/** The current state of the fabric, seen from one switch. */
public final class SwitchView extends FabricView {

  private final Scene scene;
  private final String name;

  SwitchView(Snapshot snapshot, Scene scene, String app, String name) {
    super(snapshot, scene, app);
    this.scene = scene;
    this.name = name;
  }

  public String name() {
    return name;
  }

  /** The ports of this switch, ascending by number. */
  public List<Port> ports() {
    return scene.ports(name);
  }
}
