package io.quorate.control.core;

import io.quorate.control.inventory.TunnelWatch;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Keeps the BFD sessions of a switch as its {@link TunnelWatch} wants them, during one role. */
final class BfdSessions {
  private static final Duration RETRY = Duration.ofSeconds(1);

  private final SwitchSession.Parts parts;
  private final String name;
  private final SwitchConnection connection;

  /** The record that was last looked at, which saves parsing it for each update of the flows. */
  private @Nullable String seenJson;

  private List<String> wanted = List.of();

  /** What the switch has carried out; null while that is in doubt. */
  private @Nullable List<String> installed;

  private boolean isCalling;

  BfdSessions(SwitchSession.Parts parts, String name, SwitchConnection connection) {
    this.parts = parts;
    this.name = name;
    this.connection = connection;
  }

  /** Returns true if the switch has the sessions; otherwise a refresh follows when it has. */
  boolean bringInStep() {
    String json = parts.stored().get(TunnelWatch.key(name));
    if (!Objects.equals(json, seenJson)) {
      seenJson = json;
      wanted = TunnelWatch.of(parts.stored(), name).addresses();
    }
    if (!isCalling && !wanted.equals(installed)) {
      call(wanted);
    }
    return !isCalling;
  }

  private void call(List<String> addresses) {
    isCalling = true;
    installed = addresses;
    parts
        .loop()
        .await(
            connection.watch(addresses),
            _ -> endCall(),
            reason -> {
              parts.loop().report("switch " + name + " cannot watch its tunnels: " + reason);
              installed = null;
              parts.loop().after(RETRY, this::endCall);
            });
  }

  private void endCall() {
    isCalling = false;
    parts.refresh().run();
  }

  /** Somebody else may have added or deleted a session's interface. */
  void interfaceChanged(String interfaceName, boolean exists) {
    if (TunnelWatch.isPortName(interfaceName)
        && exists != wanted.stream().map(TunnelWatch::portName).anyMatch(interfaceName::equals)) {
      installed = null;
    }
  }
}
