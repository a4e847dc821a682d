package io.quorate.sim.invariant;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.SequenceTable;
import io.quorate.fabric.observe.ValueText;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.Decoded;
import java.util.LinkedHashSet;
import java.util.Set;

/** What is delivered was submitted by a client, or is a no-op. */
public final class Validity implements Observer {

  private final ViolationSink report;

  /** The first value submitted with each session and sequence. */
  private final SequenceTable<Value> first = new SequenceTable<>();

  /** Different values submitted with the same session and sequence. */
  private final Set<Value> others = new LinkedHashSet<>();

  public Validity(ViolationSink report) {
    this.report = report;
  }

  @Override
  public void submitted(Value value) {
    Value before = first.of(value.session()).putIfAbsent(value.sequence(), value);
    if (before != null && !before.equals(value)) {
      others.add(value);
    }
  }

  private boolean wasSubmitted(Value value) {
    return value.equals(first.of(value.session()).get(value.sequence())) || others.contains(value);
  }

  /** A client that speaks our own protocol stamps its values itself. */
  @Override
  public void asked(byte[] frame) {
    if (PaxosFrame.read(frame) instanceof Decoded.Frame read
        && read.envelope().message() instanceof Message.Client client) {
      submitted(client.value());
    }
  }

  @Override
  public void delivered(int node, Effect.Deliver delivery) {
    Value value = delivery.value();
    if (!value.isNoop() && !wasSubmitted(value)) {
      Value submitted = first.of(value.session()).get(value.sequence());
      report.violation(
          Invariant.VALIDITY
              .broken(
                  "node "
                      + node
                      + " delivered in slot "
                      + delivery.slot()
                      + " a value that was never submitted: "
                      + ValueText.of(value)
                      + (submitted == null ? "" : ValueText.difference(submitted, value)))
              .by(node)
              .inSlot(delivery.slot())
              .about(value));
    }
  }
}
