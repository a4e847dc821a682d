package io.quorate.bench;

import io.quorate.paxos.Limits;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.message.Envelope;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * Slots committed a second by three replicas on one thread: delivered and executed on all three,
 * the client answered.
 *
 * <p>Every {@value Group#TICK_SLOTS} slots the clocks move on by a tick, so that heartbeats raise
 * the watermark and the ring of slots is used again and again.
 */
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
public class CoreBenchmark {

  abstract static class Group<P> {
    static final int TICK_SLOTS = 256;

    private final PaxosCluster<P> cluster;
    private long sequence;
    private int slotsToTick = TICK_SLOTS;

    Group(MessageTransport<P> transport) {
      this(transport, Limits.DEFAULT, false);
    }

    Group(MessageTransport<P> transport, Limits limits, boolean hasRemoteClients) {
      this.cluster = new PaxosCluster<>(transport, limits, hasRemoteClients);
    }

    /** Orders this many concurrent values. */
    long order(int values) {
      return order(values, 1);
    }

    /** Orders the same number of concurrent values from each session. */
    long order(int sessions, int valuesEach) {
      int values = sessions * valuesEach;
      long before = cluster.committed();
      for (int session = 0; session < sessions; session++) {
        for (int i = 0; i < valuesEach; i++) {
          cluster.request(Load.value(session, sequence + i));
        }
      }
      sequence += valuesEach;
      cluster.settle();
      slotsToTick -= values;
      if (slotsToTick <= 0) {
        slotsToTick = TICK_SLOTS;
        cluster.tick();
      }
      long committed = cluster.committed();
      if (committed != before + values) {
        throw new IllegalStateException(committed - before + " of " + values + " committed");
      }
      return committed;
    }
  }

  @State(Scope.Thread)
  public static class DirectGroup extends Group<Envelope> {
    public DirectGroup() {
      super(new MessageTransport.Direct());
    }
  }

  @State(Scope.Thread)
  public static class EncodedGroup extends Group<byte[]> {
    public EncodedGroup() {
      super(new MessageTransport.Encoded());
    }
  }

  /** The limits of {@link ReplicaConfig#of}, which have batches. */
  @State(Scope.Thread)
  public static class PresetGroup extends Group<Envelope> {
    public PresetGroup() {
      super(new MessageTransport.Direct(), ReplicaConfig.of(1, 3).limits(), false);
    }
  }

  /** As many values in a slot as wait, up to 64 of 64 bytes; four slots in flight. */
  private static final Limits BATCHING =
      Limits.DEFAULT.withMessageBytesMax(9000).withPipeline(4, Load.BATCH);

  @State(Scope.Thread)
  public static class DirectBatchGroup extends Group<Envelope> {
    public DirectBatchGroup() {
      super(new MessageTransport.Direct(), BATCHING, false);
    }
  }

  @State(Scope.Thread)
  public static class EncodedBatchGroup extends Group<byte[]> {
    public EncodedBatchGroup() {
      super(new MessageTransport.Encoded(), BATCHING, false);
    }
  }

  @State(Scope.Thread)
  public static class RemoteClientGroup extends Group<byte[]> {
    public RemoteClientGroup() {
      super(new MessageTransport.Encoded(), BATCHING, true);
    }
  }

  /** An operation is one value of a batch. */
  @Benchmark
  @OperationsPerInvocation(Load.MANY)
  public long directBatches(DirectBatchGroup group) {
    return group.order(Load.MANY);
  }

  /**
   * As {@link #directBatches}, from four sessions: the fewest that one caller needs for so many
   * requests.
   */
  @Benchmark
  @OperationsPerInvocation(Load.MANY)
  public long directBatchesFewSessions(DirectBatchGroup group) {
    return group.order(Load.MANY / Load.OUTSTANDING, Load.OUTSTANDING);
  }

  /** An operation is one value of a batch. */
  @Benchmark
  @OperationsPerInvocation(Load.MANY)
  public long encodedBatches(EncodedBatchGroup group) {
    return group.order(Load.MANY);
  }

  /** As {@link #encodedBatches}, with a frame for each request and each reply too. */
  @Benchmark
  @OperationsPerInvocation(Load.MANY)
  public long encodedBatchesAndClients(RemoteClientGroup group) {
    return group.order(Load.MANY);
  }

  @Benchmark
  @OperationsPerInvocation(Load.OUTSTANDING)
  public long direct(DirectGroup group) {
    return group.order(Load.OUTSTANDING);
  }

  @Benchmark
  public long directOneAtATime(DirectGroup group) {
    return group.order(1);
  }

  @Benchmark
  @OperationsPerInvocation(Load.OUTSTANDING)
  public long encoded(EncodedGroup group) {
    return group.order(Load.OUTSTANDING);
  }

  @Benchmark
  @OperationsPerInvocation(Load.OUTSTANDING)
  public long preset(PresetGroup group) {
    return group.order(Load.OUTSTANDING);
  }

  @Benchmark
  public long presetOneAtATime(PresetGroup group) {
    return group.order(1);
  }
}
