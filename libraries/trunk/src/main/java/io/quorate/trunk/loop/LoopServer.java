package io.quorate.trunk.loop;

import io.quorate.trunk.Trunk;
import io.quorate.trunk.TrunkEnvelope;

/** The far end of a loop test: it returns messages of one kind, and discards the others. */
public final class LoopServer {

  static final int ENDPOINT = 0;
  static final TrunkEnvelope DISCARD = TrunkEnvelope.of(ENDPOINT, ENDPOINT);
  static final TrunkEnvelope ECHO = DISCARD.withKind(1);

  private LoopServer() {}

  /** Answers loop tests at endpoint 0. */
  public static void serve(Trunk trunk) {
    trunk.bind(
        ENDPOINT,
        message -> {
          if (message.kind() == ECHO.kind()) {
            trunk.send(message.peer(), DISCARD, message.payload());
          }
        });
  }
}
