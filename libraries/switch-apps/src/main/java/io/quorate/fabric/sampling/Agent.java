package io.quorate.fabric.sampling;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.LinkPorts;
import io.quorate.fabric.Sampling;
import io.quorate.fabric.export.CollectorChannel;
import io.quorate.fabric.export.Discard;
import io.quorate.fabric.export.Sflow;
import io.quorate.fabric.export.SflowEncoder;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.FrameObserver;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.flow.Ports;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The sFlow agent of a switch: shows frames to its samplers, and gives their samples and the
 * pollers' to the receiver.
 */
public final class Agent implements FrameObserver {

  private final List<Sampler> samplers;
  private final List<CounterPoller> pollers = new ArrayList<>();
  private final int headerBytes;
  private final CollectorChannel receiver;
  private final SeededRandom random;
  private final LongSupplier clock;

  /** Samples of the current frame, which wait for its output ports. */
  private final List<Consumer<Outcome>> pending = new ArrayList<>();

  /** The clock gives nanoseconds since the switch started. */
  public Agent(
      List<Selection> selections,
      int headerBytes,
      CollectorChannel receiver,
      SeededRandom random,
      LongSupplier clock) {
    this.samplers =
        selections.stream()
            .map(each -> new Sampler(each, random.split(each.rule().name()), 0))
            .toList();
    this.headerBytes = headerBytes;
    this.receiver = receiver;
    this.random = random;
    this.clock = clock;
  }

  public void add(CounterPoller poller) {
    pollers.add(poller);
  }

  /** Takes and sends a counter sample of every poller. */
  public void poll() {
    pollers.forEach(each -> receiver.add(each.poll(), clock.getAsLong()));
    flush();
  }

  /** Sends the datagrams that are not yet full. */
  public void flush() {
    receiver.flush(clock.getAsLong());
  }

  /** The frames that the sampler with this id has seen. */
  public long pool(int id) {
    return samplers.stream()
        .filter(each -> each.selection.id() == id)
        .mapToLong(Sampler::pool)
        .sum();
  }

  /** Offers a sampler a frame that a real switch has selected for it. Its output is not known. */
  public void copied(int id, int inPort, byte[] frame) {
    for (Sampler sampler : samplers) {
      SflowEncoder.Source source =
          sampler.selection.id() == id ? sampler.offer(clock.getAsLong()) : null;
      if (source != null) {
        Sampling.Rule rule = sampler.selection.rule();
        int table = Objects.requireNonNullElse(rule.table(), 0);
        SflowEncoder.Context context =
            new SflowEncoder.Context(rule.name(), table, ifIndex(inPort), Sflow.UNKNOWN_INTERFACE);
        receiver.add(
            SflowEncoder.flowSample(source, context, frame, headerBytes), clock.getAsLong());
      }
    }
  }

  @Override
  public void lookedUp(int table, @Nullable Flow entry, Predicate<Match> matches, byte[] frame) {
    for (Sampler sampler : samplers) {
      if (sampler.selection.coversLookup(table, entry) && matches.test(sampler.selection.match())) {
        offer(sampler, table, frame);
      }
    }
  }

  @Override
  public void sample(Action.Sample action, byte[] frame) {
    if (action.collectorSet() == Sampling.COLLECTOR_SET
        && random.nextInt(Action.Sample.CERTAIN) < action.probability()) {
      receiver.export(action, frame, clock.getAsLong());
    }
  }

  @Override
  public void finished(byte[] frame, Outcome outcome) {
    if (outcome.fate() != Fate.FORWARDED && outcome.fate() != Fate.CONSUMED) {
      for (Sampler sampler : samplers) {
        if (sampler.selection.rule().selectsDrops()
            && sampler.selection.coversTable(outcome.table())) {
          offer(sampler, outcome.table(), frame);
        }
      }
    }
    pending.forEach(each -> each.accept(outcome));
    pending.clear();
  }

  private void offer(Sampler sampler, int table, byte[] frame) {
    SflowEncoder.Source source = sampler.offer(clock.getAsLong());
    if (source != null) {
      pending.add(outcome -> export(sampler.selection.rule(), source, table, frame, outcome));
    }
  }

  private void export(
      Sampling.Rule rule, SflowEncoder.Source source, int table, byte[] frame, Outcome outcome) {
    SflowEncoder.Context context =
        new SflowEncoder.Context(
            rule.selectsDrops() ? rule.dropName(table) : rule.name(),
            table,
            ifIndex(outcome.inPort()),
            output(outcome));
    // A discard sample has no rate, so it must stand for exactly one frame.
    if (rule.selectsDrops() && rule.oneIn() == 1) {
      receiver.addDiscard(
          SflowEncoder.discardSample(source, context, frame, headerBytes), clock.getAsLong());
    } else {
      receiver.add(SflowEncoder.flowSample(source, context, frame, headerBytes), clock.getAsLong());
    }
  }

  private static int ifIndex(int port) {
    return port == LinkPorts.PAXOS_PORT || port == Ports.LOCAL ? Sflow.INTERNAL : port;
  }

  private static int output(Outcome outcome) {
    return switch (outcome.fate()) {
      case FORWARDED ->
          outcome.outputs() == 1
              ? ifIndex(outcome.firstOutPort())
              : Sflow.multiple(outcome.outputs());
      case CONSUMED -> Sflow.INTERNAL;
      case DROP_ENTRY -> Sflow.discarded(Discard.ACL);
      case TABLE_MISS -> Sflow.discarded(Discard.UNKNOWN_L2);
      case NO_OUTPUT -> Sflow.discarded(Discard.PORT_LIST_IS_EMPTY);
      case METERED -> Sflow.discarded(Discard.TRAFFIC_SHAPING);
      case TTL_EXCEEDED -> Sflow.discarded(Discard.TTL_EXCEEDED);
      case OVER_LIMIT -> Sflow.discarded(Discard.UNKNOWN);
    };
  }
}
