package io.quorate.bench;

import io.quorate.paxos.Limits;
import io.quorate.paxos.ReplicaConfig;

/** Counts the round trips until a leader has answered a burst of commands. No clock ticks. */
public final class BurstTable {
  private static final int COMMANDS = 1_000;

  private BurstTable() {}

  public static void main(String[] args) {
    System.out.println("| 1,000 commands of 64 bytes at once | round trips | slots |");
    System.out.println("| --- | ---: | ---: |");
    print("without batches", Limits.DEFAULT);
    print("the default settings", ReplicaConfig.of(1, 3).limits());
  }

  private static void print(String row, Limits limits) {
    PaxosCluster<?> cluster = new PaxosCluster<>(new MessageTransport.Direct(), limits, false);
    for (int session = 0; session < COMMANDS; session++) {
      cluster.request(Load.value(session, 0));
    }
    int roundTrips = cluster.roundTripsUntilAnswered(COMMANDS);
    System.out.printf("| %s | %s | %s |%n", row, roundTrips, cluster.slots());
  }
}
