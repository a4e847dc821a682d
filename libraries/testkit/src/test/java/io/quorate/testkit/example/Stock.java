package io.quorate.testkit.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.paxos.machine.StateMachine;
import java.nio.ByteBuffer;

/** Counts the items in stock. A command adds some, or takes some if there are enough. */
public class Stock implements StateMachine {
  private long items;

  @Override
  public byte[] apply(byte[] command) {
    long next = items + Long.parseLong(new String(command, UTF_8));
    items = next < 0 ? items : next;
    return (next < 0 ? "too few" : "ok").getBytes(UTF_8);
  }

  @Override
  public byte[] query(byte[] question) {
    return Long.toString(items).getBytes(UTF_8);
  }

  @Override
  public long digest() {
    return items;
  }

  @Override
  public byte[] snapshot() {
    return ByteBuffer.allocate(8).putLong(items).array();
  }

  @Override
  public void restore(byte[] snapshot) {
    items = ByteBuffer.wrap(snapshot).getLong();
  }
}
