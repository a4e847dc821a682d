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
      for (int left = 1 + random.nextInt(40); left > 0; left--) {
        call(process, socket, in);
        answersByMachine.incrementAndGet(machine);
        Wait.sleep(20);
      }
    } catch (IOException _) {
      Wait.sleep(50);
    }
  }

  private void call(int process, Socket socket, BufferedReader in) throws IOException {
    boolean writes = random.nextBoolean();
    int key = random.nextInt(3);
    String value = writes ? "" + names.incrementAndGet() : "nil";
    record(process, "invoke", writes, key, value);
    String command = writes ? "SET " + key + " " + value : "GET " + key;
    socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.US_ASCII));
    String first = in.readLine();
    assertThat(first).matches(writes ? "[+]OK" : "[$]-?[0-9]+");
    record(process, "ok", writes, key, writes || first.equals("$-1") ? value : in.readLine());
  }

  private void record(int process, String type, boolean writes, int key, String value) {
    history.add(
        "{:process %s, :type :%s, :f :%s, :key %s, :value %s}%n"
            .formatted(process, type, writes ? "write" : "read", key, value));
  }
}
