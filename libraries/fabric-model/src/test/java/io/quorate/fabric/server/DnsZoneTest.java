package io.quorate.fabric.server;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Programs;
import io.quorate.fixture.ReservedPorts;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DnsZoneTest {

  private static final InetAddress HERE = InetAddress.getLoopbackAddress();

  private final DnsZone zone = new DnsZone();

  private static DnsMessage query(int index, boolean isReverse) {
    return DnsZone.message(index & 0xffff, DnsZone.query(index, isReverse));
  }

  private byte[] answer(DnsMessage query) {
    return requireNonNull(zone.answer(query.bytes()));
  }

  private String reply(DnsMessage query) {
    return requireNonNull(DnsMessage.read(answer(query))).text();
  }

  @Test
  void names_and_addresses_of_the_zone_are_answered_and_others_refused() {
    assertThat(reply(query(263, false)))
        .isEqualTo("NOERROR, A 198-18-1-7.quorate.test = 198.18.1.7");
    assertThat(reply(query(65_537, true)))
        .isEqualTo("NOERROR, PTR 1.0.19.198.in-addr.arpa = 198-19-0-1.quorate.test");
    assertThat(reply(DnsZone.message(1, "A example.test"))).isEqualTo("REFUSED");
  }

  @Test
  void damaged_messages_are_refused_or_read_as_printable_text() {
    Random random = new Random(1);
    for (int i = 0; i < 5_000; i++) {
      DnsMessage asked = query(i, i % 2 == 0);
      byte[] bytes = i % 4 < 2 ? asked.bytes() : answer(asked);
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      DnsMessage read = DnsMessage.read(bytes);
      byte[] answer = zone.answer(bytes);

      assertThat(read == null ? "" : read.text()).matches("[ -~]*");
      if (answer != null) {
        assertThat(requireNonNull(DnsMessage.read(answer)).question())
            .isEqualTo(requireNonNull(read).question());
      }
    }
  }

  @Test
  void a_name_that_points_to_itself_is_malformed() {
    byte[] loop = query(1, false).bytes();
    loop[12] = (byte) 0xc0;
    loop[13] = 12;
    assertThat(DnsMessage.read(loop)).isNull();
  }

  @Tag("real")
  @Test
  void it_answers_as_dnsmasq_does() throws IOException {
    String program = Programs.require("dnsmasq", "dnsmasq-base");
    int port = ReservedPorts.take();
    String command =
        "%s -k -C /dev/null -R -h --pid-file --log-facility=- -z -a %s -p %d %s"
            .formatted(program, HERE.getHostAddress(), port, DnsZone.DNSMASQ_OPTION);
    Process dnsmasq =
        new ProcessBuilder(command.split(" "))
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try (DatagramSocket socket = new DatagramSocket(0, HERE)) {
      socket.setSoTimeout(50);
      for (int index = 0; index < 100_000; index += 499) {
        byte[] query = query(index, index % 2 == 1).bytes();
        assertThat(ask(dnsmasq, socket, port, query)).isEqualTo(zone.answer(query));
      }
    } finally {
      dnsmasq.destroyForcibly().onExit().join();
    }
  }

  /** Repeats the query until its own reply comes, since the server may not listen yet. */
  private static byte[] ask(Process server, DatagramSocket socket, int port, byte[] query)
      throws IOException {
    DatagramPacket reply = new DatagramPacket(new byte[512], 512);
    while (true) {
      socket.send(new DatagramPacket(query, query.length, HERE, port));
      try {
        do {
          socket.receive(reply);
        } while (!Arrays.equals(reply.getData(), 0, 2, query, 0, 2));
        return Arrays.copyOf(reply.getData(), reply.getLength());
      } catch (SocketTimeoutException notYet) {
        assertThat(server.isAlive()).as("dnsmasq runs").isTrue();
      }
    }
  }
}
