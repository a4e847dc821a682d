package io.quorate.node.commands;

import io.quorate.node.RefusedException.Reason;
import io.quorate.node.engine.Formats;
import io.quorate.node.engine.GroupContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * Holds back the requests that need format 3 until the group has switched to it, and refuses them
 * if a member is known not to support it.
 */
public final class FormatGate {

  private record Held(Request request, Consumer<Request> next) {}

  private final GroupContext group;
  private final ReplicatedState state;
  private final Deque<Held> held = new ArrayDeque<>();

  public FormatGate(GroupContext group, ReplicatedState state) {
    this.group = group;
    this.state = state;
  }

  /** Passes the request on, in order, once the group uses format 3. */
  public void pass(Request request, Consumer<Request> next) {
    held.add(new Held(request, next));
    tick();
  }

  public void tick() {
    held.removeIf(each -> each.request().isDone());
    while (!held.isEmpty() && state.format() >= Formats.THIRD) {
      Held first = held.remove();
      first.next().accept(first.request());
    }
    if (!held.isEmpty()) {
      state.roster().nodes().stream().filter(this::lacksFormat).findFirst().ifPresent(this::refuse);
    }
  }

  private boolean lacksFormat(int node) {
    int format = node == group.self() ? group.node().config().format() : group.peers().format(node);
    return group.peers().isReachable(node) && format < Formats.THIRD;
  }

  private void refuse(int node) {
    int culprit = lacksFormat(group.self()) ? group.self() : node;
    String message =
        "this needs format 3, which node %s does not use; upgrade it, or raise its format"
            .formatted(culprit);
    while (!held.isEmpty()) {
      held.remove().request().fail(Reason.INVALID_CHANGE, message);
    }
  }
}
