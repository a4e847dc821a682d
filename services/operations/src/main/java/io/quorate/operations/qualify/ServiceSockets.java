package io.quorate.operations.qualify;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.hosts.qualify.Copy;
import io.quorate.hosts.qualify.LabFailure;
import io.quorate.hosts.site.Payloads;
import io.quorate.hosts.step.StepReport.Datagram;
import io.quorate.hosts.stream.Segment;
import io.quorate.hosts.stream.StreamEdge;
import io.quorate.operations.OperationFailure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The service's port, as sockets of this process. A client's datagrams become a copy's requests.
 * Its connections pass through a {@link StreamEdge}, as they do on a fabric.
 */
final class ServiceSockets implements StreamEdge.Output, AutoCloseable {

  private static final int PIECE_BYTES = 1_300;
  private static final long PATIENCE_NS = 200 * RealLab.MS;
  private static final int QUEUE_BYTES = 4 << 20;

  private final RealLab lab;
  private final String address;
  private final Selector selector = UncheckedIo.get(Selector::open);
  private final StreamEdge edge;
  private final ByteBuffer buffer = ByteBuffer.allocate(1 << 16);
  private final List<Datagram> requests = new ArrayList<>();

  /** By the server's port. A further port is opened when the server first sends from it. */
  private final Map<Integer, DatagramChannel> udp = new HashMap<>();

  /** The clients' real addresses by their ports. The server sees all clients at one address. */
  private final Map<Integer, InetSocketAddress> senders = new HashMap<>();

  private int passed;
  private int refused;

  ServiceSockets(RealLab lab, int address) {
    this.lab = lab;
    this.address = Ipv4Address.format(address);
    Predicate<byte[]> mayDiffer = bytes -> Payloads.matches(lab.subject.mayDiffer(), bytes);
    this.edge =
        new StreamEdge(
            new StreamEdge.Setup(0, RealLab.CLIENT, 1, false, PIECE_BYTES, PATIENCE_NS, mayDiffer),
            this);
    int port = lab.subject.port();
    try {
      ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.INET);
      listener.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
      listener.bind(new InetSocketAddress(this.address, port), Segment.CONNECTIONS_MAX);
      var _ = udpSocket(port);
    } catch (IOException e) {
      close();
      throw new OperationFailure(
          "cannot use port %s of this machine (%s), which forbids namespaces; give --port a free port above 1023"
              .formatted(port, e.getMessage()),
          e);
    }
  }

  private DatagramChannel udpSocket(int port) throws IOException {
    DatagramChannel socket = udp.get(port);
    if (socket == null) {
      socket = DatagramChannel.open(StandardProtocolFamily.INET);
      socket.configureBlocking(false).register(selector, SelectionKey.OP_READ);
      socket.setOption(StandardSocketOptions.SO_RCVBUF, QUEUE_BYTES);
      udp.put(port, socket.bind(new InetSocketAddress(address, port)));
    }
    return socket;
  }

  /** Waits a moment for the client, and passes on what the client and the copy have sent. */
  void relay(Copy copy) {
    try {
      var _ = edge.dueNs() <= nowNs() ? selector.selectNow() : selector.select(1);
      for (SelectionKey key : selector.selectedKeys()) {
        if (key.attachment() instanceof ChannelSocket socket) {
          socket.becameReady();
        } else if (key.channel() instanceof DatagramChannel socket) {
          receive(socket);
        } else {
          accept(((ServerSocketChannel) key.channel()).accept());
        }
      }
      selector.selectedKeys().clear();
      edge.pump();
      requests.forEach(each -> copy.take(nowNs(), each));
      requests.clear();
      if (copy.nextNs() <= nowNs()) {
        copy.take(nowNs(), null);
      }
      for (Datagram each : copy.transcript().sentAfter(passed)) {
        passed++;
        answer(each);
      }
    } catch (IOException e) {
      throw new LabFailure(
          LabFailure.Kind.UNFINISHED, "cannot talk to the client: " + e.getMessage());
    }
  }

  private void receive(DatagramChannel socket) throws IOException {
    if (socket.receive(buffer.clear()) instanceof InetSocketAddress sender) {
      senders.put(sender.getPort(), sender);
      byte[] bytes = new byte[buffer.position()];
      buffer.get(0, bytes);
      requests.add(
          new Datagram(RealLab.CLIENT, sender.getPort(), socket.socket().getLocalPort(), 0, bytes));
    }
  }

  private void accept(@Nullable SocketChannel channel) throws IOException {
    if (channel == null) {
      return;
    }
    ChannelSocket socket = new ChannelSocket(channel, selector);
    if (lab.subject.isTcp()) {
      socket.lendTo(edge);
    } else {
      refused++;
      socket.reset();
    }
  }

  /** A datagram for another receiver than the client stays in the transcript, and goes nowhere. */
  private void answer(Datagram sent) throws IOException {
    if (sent.sourcePort() == Segment.PORT) {
      edge.take(Objects.requireNonNull(Segment.decode(sent.payload())));
    } else if (sent.address() == RealLab.CLIENT && senders.containsKey(sent.port())) {
      udpSocket(sent.sourcePort()).send(ByteBuffer.wrap(sent.payload()), senders.get(sent.port()));
    }
  }

  /** The number of connections to a service without TCP. */
  int refused() {
    return refused;
  }

  @Override
  public long nowNs() {
    return lab.nowNs();
  }

  @Override
  public void order(int client, int port, byte[] segment) {
    requests.add(new Datagram(client, port, Segment.PORT, 0, segment));
  }

  /** The client notices each trouble itself, as a reset or a delay. */
  @Override
  public void count(StreamEdge.Trouble what) {}

  @Override
  public void close() {
    selector.keys().forEach(each -> UncheckedIo.run(each.channel()::close));
    UncheckedIo.run(selector::close);
  }
}
