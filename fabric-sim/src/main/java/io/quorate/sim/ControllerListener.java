package io.quorate.sim;

import java.util.function.Supplier;

/** Observes the controller of a simulated plain network. */
public interface ControllerListener {

  /** The kinds of messages on a controller channel. */
  enum Message {
    CONNECT,
    PACKET_IN,
    PORT_STATUS,
    FLOW_REMOVED,
    BUNDLE,
    PACKET_OUT
  }

  /** A message from or to a switch has arrived. */
  void arrived(String switchName, Message kind, Supplier<String> description);
}
