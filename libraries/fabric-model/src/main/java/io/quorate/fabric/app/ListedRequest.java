package io.quorate.fabric.app;

/**
 * One request of a workload that lists its requests. A client sends its requests in the order of
 * the list, each at its time or, if that is later, when the previous one has ended.
 *
 * @param client a client process, such as {@code c1.0}; in a run of nodes, its number
 * @param atNs virtual time from the start of the run
 * @param text what the service receives; in a run of nodes, after {@code propose} or {@code read}
 * @param node in a run of nodes, the member that is called if it is up; empty for any
 * @param deadlineNs in a run of nodes, the call's deadline; 0 for a random one
 */
public record ListedRequest(String client, long atNs, String text, String node, long deadlineNs) {

  public ListedRequest {
    if (atNs < 0 || deadlineNs < 0) {
      throw new IllegalArgumentException("negative time: " + atNs + ", " + deadlineNs);
    }
  }

  /** Creates a request without a node and a deadline. */
  public ListedRequest(String client, long atNs, String text) {
    this(client, atNs, text, "", 0);
  }

  /** Returns a copy for another client and time. */
  public ListedRequest moved(String otherClient, long otherNs) {
    return new ListedRequest(otherClient, otherNs, text, node, deadlineNs);
  }
}
