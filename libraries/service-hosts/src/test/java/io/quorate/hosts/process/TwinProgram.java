package io.quorate.hosts.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.fixture.Programs;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.step.SteppedServer;
import io.quorate.hosts.stream.ServerConnection;
import io.quorate.hosts.stream.ServerStreams;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.condition.OS;

/**
 * The server of {@code src/test/c/twin.c} in Java. Each byte of a request is a command. Every
 * answer shows a hash of all commands, clients and timers so far.
 */
final class TwinProgram implements SteppedServer.Program {

  static final int PORT = 700;
  static final long SECOND_NS = 1_000_000_000;

  /** The answers to the digits lie around the limits of a parcel and of the window. */
  private static final int[] SIZES = {1, 7, 1279, 1280, 1281, 16384, 16385, 65535, 65536, 200000};

  private final List<ServerConnection> clients = new ArrayList<>();
  private final List<ServerConnection> staying = new ArrayList<>();
  private long state;
  private long dueNs = SteppedServer.NEVER;
  private long periodNs;

  /** Compiles the twin in C, and returns the program's path. Skips the test if that cannot run. */
  static String compile(Path folder) throws IOException {
    assumeTrue(
        OS.LINUX.isCurrentOs() && System.getProperty("os.arch").equals("amd64"),
        "the library needs Linux on x86-64");
    Path source =
        Path.of(System.getProperty("quorate.root"), "libraries/service-hosts/src/test/c/twin.c");
    String program = folder.resolve("twin").toString();
    Process cc =
        new ProcessBuilder(
                Programs.require("cc", "gcc"),
                "-O1",
                "-o",
                program,
                "-D_GNU_SOURCE",
                source.toString())
            .redirectErrorStream(true)
            .start();
    assertThat(cc.getInputStream()).hasContent("");
    return program;
  }

  private void mix(long value) {
    state = 31 * state + value;
  }

  private byte[] answer(int size) {
    byte[] bytes = new byte[size];
    for (int i = 0; i < size; i++) {
      bytes[i] = (byte) ((state >>> (i % 8 * 8)) + i / 8);
    }
    return bytes;
  }

  private void answerAll(int size) {
    byte[] bytes = answer(size);
    clients.forEach(each -> each.send(bytes));
  }

  private void setTimer(long nowNs, long spanNs, boolean repeats) {
    dueNs = nowNs + spanNs;
    periodNs = repeats ? spanNs : 0;
  }

  private void run(byte command, long nowNs, Consumer<byte[]> sender) {
    mix(Byte.toUnsignedInt(command));
    switch (command) {
      case '0', '1', '2', '3', '4', '5', '6', '7', '8', '9' ->
          sender.accept(answer(SIZES[command - '0']));
      case 'a' -> answerAll(8);
      case 'b' -> answerAll(60_000);
      case 'n' -> mix(nowNs);
      case 'z' -> setTimer(nowNs, 0, false);
      case 't' -> setTimer(nowNs, SECOND_NS / 100, false);
      case 'p' -> setTimer(nowNs, SECOND_NS, true);
      case 'g' -> sender.accept(answer(StepReport.PAYLOAD_BYTES_MAX));
      case 'm' -> Collections.nCopies(8192, answer(1)).forEach(sender);
      default -> {}
    }
  }

  @Override
  public boolean received(Step request, SteppedServer server) {
    if (request.port() != PORT) {
      return false;
    }
    for (byte each : request.payload()) {
      run(
          each,
          server.nowNs(),
          bytes ->
              server.send(
                  new StepReport.Datagram(request.client(), request.clientPort(), PORT, 0, bytes)));
    }
    return true;
  }

  @Override
  public long timerNs() {
    return dueNs;
  }

  @Override
  public void woken(SteppedServer server) {
    mix(server.nowNs());
    dueNs = periodNs == 0 ? SteppedServer.NEVER : server.nowNs() + periodNs;
    if (periodNs == 0) {
      answerAll(8);
    }
  }

  @Override
  public ServerStreams.Program streams(SteppedServer server) {
    return new ServerStreams.Program() {
      @Override
      public boolean opened(ServerConnection connection) {
        mix(connection.address());
        mix(connection.port());
        return clients.add(connection);
      }

      @Override
      public void received(ServerConnection from, byte[] bytes) {
        for (byte each : bytes) {
          run(each, server.nowNs(), from::send);
          switch (each) {
            case 's' -> staying.add(from);
            case 'h' -> from.shutdownOutput();
            case 'c' -> from.close();
            case 'r' -> from.reset();
            default -> {}
          }
        }
      }

      @Override
      public void ended(ServerConnection from) {
        if (!staying.contains(from)) {
          from.close();
        }
      }

      @Override
      public void closed(ServerConnection connection) {
        clients.remove(connection);
      }
    };
  }
}
