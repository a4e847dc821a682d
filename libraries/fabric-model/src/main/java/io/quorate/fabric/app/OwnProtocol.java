package io.quorate.fabric.app;

import io.quorate.check.model.Model;
import io.quorate.fabric.server.ServiceSource;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.spi.OrderingProtocol;
import java.util.function.Supplier;

/**
 * A built-in service whose requests a user's protocol orders, in place of Paxos.
 *
 * @param spoken what the clients and servers speak
 * @param source the protocol's class, as {@code PATH:CLASS}
 */
public record OwnProtocol(
    Protocol spoken, Supplier<? extends OrderingProtocol> protocol, String source)
    implements Application {

  /**
   * Loads the protocol's class.
   *
   * @throws io.quorate.base.file.BadFile if the class is missing or unusable
   */
  public static OwnProtocol load(Protocol spoken, String source) {
    return new OwnProtocol(spoken, ServiceSource.loadProtocol(source), source);
  }

  @Override
  public UdpService service() {
    return spoken.service();
  }

  @Override
  public StateMachine machine() {
    return spoken.machine();
  }

  @Override
  public boolean hasQuestions() {
    return false;
  }

  @Override
  public String request(byte[] datagram) {
    return spoken.request(datagram);
  }

  @Override
  public Model<?> model() {
    return spoken.model();
  }
}
