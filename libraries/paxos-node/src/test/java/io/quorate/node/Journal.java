package io.quorate.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.paxos.machine.StateMachine;
import java.util.ArrayList;
import java.util.List;

/** Keeps its commands in order. A command's result is its position, and a query gives them all. */
class Journal implements StateMachine {

  private final List<String> entries = new ArrayList<>();

  static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }

  static String text(byte[] bytes) {
    return new String(bytes, UTF_8);
  }

  @Override
  public byte[] apply(byte[] command) {
    entries.add(command.length > 100 ? command.length + "-bytes" : text(command));
    return bytes(Integer.toString(entries.size()));
  }

  @Override
  public byte[] query(byte[] question) {
    return bytes(String.join(" ", entries));
  }

  @Override
  public long digest() {
    return entries.hashCode();
  }

  @Override
  public byte[] snapshot() {
    return bytes(String.join("\n", entries));
  }

  @Override
  public void restore(byte[] snapshot) {
    entries.clear();
    entries.addAll(text(snapshot).lines().toList());
  }
}
