package io.quorate.operations.agent;

import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.machine.AgentRequest;
import io.quorate.operations.machine.MachineRequest;
import io.quorate.operations.server.FirstEnvironment;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.trunk.socket.ControlSocket;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Gives the servers of all machines the same environment variables and working directory. If a
 * server has already run, its environment is chosen. Otherwise the environment comes from the first
 * machine in the fabric file that answers.
 */
record SharedEnvironment(AgentOptions options, Peers peers) {
  private FirstEnvironment own() {
    return new FirstEnvironment(options.files().runDirectory());
  }

  /**
   * Returns the environment variables and working directory that this machine proposes for the
   * servers of all machines.
   */
  FirstEnvironment.Offer offer() throws IOException {
    String server = options.launch().server();
    if (server == null || options.keys() == null) {
      throw new OperationFailure("it shares no environment without --server and --keys");
    }
    return ownOffer(server);
  }

  /**
   * Asks all machines which environment variables and working directory the servers should get, and
   * stores the choice. Call before this machine's switches and servers are set up.
   */
  void adopt() throws IOException {
    String server = options.launch().server();
    if (server == null || !options.launch().hosts().isDeterministic() || own().isFinal()) {
      return;
    }
    List<FirstEnvironment.Offer> offers = new ArrayList<>();
    options.part().machines().names().forEach(each -> ask(each).ifPresent(offers::add));
    offers.add(ownOffer(server));
    own()
        .adopt(
            offers.stream()
                .filter(FirstEnvironment.Offer::isFinal)
                .findFirst()
                .orElse(offers.getFirst()));
    own().requireOwnPasswords(server, System.getenv());
  }

  private FirstEnvironment.Offer ownOffer(String server) throws IOException {
    return own().offer(server, options.launch().hosts().criu() != null);
  }

  private Optional<FirstEnvironment.Offer> ask(String machine) {
    try {
      AgentRequest.Relay.Answer relayed =
          peers.call(machine, ControlSocket.text(new MachineRequest.Environment()));
      return Optional.of(relayed.answer())
          .filter(_ -> options.keys() != null && relayed.silence().isEmpty())
          .map(text -> JsonRecords.of(FirstEnvironment.Offer.class, JsonText.object(text)));
    } catch (TopologyException | IllegalArgumentException refused) {
      return Optional.empty();
    }
  }
}
