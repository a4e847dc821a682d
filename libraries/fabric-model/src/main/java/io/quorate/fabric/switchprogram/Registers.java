package io.quorate.fabric.switchprogram;

import io.quorate.hosts.ServiceHosts;

/**
 * The state of a switch's programs that survives a restart: delivery progress and the last numbers
 * assigned to packets and replies. Each service has its own registers, initially 0.
 *
 * <p>Simulated registers last as long as their switch. Live ones outlast the switch's process.
 */
public interface Registers {

  long get(int index);

  /** Writes the register at an index from 0 to {@link Places#count} - 1. */
  void set(int index, long value);

  /** Marks all local service hosts as diverged, so that they are restarted and fed anew. */
  static void giveHostsUp(Registers registers) {
    registers.set(Places.GIVEN_UP, -1);
  }

  /**
   * For registers that may have lost their last seconds: numbers leap beyond those that may have
   * been used, and the hosts are fed anew.
   *
   * @param hosts the number of the service's hosts in the whole fabric
   */
  static void afterPowerFailure(Registers registers, int hosts) {
    registers.set(Places.STAMPED, registers.get(Places.STAMPED) + (1 << 24));
    registers.set(Places.HOSTS, ServiceHosts.setBack(registers.get(Places.HOSTS)));
    for (int host = 0; host < hosts; host++) {
      int epoch = Places.HOSTS + ServiceHosts.epochRegister(host);
      registers.set(epoch, registers.get(epoch) + (1 << 10));
    }
    giveHostsUp(registers);
  }

  /**
   * Fills the empty registers of a switch that replaces a lost one, with numbers beyond those that
   * the lost one has used.
   *
   * @param sequence the highest that the group knows of
   * @param epoch above every epoch of the lost switch's hosts
   */
  static void succeed(Registers registers, int hosts, long sequence, int epoch) {
    registers.set(Places.STAMPED, sequence);
    registers.set(Places.HOSTS, ServiceHosts.setBack(0)); // The lost edge has passed replies on.
    for (int host = 0; host < hosts; host++) {
      registers.set(Places.HOSTS + ServiceHosts.epochRegister(host), epoch);
    }
    giveHostsUp(registers); // Nothing tells what the lost hosts have answered.
  }

  /** True if the local service hosts have had the packets of another cluster than this one. */
  static boolean areOfAnotherCluster(Registers registers, int clusterId) {
    long own = registers.get(Places.CLUSTER);
    return own != 0 && own != clusterId;
  }

  /**
   * The id of the cluster whose packets this switch delivers to its hosts; 0 if none is set yet.
   */
  static int clusterOf(Registers registers) {
    return (int) registers.get(Places.CLUSTER);
  }

  /** Sets the cluster whose packets the local service hosts get from now on. */
  static void joinCluster(Registers registers, int clusterId) {
    registers.set(Places.CLUSTER, clusterId);
  }

  /** Makes an edge switch accept replies whose numbers it has seen from other hosts before. */
  static void forgetReplies(Registers registers) {
    registers.set(Places.HOSTS, 0);
  }

  /** True if the local service hosts have been given a packet of this slot, or of a later one. */
  static boolean haveHostsReached(Registers registers, long slot) {
    long next = registers.get(Places.NEXT_SLOT);
    return next > slot || (next == slot && registers.get(Places.NEXT_INDEX) > 0);
  }

  /** True if the fast path may have done more than these registers and the files say. */
  static boolean isProgramAhead(Registers registers) {
    return registers.get(Places.PROGRAM_AHEAD) != 0;
  }

  static void setProgramAhead(Registers registers, boolean isAhead) {
    if (isAhead != isProgramAhead(registers)) {
      registers.set(Places.PROGRAM_AHEAD, isAhead ? 1 : 0);
    }
  }

  /** The local service hosts have been given the slots below this one. */
  static void serveBelow(Registers registers, long slot) {
    if (slot > registers.get(Places.NEXT_SLOT)) {
      registers.set(Places.NEXT_SLOT, slot);
      registers.set(Places.NEXT_INDEX, 0);
    }
  }

  static Registers inMemory(int count) {
    long[] values = new long[count];
    return new Registers() {
      @Override
      public long get(int index) {
        return values[index];
      }

      @Override
      public void set(int index, long value) {
        values[index] = value;
      }
    };
  }

  /** The register layout. */
  final class Places {

    /** Highest sequence stamped on a client's packet. */
    public static final int STAMPED = 0;

    /** The next slot to hand to service hosts, and the next value in it. */
    static final int NEXT_SLOT = 1;

    static final int NEXT_INDEX = 2;

    /** Nonzero if the local service hosts have diverged. Only old recordings use 3 and 5. */
    static final int GIVEN_UP = 4;

    /** The cluster id of the group whose slots are counted here; 0 if it is unknown. */
    static final int CLUSTER = 6;

    static final int PROGRAM_AHEAD = 7;

    /** Start of the registers of {@link ServiceHosts}, the first of which is the edge's. */
    static final int HOSTS = 8;

    private Places() {}

    /** How many registers the programs of a switch need for one service of a fabric. */
    public static int count(Directory directory) {
      return HOSTS + ServiceHosts.registers(directory.serviceHosts().size());
    }
  }
}
