package io.quorate.fabric.client;

import java.util.List;

/** The transport for one client process's requests and replies. */
interface RequestChannel {

  interface Receiver {

    /**
     * Reports a reply, which may be a duplicate.
     *
     * @param requestId at most the id of the latest request
     */
    void answered(int requestId, String answer);

    /**
     * Reports that the session expired. The latest request may have been executed, but will not be
     * executed in future.
     */
    void expired(int requestId);

    /** Reports a reply that leaves the outcome of the latest request unknown. */
    void lost(int requestId, String reason);

    /**
     * Reports that the server dropped the latest request without executing it, so the client should
     * retry at once.
     */
    void abandoned(int requestId);

    /** Reports a message that matches no request. */
    void unmatched();
  }

  /** Sets the receiver. Call once, before the first send. */
  void open(Receiver receiver);

  /** How often a request is sent before its client gives up. */
  default int sendsMax() {
    return Integer.MAX_VALUE;
  }

  /** True if the channel reports each loss, so that its client needs no timeout and no retry. */
  default boolean isReliable() {
    return false;
  }

  /**
   * False if the client or the server may take their time, which is then not the fabric's fault.
   */
  default boolean isPrompt() {
    return true;
  }

  /** The client will send nothing more, and waits for nothing. May be called again. */
  default void close() {}

  default List<BrokenConnection> breaks() {
    return List.of();
  }

  /** Sends or retries a request. Request ids count from 1. */
  void send(int requestId, String command);
}
