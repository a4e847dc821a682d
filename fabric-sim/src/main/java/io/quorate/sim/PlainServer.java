package io.quorate.sim;

import io.quorate.fabric.app.UdpService;
import io.quorate.fabric.trace.TraceDigest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A server that gets the clients' datagrams as they are. Those that received the same datagrams in
 * the same order have the same {@link #digest}.
 */
public final class PlainServer implements SimulatedServer {

  private final UdpService service;
  private final List<ServedPort.Datagram> handled = new ArrayList<>();
  private final TraceDigest digest = new TraceDigest();

  public PlainServer(UdpService service) {
    this.service = service;
  }

  @Override
  public List<byte[]> received(int sourceIp, int sourcePort, byte[] payload) {
    handled.add(new ServedPort.Datagram(sourceIp, sourcePort, payload));
    digest.add(0, sourcePort, Integer.toUnsignedLong(sourceIp), 0, payload);
    byte[] answer = service.answer(payload);
    return answer == null ? List.of() : service.datagrams(answer);
  }

  @Override
  public long count() {
    return handled.size();
  }

  @Override
  public byte[] save() {
    int header = 3 * Integer.BYTES;
    ByteBuffer out =
        ByteBuffer.allocate(handled.stream().mapToInt(e -> header + e.payload().length).sum());
    for (ServedPort.Datagram each : handled) {
      out.putInt(each.sourceIp()).putInt(each.sourcePort()).putInt(each.payload().length);
      out.put(each.payload());
    }
    return out.array();
  }

  @Override
  public boolean load(byte[] saved) {
    for (ByteBuffer in = ByteBuffer.wrap(saved); in.hasRemaining(); ) {
      int sourceIp = in.getInt();
      int sourcePort = in.getInt();
      byte[] payload = new byte[in.getInt()];
      in.get(payload);
      var _ = received(sourceIp, sourcePort, payload);
    }
    return true;
  }

  @Override
  public SimulatedServer successor() {
    return new PlainServer(service);
  }

  public UdpService service() {
    return service;
  }

  /** Covers the datagrams of its state, in order: senders' addresses and ports, and contents. */
  public long digest() {
    return digest.value();
  }

  /** The payloads that make up its state, in order. */
  public List<byte[]> payloads() {
    return handled.stream().map(ServedPort.Datagram::payload).toList();
  }
}
