package io.quorate.bench.live;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.server.MemcachedFrame;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.fabric.switchprogram.SessionId;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.Decoded;
import io.quorate.paxos.wire.EtherType;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** How a {@link LoadGenerator} puts requests into frames, and finds the answers in frames. */
interface ClientCodec {

  int CLIENT_PORT = 40_000;

  /** The source port of a client's packets: each has a socket, as separate programs have. */
  static int portOf(long session) {
    return CLIENT_PORT + SessionId.low(session);
  }

  /** The EtherTypes of answers. */
  List<Integer> types();

  byte[] request(Host from, Value command);

  /** A reply or a refusal; null for any other frame. */
  @Nullable Message answer(byte[] frame);

  /** Paxos messages in Ethernet frames, for a state machine in the switches. */
  record PaxosFrames(int group) implements ClientCodec {
    @Override
    public List<Integer> types() {
      return List.of(EtherType.REPLY.code(), EtherType.REFUSAL.code());
    }

    @Override
    public byte[] request(Host from, Value command) {
      Envelope request = new Envelope(group, 0, 0, new Message.Client(command));
      return PaxosFrame.of(Addressing.ofLeader(group), from.mac(), request);
    }

    @Override
    public @Nullable Message answer(byte[] frame) {
      return PaxosFrame.read(frame) instanceof Decoded.Frame read
          ? read.envelope().message()
          : null;
    }
  }

  /** Where clients send their requests. */
  record Server(long mac, int ipv4, int port) {
    static Server of(Service service) {
      return new Server(service.mac(), service.ipv4(), service.udpPort());
    }

    static Server on(Host host, int port) {
      return new Server(host.mac(), host.ipv4(), port);
    }

    InetSocketAddress address() {
      return new InetSocketAddress(Ipv4Address.format(ipv4), port);
    }

    byte[] frame(Host from, long session, byte[] payload) {
      return Udp.frame(mac, from.mac(), from.ipv4(), ipv4, portOf(session), port, payload);
    }
  }

  /** The text protocol of the key-value servers on service hosts. */
  record ServicePackets(Server server) implements ClientCodec {
    @Override
    public List<Integer> types() {
      return List.of(Ethernet.TYPE_IPV4);
    }

    @Override
    public byte[] request(Host from, Value command) {
      String head = Long.toHexString(command.session()) + " " + command.sequence() + " ";
      byte[] payload =
          (head + new String(command.bytes(), StandardCharsets.ISO_8859_1))
              .getBytes(StandardCharsets.ISO_8859_1);
      return server.frame(from, command.session(), payload);
    }

    @Override
    public @Nullable Message answer(byte[] frame) {
      int at = Udp.at(frame);
      if (at < 0) {
        return null;
      }
      String[] words =
          new String(Udp.payload(frame, at), StandardCharsets.ISO_8859_1).split(" ", 3);
      long session = Long.parseUnsignedLong(words[0], 16);
      return words[2].startsWith("ok")
          ? new Message.Reply(Value.of(session, Long.parseLong(words[1]), new byte[0]))
          : null;
    }
  }

  /** memcached's {@code set}, whose reply names its request only by 16 bits. Not thread-safe. */
  final class Memcached implements ClientCodec {

    private final Server server;

    /** Each client's latest request, by its address and port. */
    private final Map<Long, Value> latest = new HashMap<>();

    Memcached(Server server) {
      this.server = server;
    }

    private static long socket(int address, int port) {
      return (long) address << Integer.SIZE | port;
    }

    @Override
    public List<Integer> types() {
      return List.of(Ethernet.TYPE_IPV4);
    }

    @Override
    public byte[] request(Host from, Value command) {
      latest.put(socket(from.ipv4(), portOf(command.session())), command);
      String[] put = new String(command.bytes(), StandardCharsets.ISO_8859_1).split(" ", 3);
      String set = "set " + put[1] + " 0 3600 " + put[2].length() + "\r\n" + put[2] + "\r\n";
      byte[] payload = new MemcachedFrame((char) command.sequence(), set).bytes();
      return server.frame(from, command.session(), payload);
    }

    @Override
    public @Nullable Message answer(byte[] frame) {
      int at = Udp.at(frame);
      MemcachedFrame reply = at < 0 ? null : MemcachedFrame.read(Udp.payload(frame, at));
      if (reply == null || !reply.text().startsWith("STORED")) {
        return null;
      }
      Value asked =
          latest.get(
              socket(Ipv4.destination(frame, Ipv4.at(frame)), Udp.destinationPort(frame, at)));
      return asked != null && (char) asked.sequence() == reply.id()
          ? new Message.Reply(asked)
          : null;
    }
  }

  /** For the service that a fabric replicates. */
  static ClientCodec of(Fabric fabric) {
    return switch (fabric.service().delivery()) {
      case PACKETS -> new ServicePackets(Server.of(fabric.service()));
      case STATE_MACHINE -> new PaxosFrames(fabric.group().id());
    };
  }
}
