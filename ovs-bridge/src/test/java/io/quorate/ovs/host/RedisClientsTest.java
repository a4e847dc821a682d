package io.quorate.ovs.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.random.SeededRandom;
import io.quorate.check.Checker;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.check.history.Outcome;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.Host;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.client.BrokenConnection;
import io.quorate.fabric.client.ClientProcesses;
import io.quorate.fabric.server.RedisService;
import io.quorate.fabric.server.Resp;
import io.quorate.fabric.trace.TraceLog;
import io.quorate.fixture.Programs;
import io.quorate.fixture.ReservedPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The workload {@code redis} against Redis itself, on the loopback interface. */
@Tag("real")
final class RedisClientsTest {
  private static final int LOOPBACK = 0x7f000001;

  private final int port = Integer.parseInt(ReservedPorts.takeAddress().split(":", 2)[1]);
  private final WallClockAgenda agenda = new WallClockAgenda();
  private final HistoryRecorder history = new HistoryRecorder();
  private SocketHost host;
  private Process server;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    String redis = Programs.require("redis-server", "redis-server");
    host = new SocketHost(new Host("c1", Host.Role.CLIENT, "edge", LOOPBACK, 2), "lo");
    server =
        new ProcessBuilder(redis, "--bind", "127.0.0.1", "--port", "" + port, "--save", "")
            .directory(folder.toFile())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
  }

  @AfterEach
  void stop() throws IOException, InterruptedException {
    if (server != null) {
      server.destroyForcibly().waitFor();
      host.close();
    }
  }

  private ClientProcesses started(String settings) {
    ClientProcesses clients =
        ClientProcesses.udp(
            agenda,
            new SeededRandom(1),
            host,
            new ClientProcesses.ServiceAddress(LOOPBACK, port),
            Protocol.REDIS,
            Workload.parse("redis:think=0s," + settings),
            new ClientProcesses.Records(history, TraceLog.NONE),
            0,
            0);
    clients.start();
    return clients;
  }

  private void runUntil(BooleanSupplier condition) throws IOException {
    while (!condition.getAsBoolean()) {
      assertThat(server.isAlive()).isTrue();
      host.receive(Math.min(1_000_000, agenda.runDue()));
    }
  }

  private String ask(String command) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.getOutputStream().write(command.getBytes(StandardCharsets.ISO_8859_1));
      socket.shutdownOutput();
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
    }
  }

  private void assertLinearizable() {
    assertThat(
            Checker.check(
                history.history(), Protocol.REDIS.model(), Budget.of(Duration.ofSeconds(60))))
        .isInstanceOf(Verdict.Valid.class);
  }

  @Test
  void everyCommandSucceedsAndOnlyAKilledConnectionLosesARequest() throws IOException {
    ClientProcesses clients = started("clients=3,keys=2,requests=400");
    runUntil(() -> clients.counts().answered() > 300);
    String killed = ask(Resp.command("CLIENT", "KILL", "TYPE", "normal"));
    runUntil(clients::isDone);

    assertThat(killed).isEqualTo(":" + clients.breaks().size() + "\r\n").isNotEqualTo(":0\r\n");
    assertThat(clients.breaks()).noneMatch(BrokenConnection::hadWrongBytes);
    assertThat(clients.counts().givenUp()).isLessThanOrEqualTo(clients.breaks().size());
    assertThat(clients.counts().retries()).isZero();
    History calls = history.history();
    assertThat(
            IntStream.range(0, calls.size())
                .mapToObj(each -> calls.operation(each).call())
                .filter(each -> each.outcome() == Outcome.OK)
                .map(each -> each.f()))
        .contains("get", "put", "append", "cas", "delete");
    assertLinearizable();
  }

  @Test
  void valuesMayBeLongerThanAnySocketBuffer() throws IOException {
    ClientProcesses clients = started("clients=1,keys=1,requests=6,appends=0,bytes=10000000");
    runUntil(clients::isDone);

    assertThat(clients.counts().answered()).isEqualTo(6);
    assertLinearizable();
  }

  @Test
  void theBuiltInServerGivesTheSameReplies() throws IOException {
    runUntil(started("clients=1,requests=1,reads=100")::isDone);
    RedisService builtIn = new RedisService();
    for (String words :
        List.of(
            "PING",
            "GET k",
            "DEL k",
            "CAS k a b",
            "APPEND k a",
            "CAS k b c",
            "CAS k a b",
            "get k",
            "SET k \r\n",
            "APPEND k \u00ff",
            "GET k",
            "DEL k")) {
      String command =
          Resp.command(
              List.of(words.replace("CAS", "EVAL SCRIPT 1").split(" ", -1)).stream()
                  .map(each -> each.equals("SCRIPT") ? RedisService.COMPARE_AND_SET : each)
                  .toArray(String[]::new));
      assertThat(builtIn.answer(command.getBytes(StandardCharsets.ISO_8859_1)))
          .as(words)
          .asString(StandardCharsets.ISO_8859_1)
          .isEqualTo(ask(command));
    }
  }
}
