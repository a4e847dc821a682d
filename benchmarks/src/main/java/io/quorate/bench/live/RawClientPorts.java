package io.quorate.bench.live;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.fabric.Host;
import io.quorate.ovs.port.FrameHandler;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.port.Poller;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.port.PortOptions;
import io.quorate.ovs.port.RawPort;
import io.quorate.ovs.port.RawPorts;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;
import java.lang.foreign.MemorySegment;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** One raw port on each client host. The frames that come of one look at them leave together. */
final class RawClientPorts implements AutoCloseable {

  private final LiveFabric live;
  private final ClientCodec codec;
  private final Poller poller = new Poller();
  private final Map<String, RawPort> ports = new HashMap<>();
  private final List<DatagramSocket> sinks = new ArrayList<>();
  private Consumer<Value> answered = _ -> {};

  RawClientPorts(LiveFabric live, ClientCodec codec) {
    this.live = live;
    this.codec = codec;
  }

  /** Gives a session its socket, until {@link #disconnect}. */
  void connect(Host from, long session) {
    Path namespace = live.hostNamespace(from.name());
    if (!ports.containsKey(from.name())) {
      PortOptions options = PortOptions.defaults().withEtherTypes(codec.types());
      RawPort port =
          NetworkNamespace.callIn(namespace, () -> RawPorts.open(PortKind.FFM, "eth0", options));
      ports.put(from.name(), port);
      poller.add(port, this::taken);
    }
    sinks.add(NetworkNamespace.callIn(namespace, () -> sink(ClientCodec.portOf(session))));
  }

  /**
   * Answers are read from the raw port. This socket only keeps the kernel from sending ICMP errors.
   */
  private static DatagramSocket sink(int port) {
    return UncheckedIo.get(() -> {
      DatagramSocket socket = new DatagramSocket(null);
      socket.setReuseAddress(true);
      socket.setReceiveBufferSize(1);
      socket.bind(new InetSocketAddress(port));
      return socket;
    });
  }

  /** Sends a session's command, or repeats it after a timeout. */
  void send(Host from, Value command) {
    byte[] frame = codec.request(from, command);
    Objects.requireNonNull(ports.get(from.name())).send(frame, frame.length);
  }

  /** Waits at most so long for answers, and gives the session and sequence of each. */
  void poll(long timeoutNs, Consumer<Value> answered) {
    this.answered = answered;
    poller.poll(timeoutNs);
  }

  private void taken(MemorySegment memory, long offset, int length, long timestampNs) {
    if (codec.answer(FrameHandler.copy(memory, offset, length)) instanceof Message.Reply reply) {
      answered.accept(reply.result());
    }
  }

  /** Sends what has been held back to leave together. */
  void flush() {
    poller.flush();
  }

  /** Ends a {@link #poll}; any thread may call. */
  void wakeUp() {
    poller.wakeUp();
  }

  /** Closes the sockets of all sessions. */
  void disconnect() {
    sinks.forEach(DatagramSocket::close);
    sinks.clear();
  }

  @Override
  public void close() {
    poller.close();
    ports.values().forEach(RawPort::close);
    disconnect();
  }
}
