package io.quorate.sim.explore;

import io.quorate.paxos.Configuration;
import io.quorate.paxos.ConfigurationFormat;
import io.quorate.paxos.Value;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What clients and the operator send to replicas. Writes, reads and changes have one session each,
 * and are numbered from 1 by their sequences.
 */
final class ClientValues {
  private static final int WRITES = 1;
  private static final int READS = 2;
  private static final int CHANGES = 3;

  private ClientValues() {}

  /** Its command is its number. */
  static Value write(int number) {
    return Value.of(WRITES, number, new byte[] {(byte) number});
  }

  static Value read(int number) {
    return Value.of(READS, number, new byte[0]);
  }

  static Value change(Configuration next) {
    return Value.change(CHANGES, next.version(), ConfigurationFormat.of(next));
  }

  /** True for a write, and for its reply. */
  static boolean isWrite(Value value) {
    return value.session() == WRITES;
  }

  /** True for a read, and for its reply. */
  static boolean isRead(Value value) {
    return value.session() == READS;
  }

  /** The name of the request that a stimulus brings. */
  static String name(Stimulus stimulus) {
    int session =
        switch (stimulus.kind()) {
          case READ -> READS;
          case CHANGE -> CHANGES;
          default -> WRITES;
        };
    return Actor.requestName(session, stimulus.argument());
  }

  /** A value's name in timelines and violations. */
  static String name(Value value) {
    if (value.isBatch()) {
      return value.parts().stream().map(ClientValues::name).collect(Collectors.joining(", "));
    }
    return value.isNoop() ? Actor.NO_OP : Actor.requestName(value.session(), value.sequence());
  }

  /** The writes with these numbers, in words. */
  static String names(List<Integer> writes) {
    return writes.isEmpty()
        ? "no write"
        : writes.stream().map(each -> name(write(each))).collect(Collectors.joining(", "));
  }
}
