package io.quorate.ovs.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.fixture.Patience;
import io.quorate.ovs.switchprocess.InstanceStatus;
import io.quorate.ovs.switchprocess.ProcessStatus;
import io.quorate.ovs.switchprocess.SwitchRequest;
import io.quorate.trunk.socket.ControlSocket;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests and answers as records, and the JSON that scripts and other versions exchange. */
@Tag("real")
final class ControlSocketTest {

  private static final Duration TIMEOUT = Patience.LIMIT;

  /** The answer of a switch without a replica and without a key. */
  private static final String STATUS =
      """
      {"switch":"WAN0","instances":[{"place":1,"node":0,"trusts":2,"memory-lost":false,
      "ticks-missed":3,"disk-full":false,"refused":"","unrecorded":0,"leads":false,
      "hands-over":false,"next-slot":-1,"state-digest":0,"recovering":false,"needs-help":"",
      "answered":0,"waiting":false,"stamped":7,"hosts-given-up":["h1"],"drops":{"too long":4}}],
      "flow-repairs":5,"flows-pointed":true,"frames-received":8,"frames-sent":9,
      "frames-dropped-by-kernel":0,"frames-without-program":0}
      """;

  private final List<SwitchRequest> received = new CopyOnWriteArrayList<>();

  private Record handle(SwitchRequest request) {
    received.add(request);
    return switch (request) {
      case SwitchRequest.Status() -> JsonRecords.of(ProcessStatus.class, JsonText.object(STATUS));
      case SwitchRequest.HandOver(String to) -> throw new IllegalArgumentException("no " + to);
      default -> new ControlSocket.Done();
    };
  }

  @Test
  void aClientReceivesRecordsAndErrors(@TempDir Path directory) throws IOException {
    Path path = directory.resolve("s");
    try (ControlSocket _ = ControlSocket.listen(path, SwitchRequest.class, this::handle);
        ControlSocket.Client client = ControlSocket.Client.connect(path)) {
      ProcessStatus status = client.send(new SwitchRequest.Status(), ProcessStatus.class, TIMEOUT);
      InstanceStatus instance = status.instance(0);

      assertThat(status.switchName()).isEqualTo("WAN0");
      assertThat(status.flowRepairs()).isEqualTo(5);
      assertThat(status.framesAuthenticated()).isNull();
      assertThat(instance.serviceIndex()).isOne();
      assertThat(instance.hostsGivenUp()).containsExactly("h1");
      assertThat(instance.drops()).containsEntry("too long", 4L);
      assertThat(instance.describe()).isEqualTo("no replica, 7 packets stamped");
      assertThatThrownBy(() ->
              client.send(new SwitchRequest.HandOver("S9"), ControlSocket.Done.class, TIMEOUT))
          .isInstanceOf(ControlSocket.Refusal.class)
          .hasMessage("no S9");
      assertThatThrownBy(
              () -> client.send(new SwitchRequest.Notice(), ProcessStatus.class, TIMEOUT))
          .hasMessageStartingWith("its answer is malformed");
    }
  }

  @Test
  void aScriptSendsLinesOfJson(@TempDir Path directory) throws IOException {
    Path path = directory.resolve("s");
    String requests =
        """
        {"do":"clock-jump","ticks":-50}
        {"do":"reconfigure","place":1,"sequence":7,"configuration":"01"}
        {"do":"dance"}
        {"do":"clock-jump"}
        {"do":"hand-over"}
        {"do":"hand-over","to":2}
        """;
    try (ControlSocket _ = ControlSocket.listen(path, SwitchRequest.class, this::handle);
        SocketChannel script = SocketChannel.open(UnixDomainSocketAddress.of(path))) {
      Channels.newOutputStream(script).write(requests.getBytes(StandardCharsets.UTF_8));
      script.shutdownOutput();

      assertThat(new BufferedReader(Channels.newReader(script, StandardCharsets.UTF_8)).lines())
          .containsExactly(
              "{\"ok\":true}",
              "{\"ok\":true}",
              error("unknown command \\\"dance\\\""),
              error("\\\"ticks\\\" is missing"),
              error("\\\"to\\\" is missing"),
              error("\\\"to\\\" must be a string"));
      assertThat(received)
          .containsExactly(
              new SwitchRequest.ClockJump(-50), new SwitchRequest.Reconfigure(1, 7, "01"));
    }
  }

  private static String error(String message) {
    return "{\"ok\":false,\"error\":\"" + message + "\"}";
  }
}
