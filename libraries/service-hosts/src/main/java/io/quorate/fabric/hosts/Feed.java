package io.quorate.fabric.hosts;

import org.jspecify.annotations.Nullable;

/**
 * Sends the log to one host, and turns what its server sends into votes. Its {@link HostSupervisor}
 * says when, and acts on what it finds.
 */
sealed interface Feed permits HostFeed, StepFeed {

  /** What is wrong with the host; {@code why} follows its name in a sentence. */
  record Finding(Kind kind, String why) {
    enum Kind {
      /** It may come back by itself. */
      SILENT,
      /** Its server has had other requests than the log's. */
      GAP,
      /** Its server is a new one. */
      RESTARTED
    }
  }

  /** When a look was asked for, and the feed's {@link #read} and {@link #datagrams} then. */
  record Asked(long timeNs, long read, long datagrams) {}

  /** Whether a server that is thought to be empty can be loaded and fed. */
  enum Readiness {
    READY,
    STARTING,
    NOT_EMPTY
  }

  // ---------------------------------------------------------------- a server's life

  /** Goes on after a restart of the switch; false if the log lacks what was under way. */
  boolean resume();

  /** Call for each look at a new server that is to begin with this state, until it is ready. */
  default Readiness prepare(SavedStates.State state, HostKeeper.Look look) {
    return Readiness.READY;
  }

  /** When a new server last came closer to being ready, which calls for a look. */
  default long newsNs() {
    return Long.MIN_VALUE;
  }

  /** Why a new server is not ready, for its status; empty if there is no reason. */
  default String awaited() {
    return "";
  }

  /**
   * Begins with a server that has this state.
   *
   * @return true if it is fed again: others have served requests that it is to get
   */
  boolean begin(SavedStates.State state, HostKeeper.Look look);

  /** Goes on with a server that was left alone, and may have read all that it was sent. */
  void readmit(HostKeeper.Look look);

  /** Call when the switch starts with a host that has had other servers before. */
  default void distrustReplies() {}

  /** The server has ended and no other listens, so all that came was its own. */
  default void serverEnded() {}

  /** Drops all that came from a server whose state is wrong. */
  void forget();

  /** While this is on, no reply fails the proof. */
  void waiveProof(boolean on);

  /** The server was saved; whatever its host has read for that does no harm. */
  default void ignoreTrafficSoFar(HostKeeper.Look look) {}

  // ---------------------------------------------------------------- events

  /** Sends what may be sent; returns when to call again, if no reply or look comes first. */
  long send();

  /** What was sent may have been lost in the switch. */
  void doubt();

  /** Takes an intact datagram from the service's port. Only one that {@code isFed} may vote. */
  void received(byte[] frame, int ip, int udp, boolean isFed);

  /** Takes the news of a datagram from another port. */
  default void countDatagram() {}

  void received(int node, Note.DigestsPart part);

  /** Takes a look at the server's socket, which is still the same. */
  @Nullable Finding looked(HostKeeper.Look look, Asked asked);

  /** Takes a look that has found no gap. */
  Proof.@Nullable Failure prove(HostKeeper.Look look, Asked asked);

  // ---------------------------------------------------------------- its state

  Note.Voter voter();

  /** The offset of the next entry to send. */
  long sent();

  /** The number of the last request that the server is known to have read, with all before it. */
  long read();

  /**
   * The first request that was sent and that the server has not finished; null if there is none.
   */
  @Nullable Request unfinished();

  /** How long the server has not come further in its present step. */
  default long stalledNs() {
    return 0;
  }

  /** How many datagrams have come from the host, if looks are compared with that. */
  default long datagrams() {
    return 0;
  }

  /** True if the server has read all that it was sent, and no reply is still to be checked. */
  boolean isIdle();

  /** True unless it is still being fed what others have served before it began. */
  boolean hasCounted();

  /** True if its replies vote, and it is not far behind. */
  boolean isInStep();

  /** True if the last step that was sent has reset all connections. */
  default boolean isAtCut() {
    return false;
  }

  boolean isPortFull();

  /** True if the server cannot become idle unless more is sent. */
  default boolean mustGoOn() {
    return isPortFull();
  }

  /** True if the port has long refused a request. */
  boolean isCutOff();

  /** The time after which nothing that was sent is still under way. */
  long quietNs();

  /** The time from which a look is needed; the longest if none is. */
  long lookNs();
}
