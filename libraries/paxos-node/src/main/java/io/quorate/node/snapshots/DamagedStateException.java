package io.quorate.node.snapshots;

import org.jspecify.annotations.Nullable;

/** A node's stored state of a group is unusable. */
public final class DamagedStateException extends IllegalStateException {

  private static final long serialVersionUID = 1;

  DamagedStateException(String problem, @Nullable Throwable cause) {
    super(
        problem
            + "; if the other members are intact, delete the group at this node and join it again",
        cause);
  }
}
