package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Patience;
import io.quorate.ovs.port.NetworkNamespace;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/**
 * Clients that each increment a counter until their connection breaks, and know the last answer.
 */
final class RedisWriters {
  private static final int CLIENTS = 8;
  private static final AtomicInteger ROUNDS = new AtomicInteger();

  private final Path namespace;
  private final AtomicLongArray acknowledged = new AtomicLongArray(CLIENTS);
  private final List<Socket> sockets = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();
  private final String round = ROUNDS.incrementAndGet() + "-";

  /** The keys are long, so that the logs grow quickly. */
  private final String padding = "x".repeat(1_000);

  RedisWriters(Path namespace) {
    this.namespace = namespace;
    for (int each = 0; each < CLIENTS; each++) {
      int client = each;
      Socket socket = NetworkNamespace.callIn(namespace, TestMachines::dial);
      sockets.add(socket);
      threads.add(Thread.ofPlatform().daemon().start(() -> write(client, socket)));
    }
  }

  private void write(int client, Socket socket) {
    for (String answer = add(socket, client, 1);
        !answer.isEmpty();
        answer = add(socket, client, 1)) {
      acknowledged.set(client, Long.parseLong(answer.substring(1)));
    }
  }

  private String add(Socket socket, int client, int amount) {
    return ask(socket, "INCRBY " + round + client + padding + " " + amount);
  }

  /** The first line of the answer on a new connection; empty if that breaks. */
  static String ask(Path namespace, String command) throws IOException {
    try (Socket socket = NetworkNamespace.callIn(namespace, TestMachines::dial)) {
      return ask(socket, command);
    }
  }

  private static String ask(Socket socket, String command) {
    try {
      socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.US_ASCII));
      return Objects.requireNonNullElse(
          new BufferedReader(
                  new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII), 64)
              .readLine(),
          "");
    } catch (IOException broken) {
      return "";
    }
  }

  long total() {
    return IntStream.range(0, CLIENTS).mapToLong(acknowledged::get).sum();
  }

  void awaitMore(int writes) {
    long goal = total() + writes;
    Patience.until("the writes do not go on", () -> total() >= goal);
  }

  void stop() throws IOException, InterruptedException {
    for (int client = 0; client < CLIENTS; client++) {
      sockets.get(client).close();
      threads.get(client).join();
    }
  }

  /** The one write of each client that had no answer may or may not have run. */
  void assertNothingIsLost() throws IOException, InterruptedException {
    stop();
    try (Socket socket = NetworkNamespace.callIn(namespace, TestMachines::dial)) {
      for (int client = 0; client < CLIENTS; client++) {
        long known = acknowledged.get(client);
        assertThat(add(socket, client, 0)).isIn(":" + known, ":" + (known + 1));
      }
    }
  }
}
