package com.example.papers;

import io.quorate.spi.ProtocolNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** The slots whose content is final. It decides them in order, and asks for those that it lacks. */
final class Log {

  private static final int GAPS_AT_ONCE = 64;

  private final ProtocolNode node;
  private final int patienceTicks;
  private final IntConsumer ask;
  private final Map<Integer, byte[]> entries = new HashMap<>();
  private int decided;
  private int end;
  private int stuckTicks;

  /** It asks for its gaps after so many ticks without progress. */
  Log(ProtocolNode node, int patienceTicks, IntConsumer ask) {
    this.patienceTicks = patienceTicks;
    this.node = node;
    this.ask = ask;
  }

  /** A slot keeps its first content. */
  void put(int slot, byte[] request) {
    expect(slot + 1);
    entries.putIfAbsent(slot, request);
    for (; has(decided); decided++) {
      node.decided(decided, get(decided));
      stuckTicks = 0;
    }
  }

  /** The slots below this one are in use. */
  void expect(int slot) {
    end = Math.max(end, slot);
  }

  boolean has(int slot) {
    return entries.containsKey(slot);
  }

  byte[] get(int slot) {
    return Objects.requireNonNull(entries.get(slot));
  }

  int decided() {
    return decided;
  }

  int end() {
    return end;
  }

  /** A busy member makes progress, so nothing is asked for that only waits in a queue. */
  void tick() {
    if (decided < end && ++stuckTicks % patienceTicks == 0) {
      IntStream.range(decided, end).filter(slot -> !has(slot)).limit(GAPS_AT_ONCE).forEach(ask);
    }
  }
}
