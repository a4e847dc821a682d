package io.quorate.hosts.supervision;

import java.util.Locale;
import java.util.Objects;

/**
 * What a switch knows of one of its service hosts.
 *
 * @param packets the requests that the host's present server has got, or has in its loaded state
 * @param behind the requests in the switch's log that the server has yet to receive or handle
 * @param reason why the host's replies are ignored, in one line; empty if they are used
 * @param revision the version of deterministic mode that the switch's log uses; 0 if the log has
 *     none
 * @param halted true if the server waits before a fatal request, and has had all earlier ones
 * @param checked true if the server has shown the majority's reply to every request that it has
 *     read
 */
public record HostStatus(
    String name,
    State state,
    long packets,
    long behind,
    String reason,
    int revision,
    boolean halted,
    Boolean checked) {

  public HostStatus {
    checked = Objects.requireNonNullElse(checked, false); // Release 0.8.0 does not say.
  }

  public HostStatus(String name, State state, long packets, long behind, String reason) {
    this(name, state, packets, behind, reason, 0, false, true);
  }

  public enum State {
    /** Its replies count. */
    IN_STEP,
    /** It, or its switch, is getting what it lacks. */
    CATCHING_UP,
    /** Its server does not read its requests, or they do not reach it. */
    SILENT,
    /** No server listens. */
    DOWN,
    /** Its state is wrong, and it waits for a restart. */
    OUT_OF_STEP,
    /** It does not count, and its server is left as it is until the operator decides. */
    KEPT_OUT,
    /** The log no longer reaches back to what it needs, and no saved state does. */
    GIVEN_UP,
    /** Its switch is not a learner. */
    NOT_SERVED;

    public String words() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /** True if it is in step and has handled the whole log. */
  public boolean hasAll() {
    return state == State.IN_STEP && behind == 0;
  }
}
