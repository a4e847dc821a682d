package io.quorate.sim.invariant;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.fabric.switchprogram.SessionId;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.Execution;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.Decoded;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A read that takes no slot is answered from a state that includes everything any client had seen
 * before the read began: every acknowledged write, and the result of every read.
 *
 * <p>For such reads that is all that linearizability requires. Writes take effect in the order of
 * their slots, and a read in the gap before the next slot of the member that answers it. The
 * history checker tests the same property, but by values, and cannot tell a stale answer from one
 * that an equal value or a request without an answer may explain.
 */
public final class FreshReads implements Observer {

  private final ViolationSink report;

  private final NextSlots next = new NextSlots();

  /** Writes, and the slot below which whoever was told of one was told of everything. */
  private final Map<RequestKey, Long> executed = new LinkedHashMap<>();

  /** Reads, and what clients had been told of when they were asked first. */
  private final Map<RequestKey, Long> floors = new LinkedHashMap<>();

  /** Reads, and the least that any answer to them shows. */
  private final Map<RequestKey, Long> shown = new LinkedHashMap<>();

  private long told;

  public FreshReads(ViolationSink report) {
    this.report = report;
  }

  @Override
  public void asked(byte[] frame) {
    if (PaxosFrame.read(frame) instanceof Decoded.Frame read
        && read.envelope().message() instanceof Message.Read(Value query)) {
      floors.putIfAbsent(RequestKey.of(query), told);
    }
  }

  @Override
  public void delivered(int node, Effect.Deliver delivery) {
    next.delivered(node, delivery);
    if (delivery.outcome() == Execution.Outcome.EXECUTED) {
      executed.putIfAbsent(RequestKey.of(delivery.value()), delivery.slot() + 1);
    }
  }

  @Override
  public void resumed(int node, long nextSlot) {
    next.resumed(node, nextSlot);
  }

  @Override
  public void installed(int node, Effect.Installed installed) {
    next.installed(node, installed);
  }

  /** Whoever has forgotten everything begins anew. */
  @Override
  public void started(int node, int incarnation) {
    next.started(node);
  }

  @Override
  public void sent(int node, int to, Message message) {
    if (!(message instanceof Message.Reply(Value result))) {
      return;
    }
    RequestKey request = RequestKey.of(result);
    Long floor = floors.get(request);
    if (floor == null) {
      return;
    }
    long shows = next.of(node);
    shown.merge(request, shows, Math::min);
    if (shows < floor) {
      report.violation(
          Invariant.FRESH_READS
              .broken(
                  "node "
                      + node
                      + " answers a read from the state before slot "
                      + shows
                      + ", but before the read a client had seen slot "
                      + (floor - 1)
                      + ": "
                      + result)
              .by(node)
              .belowSlot(shows)
              .inSlot(floor - 1)
              .about(result)
              .withReply(
                  PaxosFrame.of(
                      SessionId.mac(result.session()), 0, new Envelope(1, node, 0, message))));
    }
  }

  @Override
  public void answered(byte[] frame) {
    if (PaxosFrame.read(frame) instanceof Decoded.Frame read
        && read.envelope().message() instanceof Message.Reply(Value result)) {
      RequestKey request = RequestKey.of(result);
      @Nullable Long tells =
          floors.containsKey(request) ? shown.get(request) : executed.get(request);
      told = Math.max(told, tells == null ? 0 : tells);
    }
  }
}
