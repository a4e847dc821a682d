package io.quorate.ovs.replay;

import io.quorate.fabric.Host;
import io.quorate.fabric.Switch;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.switchprogram.Registers;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Numbers the replies from each local service host to each edge switch, and counts the requests
 * delivered from that edge. A service replies at most once per request. Surplus datagrams get no
 * number, because they would put the host's numbers ahead of the other hosts'.
 */
final class AnswerNumbers {

  /** Returned by {@link #next} for a surplus datagram. */
  static final long NO_ANSWER = -1;

  private final Registers registers;
  private final int hosts;

  private final int edges;
  private final List<String> switches;

  AnswerNumbers(Directory directory, Registers registers) {
    this.registers = registers;
    this.hosts = directory.serviceHosts().size();
    this.edges = directory.fabric().switches().size();
    this.switches = directory.fabric().switches().stream().map(Switch::name).toList();
  }

  /** Counts a request from the client's edge switch that was delivered to the host. */
  void handed(int host, Host client) {
    int index = index(host, client) + edges * hosts;
    registers.set(index, registers.get(index) + 1);
  }

  /**
   * Returns the number of the host's next reply to the client's edge, from 1, or {@link #NO_ANSWER}
   * if it has already sent one reply per request.
   */
  long next(int host, Host client) {
    int index = index(host, client);
    long number = registers.get(index) + 1;
    if (number > registers.get(index + edges * hosts)) {
      return NO_ANSWER;
    }
    registers.set(index, number);
    return number;
  }

  /** The highest number of any host's reply to the edge switch with this index. */
  long highest(int edge) {
    int first = FormerRegisters.ANSWERS + edge * hosts;
    return IntStream.range(first, first + hosts).mapToLong(registers::get).max().orElse(0);
  }

  /** The index of the client's edge switch in the fabric. */
  int edge(Host client) {
    return switches.indexOf(client.attachedTo());
  }

  private int index(int host, Host client) {
    return FormerRegisters.ANSWERS + edge(client) * hosts + host;
  }
}
