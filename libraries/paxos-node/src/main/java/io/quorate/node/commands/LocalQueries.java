package io.quorate.node.commands;

import io.quorate.node.FrozenQueryMachine;
import io.quorate.node.RefusedException.Reason;
import io.quorate.node.engine.GroupContext;
import io.quorate.node.engine.GroupHost;
import io.quorate.node.engine.ReplicaDriver;
import io.quorate.node.engine.Ticks;
import io.quorate.node.peers.NodeFrame;
import io.quorate.paxos.Event;
import io.quorate.paxos.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Answers queries from this node's own state machine. For linearizable ones it requests a read
 * index from the leader and waits until that slot is applied (Ongaro, "Consensus: Bridging Theory
 * and Practice", 2014, section 6.4). Reads that arrive during one such request share the next.
 */
public final class LocalQueries {

  private record Indexed(long slot, List<Request> requests) {}

  private final GroupContext group;
  private final ReplicaDriver driver;
  private final ReplicatedState state;
  private final List<Indexed> indexed = new ArrayList<>();
  private List<Request> local = new ArrayList<>();
  private List<Request> waiting = new ArrayList<>();
  private List<Request> asked = new ArrayList<>();

  /** Starts at random, so that an answer to an earlier start of this node does not match. */
  private long id;

  private long resendAt;

  public LocalQueries(GroupContext group, ReplicaDriver driver, ReplicatedState state) {
    this.group = group;
    this.driver = driver;
    this.state = state;
    this.id = group.random().nextLong();
  }

  public void add(Request request, boolean isLocal) {
    (isLocal ? local : waiting).add(request);
  }

  public void dropEnded() {
    List.of(local, waiting, asked).forEach(requests -> requests.removeIf(Request::isDone));
    indexed.forEach(each -> each.requests().removeIf(Request::isDone));
    indexed.removeIf(each -> each.requests().isEmpty());
  }

  public void resend() {
    resendAt = 0;
  }

  /** Asks the leader for an index, if reads need one. */
  public void flush(int leader) {
    if (asked.isEmpty() && !waiting.isEmpty()) {
      asked = waiting;
      waiting = new ArrayList<>();
      id++;
      resend();
    }
    if (!asked.isEmpty() && group.now() >= resendAt) {
      resendAt = group.now() + Ticks.HEARTBEAT;
      if (leader == group.self()) {
        onIndexRequest(leader, id);
      } else {
        group.send(leader, new NodeFrame.ReadIndexRequest(id));
      }
    }
  }

  /** At the leader: has the replica confirm that it still leads. */
  public void onIndexRequest(int node, long requestId) {
    driver.step(new Event.Asked(Value.of(node, requestId, new byte[0])));
  }

  /** At the leader: what the replica has delivered by now is enough for the read. */
  public void onConfirmed(int node, long requestId) {
    driver.afterDeliveries(
        0,
        () -> {
          if (node == group.self()) {
            onIndex(requestId, state.nextSlot());
          } else {
            group.send(node, new NodeFrame.ReadIndex(requestId, state.nextSlot()));
          }
        });
  }

  public void onIndex(long requestId, long slot) {
    if (requestId == id && !asked.isEmpty()) {
      indexed.add(new Indexed(slot, asked));
      asked = new ArrayList<>();
    }
  }

  /** Answers the reads for which the state is recent enough. */
  public void answer() {
    if (driver.isPaused()) {
      return;
    }
    if (!local.isEmpty()) {
      local.forEach(this::query);
      local = new ArrayList<>();
    }
    while (!indexed.isEmpty() && indexed.getFirst().slot() <= state.nextSlot()) {
      indexed.removeFirst().requests().forEach(this::query);
    }
  }

  /** A query changes nothing, so one that throws fails only its own request. */
  private void query(Request request) {
    if (!(request.operation() instanceof GroupOperation.Read read)) {
      request.answer();
      return;
    }
    try {
      Optional<Supplier<byte[]>> frozen =
          group.machine() instanceof FrozenQueryMachine machine
              ? machine.freezeQuery(read.question())
              : Optional.empty();
      if (frozen.isPresent()) {
        group.node().environment().queries().execute(() -> queryView(request, frozen.get()));
      } else {
        request.answer(requireAnswer(group.machine().query(read.question())));
      }
    } catch (Throwable e) {
      refuse(request, e);
    }
  }

  /** Runs on a thread for queries. */
  private void queryView(Request request, Supplier<byte[]> view) {
    try {
      if (!request.future().isDone()) {
        byte[] answer = requireAnswer(view.get()).clone();
        group.later(() -> request.answerWithOwn(answer));
      }
    } catch (Throwable e) {
      group.later(() -> refuse(request, e));
    }
  }

  private static byte[] requireAnswer(byte[] answer) {
    return Objects.requireNonNull(answer, "StateMachine.query returned null");
  }

  private static void refuse(Request request, Throwable thrown) {
    request.refuse(Reason.FAILED, "the query threw " + GroupHost.printable(thrown), thrown);
  }
}
