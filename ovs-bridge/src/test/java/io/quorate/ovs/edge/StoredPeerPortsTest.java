package io.quorate.ovs.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.ovs.port.UdpSocket;
import io.quorate.ovs.switchprocess.MappedRegisters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StoredPeerPortsTest {
  private static final int LOOPBACK = 0x7f00_0001;

  /** Release 0.7.0 wrote this file for two clients of {@code --listen}. Zeros fill the rest. */
  private static final String START =
      "419c0100007f00000100007f05060000" + "429c0100007f00000100007f05060000";

  private static final int BYTES = 1_032_192;

  private static UdpSocket.Peer client(int port) {
    return new UdpSocket.Peer(LOOPBACK, port, LOOPBACK);
  }

  @Test
  void clientsKeepTheirPorts(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("outside-ports1");
    Files.write(file, Arrays.copyOf(HexFormat.of().parseHex(START), BYTES));

    PeerPorts ports = new PeerPorts(MappedRegisters.open(file, OutsideEdge.REGISTERS), 0);

    assertThat(ports.peerAt(1_024, 0)).isEqualTo(client(40_001));
    assertThat(ports.portOf(client(40_002), 0)).isEqualTo(1_025);
    assertThat(ports.portOf(client(40_003), 0)).isEqualTo(1_026);
  }
}
