package io.quorate.control.apps;

import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.Ports;
import io.quorate.fabric.flow.Subfield;
import io.quorate.fabric.switchapp.Actions;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.Mac;
import java.util.List;

/** Actions that change or send a frame, as ovs-actions(7) describes them. */
final class Writes {
  static final Actions DROP = Actions.NONE;
  static final Actions TO_CONTROLLER = output(Ports.CONTROLLER);

  /** OpenFlow sends no frame out of the port that it came in by, but a router must. */
  static final Actions FORGET_IN_PORT = write(Field.IN_PORT, 0);

  private Writes() {}

  static Subfield whole(Field field) {
    return new Subfield(field, 0, field.bits());
  }

  static Actions write(Field field, long value) {
    return Actions.of(new Action.SetField(field, value & field.ones(), field.ones()));
  }

  static Actions write(Field field, Mac mac) {
    return write(field, mac.bits());
  }

  static Actions write(Field field, Ip ip) {
    return write(field, ip.bits());
  }

  static Actions move(Subfield from, Subfield to) {
    return Actions.of(new Action.Move(from, to));
  }

  static Actions swap(Field field, Field other) {
    return new Actions(
        List.of(
            new Action.Push(whole(field)),
            new Action.Push(whole(other)),
            new Action.Pop(whole(field)),
            new Action.Pop(whole(other))));
  }

  static Actions output(int port) {
    return Actions.of(new Action.Output(port));
  }

  /** Acts on a copy, and goes on with the frame as it was. */
  static Actions onCopy(Actions... actions) {
    return Actions.of(new Action.Clone(Actions.all(actions).list()));
  }
}
