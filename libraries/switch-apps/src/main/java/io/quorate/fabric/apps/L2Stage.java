package io.quorate.fabric.apps;

import io.quorate.fabric.switchapp.Register;
import io.quorate.fabric.switchapp.Table;

/** A frame passes the table of L2 several times; a register holds the stage. */
enum L2Stage {
  LEARN(0),
  DISPATCH(1),
  FORWARD(2),
  FIND_PORT(3),
  OUTPUT(4),
  SPREAD_ARP(5),
  /** Hashes a frame for parallel links. */
  AGGREGATE(6),
  /** Hashes a frame that follows a shortest path. */
  HASH(7),
  /** Turns that hash into a port. */
  NEXT_HOP(8),
  /** Turns the hash of {@link #AGGREGATE} into a link. */
  PICK_LINK(9),
  /** Floods to another switch, unless the link is closed. */
  FLOOD_LINK(10);

  private final int code;

  L2Stage(int code) {
    this.code = code;
  }

  /** The match for frames in this stage. */
  String in(Table own) {
    return register(own).is(code);
  }

  String set(Table own) {
    return register(own).set(code);
  }

  /** The actions that search the table in this stage, and come back. */
  String run(Table own) {
    return set(own) + "," + own.resubmit();
  }

  static Register register(Table own) {
    return own.register("stage");
  }

  /** The register with the port that the frame is to leave by. */
  static Register port(Table own) {
    return own.register("port");
  }
}
