package io.quorate.operations.machine;

import java.util.List;

/** A request of root to the agent on its own machine. */
public sealed interface AgentRequest {
  /** Checks the set-up again. */
  record Survey() implements AgentRequest {
    /** The problems that the connected machines have found, and the links that are down. */
    public record Answer(List<String> problems, List<String> linksDown) {}
  }

  /** Passes the text of a {@link MachineRequest} to a machine, which may be this one. */
  record Relay(String machine, String request) implements AgentRequest {
    /**
     * The times are this machine's.
     *
     * @param silence why no answer came, although the request may have arrived; else empty
     * @param answer a JSON object
     */
    public record Answer(String silence, String answer, long sentNs, long receivedNs) {}
  }
}
