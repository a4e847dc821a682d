package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.ovs.topology.Wait;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * A Redis client that reads and writes a few keys, moves between the machines, and records its
 * history.
 */
final class MovingClient {
  private static final int TIMEOUT_MS = 1_500;

  /** The clients read this key too, but only {@link #writeOnce} writes it. */
  static final int LASTING_KEY = 3;

  private final int port;
  private final Random random;
  private final Queue<String> history;
  private final AtomicInteger names;
  private final AtomicIntegerArray answersByMachine;

  /** {@code names} gives out process numbers and values, each once. */
  MovingClient(
      int port,
      long seed,
      Queue<String> history,
      AtomicInteger names,
      AtomicIntegerArray answersByMachine) {
    this.port = port;
    this.random = new Random(seed);
    this.history = history;
    this.names = names;
    this.answersByMachine = answersByMachine;
  }

  /**
   * Uses one connection for a while. Each connection is a process, so an unanswered call stays
   * open.
   */
  void visitAMachine() {
    visit(1 + random.nextInt(40), false);
  }

  /** Writes the {@link #LASTING_KEY}, which no other write hides. */
  void writeOnce() {
    visit(1, true);
  }

  private void visit(int calls, boolean isLasting) {
    int machine = random.nextInt(TestMachines.NAMES.size());
    int process = names.incrementAndGet();
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(TestMachines.addressOf(TestMachines.NAMES.get(machine)), port),
          TIMEOUT_MS);
      socket.setSoTimeout(TIMEOUT_MS);
      BufferedReader in =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
      for (int left = calls; left > 0; left--) {
        boolean writes = isLasting || random.nextBoolean();
        int key = isLasting ? LASTING_KEY : random.nextInt(LASTING_KEY + (writes ? 0 : 1));
        call(process, writes, key, socket, in);
        answersByMachine.incrementAndGet(machine);
        Wait.sleep(20);
      }
    } catch (IOException _) {
      Wait.sleep(50);
    }
  }

  private void call(int process, boolean writes, int key, Socket socket, BufferedReader in)
      throws IOException {
    String value = writes ? "" + names.incrementAndGet() : "nil";
    record(process, "invoke", writes, key, value);
    String command = writes ? "SET " + key + " " + value : "GET " + key;
    socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.US_ASCII));
    String first = in.readLine();
    if (writes && key == LASTING_KEY && first != null && first.startsWith("-NOPERM")) {
      record(process, "fail", true, key, value);
      return;
    }
    assertThat(first).matches(writes ? "[+]OK" : "[$]-?[0-9]+");
    record(process, "ok", writes, key, writes || first.equals("$-1") ? value : in.readLine());
  }

  private void record(int process, String type, boolean writes, int key, String value) {
    history.add(
        "{:process %s, :type :%s, :f :%s, :key %s, :value %s}%n"
            .formatted(process, type, writes ? "write" : "read", key, value));
  }
}
