package io.quorate.sim;

import io.quorate.fabric.fault.Change;
import java.util.List;

/** Asks a simulated group for changes of its members, until they are in force. */
public interface GroupOperator {
  void want(Change change);

  /** Requested changes that are neither in force nor refused. */
  List<String> pending();
}
