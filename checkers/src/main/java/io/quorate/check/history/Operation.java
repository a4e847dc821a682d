package io.quorate.check.history;

/**
 * One operation of a history: an invocation and its completion.
 *
 * @param id its number in the history, from 0 in the order of invocation
 * @param process the calling process
 * @param call the function, its argument and its result
 * @param invokedAt position of the invocation in the order of events
 * @param returnedAt position of the completion in the order of events, or {@link History#NEVER}
 *     when the outcome is {@code INFO}: a crashed operation stays open to the end
 * @param invokedNs time of the invocation, or {@link Event#NO_TIME}
 * @param returnedNs time of the completion (of an {@code INFO} too), or {@link Event#NO_TIME}
 */
public record Operation(
    int id,
    int process,
    Call call,
    int invokedAt,
    int returnedAt,
    long invokedNs,
    long returnedNs) {

  /** Identifies the operation in an error message. */
  public String introduction() {
    return String.format(
        "operation %s of process %s, %s with value %s",
        id, process, call.f(), Edn.print(call.output() == null ? call.input() : call.output()));
  }

  /** Formats the operation as an indented row of an explanation. */
  public String row() {
    return row("process " + process);
  }

  /** As {@link #row()}, with this name for its process. */
  public String row(String client) {
    return String.format(
        "  operation %-5s %-12s events %s..%s  %s",
        id, client, invokedAt, returnedAt == History.NEVER ? "" : returnedAt, call);
  }
}
