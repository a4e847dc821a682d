package io.quorate.fabric.export;

import io.quorate.fabric.packet.Bits128;
import java.util.Map;
import java.util.function.Consumer;

/** Decodes NetFlow version 5, whose records have one fixed layout. */
final class Netflow5Decoder {
  private static final int RECORD_BYTES = 48;

  /** The two bits above the interval give the mode of sampling. */
  private static final int INTERVAL_MASK = 0x3fff;

  private record Engine(Endpoint sender, int id) {}

  private final Consumer<Sample> samples;
  private final Statistics statistics;
  private final ObservationPeriod observation;
  private final Map<Engine, LossDetector> sequences = new BoundedMap<>(DatagramDecoder.AGENTS_MAX);

  Netflow5Decoder(Consumer<Sample> samples, Statistics statistics, ObservationPeriod observation) {
    this.samples = samples;
    this.statistics = statistics;
    this.observation = observation;
  }

  void decode(Endpoint sender, Cursor in) {
    in.skip(2); // Version.
    int count = in.u16();
    in.skip(12); // Uptime and time.
    int sequence = in.i32();
    Engine engine = new Engine(sender, in.u16());
    int sampling = in.u16();
    Cursor records = in.slice(count * RECORD_BYTES);
    Cursor.require(count > 0);
    // What follows may be a record that the header does not count.
    int spare = in.remaining() - in.trailingZeros();
    statistics.add(
        spare < RECORD_BYTES ? Statistic.UNKNOWN_RECORDS : Statistic.UNREADABLE_ENDS,
        spare == 0 ? 0 : 1);

    LossDetector losses = sequences.computeIfAbsent(engine, _ -> new LossDetector());
    statistics.add(Statistic.LOST_RECORDS, losses.received(sequence, count, false));
    statistics.add(Statistic.RECORDS, count);
    statistics.add(Statistic.FLOW_SAMPLES, count);
    statistics.add(Statistic.ASSUMED_UNSAMPLED, sampling == 0 ? count : 0);
    statistics.add(Statistic.RECORDS_WITHOUT_RATE, lacksRate(sampling) ? count : 0);
    String sampler = Sample.pointName(engine.id, 0);
    while (records.remaining() > 0) {
      record(sender.address(), sampler, sampling, records.slice(RECORD_BYTES));
    }
  }

  private static boolean lacksRate(int sampling) {
    return sampling != 0 && (sampling & INTERVAL_MASK) == 0;
  }

  private void record(String agent, String sampler, int sampling, Cursor in) {
    Bits128 from = in.address(false);
    Bits128 to = in.address(false);
    in.skip(8); // Next hop and interfaces.
    long packets = in.u32();
    long bytes = in.u32();
    int startMs = in.i32();
    observation.flowLasted(in.i32() - startMs);
    int fromPort = in.u16();
    int toPort = in.u16();
    in.skip(2); // Padding and TCP flags.
    FlowId flow = FlowId.ofIp(false, from, to, in.u8(), fromPort, toPort);
    if (packets > 0 || bytes > 0) {
      Sample.Key key = new Sample.Key(agent, sampler, flow, "", Sample.Layer.IP);
      int oneIn = Math.max(1, sampling & INTERVAL_MASK);
      Rate rate = lacksRate(sampling) ? Rate.UNKNOWN : null;
      samples.accept(new Sample(key, packets, bytes, oneIn, Sample.Counts.BOTH, rate));
    }
  }
}
