package io.quorate.fabric.client;

/**
 * A connection that a client process had made, and lost before it was done.
 *
 * @param host the name of the client's host
 * @param process the name of the process
 * @param openedNs when it was made, by the clock of the history
 * @param timeNs when the client noticed the loss, by the same clock
 */
public record BrokenConnection(
    String host, String process, long openedNs, long timeNs, String reason) {
  /** Begins the reason if the client has closed it because of what it got. */
  public static final String UNEXPECTED = "unexpected answer: ";

  /** True if the service has sent bytes that answer no request. No fault excuses that. */
  public boolean hadWrongBytes() {
    return reason.startsWith(UNEXPECTED);
  }
}
