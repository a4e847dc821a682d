package io.quorate.simulations.store;

import io.quorate.base.random.SeededRandom;
import io.quorate.check.model.Model;
import io.quorate.fabric.app.ProvidedStore;
import io.quorate.fabric.app.UdpService;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.client.RequestSource;
import io.quorate.paxos.machine.StateMachine;

/**
 * The store as a fabric's application. The whole store is one object of the model, so a
 * linearizable history is one of strict-serializable transactions.
 */
public record StoreApplication() implements ProvidedStore {

  @Override
  public StateMachine machine() {
    return new TextStore();
  }

  @Override
  public RequestSource requests(Workload workload, boolean onlyReads, SeededRandom random) {
    return new StoreClient(workload, onlyReads, random);
  }

  @Override
  public boolean isRequest(String text) {
    try {
      var _ = StoreRequest.parse(text);
      return true;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  @Override
  public boolean hasQuestions() {
    return true;
  }

  @Override
  public Model<?> model() {
    return new StoreModel();
  }

  @Override
  public UdpService service() {
    throw new IllegalStateException("the store runs in switches, not on service hosts");
  }

  /** Its requests are never datagrams. */
  @Override
  public String request(byte[] datagram) {
    return "";
  }
}
