package io.quorate.fabric.switchapp;

import java.util.function.Consumer;

/** What a {@link Piece} has added to its table: one thing, or further pieces. */
interface Part {

  /** Takes it out of the table. */
  void release();

  /** Visits its things in the order in which a computation from nothing adds them. */
  void visit(Consumer<Contents.Slot> visitor);
}
