package io.quorate.fabric.trace;

import io.quorate.fabric.export.DatagramSink;
import io.quorate.fabric.export.Endpoint;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.Udp;
import java.nio.file.Path;

/** Records a run's sFlow and IPFIX datagrams as UDP packets in a pcapng file. */
public final class SampleCapture implements DatagramSink, AutoCloseable {
  public static final String NAME = "samples.pcapng";
  private static final int LOOPBACK = 0x7f00_0001;

  private final PcapngWriter writer;
  private final int port;

  /** The file must not exist. */
  public SampleCapture(Path file) {
    writer = PcapngWriter.create(file, "Quorate: samples");
    port = writer.addPort("collector", "sFlow and IPFIX datagrams");
  }

  /** The sender has an IPv4 address and its format's standard port, by which Wireshark knows it. */
  @Override
  public void accept(long timeNs, Endpoint sender, byte[] datagram) {
    byte[] frame =
        Udp.frame(
            0,
            0,
            Ipv4Address.parse(sender.address()),
            LOOPBACK,
            sender.port(),
            sender.port(),
            datagram);
    writer.frame(port, timeNs, PcapngWriter.Direction.INBOUND, frame, "");
  }

  @Override
  public void observed(long startNs, long endNs) {
    writer.observed(port, startNs, endNs);
  }

  @Override
  public void close() {
    writer.close();
  }
}
