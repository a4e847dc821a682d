package io.quorate.fabric.apps;

import io.quorate.fabric.switchapp.Port;
import io.quorate.fabric.switchapp.Table;
import java.util.function.Predicate;

/**
 * One kind of packets that an app sends to the controller. Each kind has a rate of its own, of
 * which a port may use half, so neither another kind nor one host can starve it.
 *
 * @param kind 0 to 2
 */
record PacketIns(int kind, Mark mark) {

  /** Where a packet notes which of its two meters comes next. */
  enum Mark {
    /** The values from 1 to 6 of the app's register {@code stage}. */
    STAGE,
    /** For kind 0 of the DHCP app, which needs no register otherwise. */
    SHARED;

    String is(Table own, int step) {
      return this == STAGE ? own.register("stage").is(step) : SharedBits.DHCP_METER.is(own, step);
    }

    String set(Table own, int step) {
      return this == STAGE ? own.register("stage").set(step) : SharedBits.DHCP_METER.set(own, step);
    }
  }

  /** The first meter that is left for the app's other entries. */
  static final int FREE_METER = 96;

  static final int PER_SECOND = 1000;
  static final String TO_CONTROLLER = "CONTROLLER:65535";

  /** One for the switch; the ports share the others in turn. */
  private static final int METERS = 32;

  /** The action. */
  String send(Table own) {
    return mark.set(own, atPort()) + "," + own.resubmit();
  }

  /** Adds the entries that {@link #send} needs; packets from other ports are ignored. */
  void addEntries(Table own, Predicate<Port> from) {
    int atSwitch = atPort() + 1;
    own.forEachPort(port -> {
      if (from.test(port)) {
        own.add(
            610,
            mark.is(own, atPort()) + ",in_port=" + port.number(),
            own.limit(kind * METERS + 1 + port.number() % (METERS - 1), PER_SECOND / 2),
            mark.set(own, atSwitch),
            own.resubmit());
      }
    });
    own.add(600, mark.is(own, atPort()), mark.set(own, atSwitch));
    own.add(600, mark.is(own, atSwitch), own.limit(kind * METERS, PER_SECOND), TO_CONTROLLER);
  }

  private int atPort() {
    return 1 + 2 * kind;
  }
}
