package io.quorate.sim.real;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.switchprogram.BrokenRule;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.stream.Segment;
import io.quorate.hosts.stream.ServerStreams;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds a server that takes its steps, but serves nobody: one in a deadlock, or in an endless loop
 * with system calls. A request may rightly have no answer, so clients cannot tell. The probe is a
 * new client outside the simulated network. A server hangs if it ignores that client for a minute
 * of its clock, although it did not ignore the same client just after its start.
 */
final class HangProbe {
  private static final long FIRST_WAIT_NS = 1_000_000;
  private static final long PATIENCE_NS = 60_000_000_000L;
  private static final int GROWTH = 4;

  /** No simulated client has this port. */
  private static final int PORT = 998;

  /** So many different datagrams are tried. */
  private static final int DATAGRAMS_MAX = 16;

  private final ServerPair pair;
  private final int client;
  private final int servicePort;
  private final List<byte[]> datagrams;

  /** {@code datagrams} are requests that a UDP server may answer. */
  HangProbe(ServerPair pair, int client, int servicePort, Stream<byte[]> datagrams) {
    this.pair = pair;
    this.client = client;
    this.servicePort = servicePort;
    this.datagrams = datagrams.limit(DATAGRAMS_MAX).toList();
  }

  /** Throws {@link BrokenRule} if the server hangs in this state. */
  void check(ServerState state) {
    ServerState start = state.path().getFirst();
    boolean isTcp = start.step.port() != 0;
    if (isTcp
        ? !servesConnection(state) && servesConnection(start)
        : !servesDatagram(state) && servesDatagram(start)) {
      throw new BrokenRule(
          Invariant.SERVER_DOES_NOT_HANG.broken(
              "the server %s, and ignores a new client for a minute"
                  .formatted(state.busySteps > 0 ? "is in a loop" : "is blocked")));
    }
  }

  /**
   * All other clients leave. The new client connects and ends its input, so the server can close.
   */
  private boolean servesConnection(ServerState from) {
    ServerState alone = send(from, Segment.PORT, Segment.cut(1).encode());
    ServerState opened = send(alone, Segment.PORT, segment(Segment.Kind.OPEN, 0, 0));
    return reacts(opened)
        || reactsInTime(
            send(
                opened,
                Segment.PORT,
                segment(Segment.Kind.DATA, Segment.END, opened.step.number())));
  }

  private static byte[] segment(Segment.Kind kind, int flags, long token) {
    return new Segment(kind, flags, 0, 1, 1, token, 0, 0, new byte[0]).encode();
  }

  private boolean servesDatagram(ServerState from) {
    ServerState state = from;
    try {
      for (int at = 0; at < datagrams.size() && !reacts(state); at++) {
        state = send(state, servicePort, datagrams.get(at));
      }
    } catch (BrokenRule _) {
      // The server still reads. No client has sent this request, so the run could not show it.
      return true;
    }
    return reactsInTime(state);
  }

  private boolean reactsInTime(ServerState from) {
    ServerState state = from;
    for (long waitNs = FIRST_WAIT_NS;
        !reacts(state) && waitNs < GROWTH * PATIENCE_NS;
        waitNs *= GROWTH) {
      Step last = state.step;
      state =
          pair.take(
              state,
              Step.without(
                  Step.Kind.TICK,
                  last.host(),
                  last.number() + 1,
                  from.step.timeNs() + waitNs,
                  last.seed()));
      if (!from.step.segments().isEmpty()
          && waitNs >= ServerStreams.SILENCE_NS / 2
          && !reacts(state)) {
        // A silent edge would lose its connection.
        state = send(state, Segment.PORT, segment(Segment.Kind.BEAT, 0, 0));
      }
    }
    return reacts(state);
  }

  private ServerState send(ServerState from, int port, byte[] payload) {
    Step last = from.step;
    return pair.take(
        from,
        new Step(
            Step.Kind.REQUEST,
            last.host(),
            last.number() + 1,
            last.timeNs(),
            last.seed(),
            client,
            PORT,
            port,
            payload));
  }

  private static boolean reacts(ServerState state) {
    return state.output().anyMatch(each -> each.port() == PORT);
  }
}
