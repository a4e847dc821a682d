package io.quorate.ovs.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.ovs.port.UdpSocket;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The parts of {@code --listen} that need no socket. */
final class OutsideEdgeTest {
  private static final long MS = 1_000_000;

  private final Registers registers = Registers.inMemory(PeerPorts.REGISTERS);
  private final PeerPorts ports = new PeerPorts(registers, 0);

  private static UdpSocket.Peer peer(int number) {
    return new UdpSocket.Peer(-1 - number, 5_000, -7);
  }

  @Test
  void aClientKeepsItsPortThroughARestart() {
    int first = ports.portOf(peer(1), 0);
    int second = ports.portOf(peer(2), 0);

    PeerPorts restarted = new PeerPorts(registers, 0);

    assertThat(restarted.portOf(peer(3), 0)).isNotIn(0, first, second);
    assertThat(restarted.portOf(peer(2), 0)).isEqualTo(second);
    assertThat(restarted.peerAt(first, 0)).isEqualTo(peer(1));
    assertThat(restarted.peerAt(53, 0)).isNull();
  }

  @Test
  void aFullTableGivesAwayOnlyThePortThatHasBeenIdleForLong() {
    IntStream.range(0, PeerPorts.COUNT).forEach(each -> ports.portOf(peer(each), 0));
    UdpSocket.Peer late = peer(PeerPorts.COUNT);
    assertThat(ports.peerAt(PeerPorts.FIRST, MS)).isEqualTo(peer(0));

    assertThat(ports.portOf(late, PeerPorts.IDLE_NS - 1)).isZero();
    assertThat(new PeerPorts(registers, MS).portOf(late, MS)).isZero();
    assertThat(ports.portOf(late, PeerPorts.IDLE_NS)).isEqualTo(PeerPorts.FIRST + 1);
    assertThat(ports.peerAt(PeerPorts.FIRST + 1, PeerPorts.IDLE_NS)).isEqualTo(late);
  }

  @Test
  void onlyALongTimeWithoutALeaderCutsAMemberOff() {
    LeaderContact contact = new LeaderContact(600 * MS);

    assertThat(contact.isCutOff(false, 0)).isTrue();
    assertThat(contact.isCutOff(true, 100 * MS)).isFalse();
    assertThat(contact.isCutOff(false, 1_000 * MS)).isFalse();
    assertThat(contact.isCutOff(false, 1_200 * MS)).isTrue();
    assertThat(contact.isCutOff(true, 1_300 * MS)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "6379,127.0.0.1:6379,true",
    "localhost:53,127.0.0.1:53,true",
    "0.0.0.0:80,0.0.0.0:80,false"
  })
  void anAddressIsRead(String text, String meant, boolean isLoopback) {
    assertThat(ListenAddress.parse(text))
        .hasToString(meant)
        .returns(isLoopback, ListenAddress::isLoopback);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "0", "65536", "-1", ":80", "127.0.0.1", "[::1]:80", "tcp://127.0.0.1:80"})
  void aMalformedAddressIsRefused(String text) {
    assertThatThrownBy(() -> ListenAddress.parse(text))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining("write it like");
  }
}
