package io.quorate.ovs.topology;

import io.quorate.fabric.plan.FlowPlan;

/**
 * How one bridge numbers its ports. In a fabric, port 100 leads to the switch's process. Where the
 * bridge's owner uses that number, the process gets a free one, and the fabric calls the owner's
 * port by that.
 *
 * @param paxos the bridge's number of the port that leads to the process
 */
public record PortNumbers(int paxos) {

  public static final PortNumbers AS_PLANNED = new PortNumbers(FlowPlan.PAXOS_PORT);

  /** The bridge's number for the fabric's, or the fabric's for the bridge's. */
  public int swapped(int number) {
    return number == FlowPlan.PAXOS_PORT ? paxos : number == paxos ? FlowPlan.PAXOS_PORT : number;
  }
}
