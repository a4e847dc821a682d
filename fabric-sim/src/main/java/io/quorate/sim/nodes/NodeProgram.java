package io.quorate.sim.nodes;

import io.quorate.check.model.Model;
import io.quorate.node.Group;
import io.quorate.node.Stamp;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.sim.SwitchFaults;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A server that runs beside the state machine in every node's process. Clients then call the
 * server, which uses its group as it likes. An instance belongs to one run.
 */
public interface NodeProgram {

  /** The program in one process. */
  interface Server {
    /** Answers a client. If the future fails, the request may or may not take effect. */
    CompletableFuture<byte[]> serve(byte[] request, long deadlineNs);
  }

  /** Called once, before any node starts. */
  void begin(ClusterContext context);

  /** Its other machines, which take the faults that name their switches. Called after begin. */
  default Map<String, SwitchFaults> faultTargets() {
    return Collections.emptyMap();
  }

  /** Called each time that a node has started and joined the group. */
  Server start(int id, StateMachine machine, Group group, SimulatedLoop loop);

  /** Called once for each command of the log, in order. */
  void applied(byte[] command, Stamp stamp, byte[] result);

  /** Describes what must still happen after the clients have stopped. */
  Optional<String> unfinished();

  /** The model for the clients' history. */
  Model<?> model();
}
