package io.quorate.ovs.sampling;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.export.CollectorChannel;
import io.quorate.fabric.export.DatagramSink;
import io.quorate.fabric.export.IpfixEncoder;
import io.quorate.fabric.sampling.Agent;
import io.quorate.fabric.sampling.SamplerTables;
import io.quorate.openflow.OpenFlowException;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.SwitchFeatures;
import io.quorate.openflow.SwitchListener;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;

/**
 * Samples the frames that one Open vSwitch bridge copies to us, and exports them by sFlow. The
 * copies are packet-ins on a connection with its own controller id, so they share no queue with the
 * frames of Paxos or with the connection that installs flows.
 */
final class CopiedFrames implements SwitchListener, AutoCloseable {
  private static final int WAITING_MAX = 4_096;

  private final OpenFlowSwitch connection;
  private final Agent agent;
  private final Consumer<String> logger;
  private final BlockingQueue<PacketIn> waiting = new ArrayBlockingQueue<>(WAITING_MAX);
  private volatile boolean started;

  /** Takes over the connection. */
  CopiedFrames(
      OpenFlowSwitch connection,
      SamplerTables samplers,
      int headerBytes,
      DatagramSink sink,
      Consumer<String> logger) {
    this.connection = connection;
    this.logger = logger;
    long originNs = System.nanoTime();
    DatagramSink withWallTime =
        (_, sender, datagram) ->
            sink.accept(System.currentTimeMillis() * 1_000_000, sender, datagram);
    this.agent =
        new Agent(
            samplers.selections(),
            headerBytes,
            new CollectorChannel(samplers.agentIpv4(), new IpfixEncoder(), withWallTime),
            new SeededRandom(originNs),
            () -> System.nanoTime() - originNs);
    connection.listen(this);
  }

  /** Waits until the bridge sends its copies here. A failure is only logged. */
  void subscribe() {
    try {
      connection.awaitConnected();
      connection.setControllerId(SamplerTables.CONTROLLER_ID);
    } catch (OpenFlowException e) {
      logger.accept("cannot receive copies for sampling: " + e.getMessage());
    }
  }

  /** Earlier copies are ignored. */
  void start() {
    started = true;
  }

  @Override
  public void connected(SwitchFeatures features) {
    subscribe();
  }

  @Override
  public void packetIn(PacketIn packet) {
    if (started) {
      var _ = waiting.offer(packet); // The summary compares the copies with the flow counters.
    }
  }

  /** Draws among the waiting copies and sends the samples, on the caller's thread. */
  void export() {
    List<PacketIn> copies = new ArrayList<>();
    waiting.drainTo(copies);
    for (PacketIn copy : copies) {
      agent.copied(SamplerTables.samplerId(copy.table()), copy.inPort(), copy.frame().toArray());
    }
    agent.flush();
  }

  /** The copies that {@link #export} has given to this sampler. */
  long received(int samplerId) {
    return agent.pool(samplerId);
  }

  @Override
  public void close() {
    connection.close();
  }
}
