package io.quorate.sim.invariant;

import io.quorate.fabric.observe.Observer;
import io.quorate.paxos.message.Message;

/**
 * In a volatile group a lean ACCEPT is also its sender's vote. This reports that vote as a LEARN,
 * so that it is counted and checked like any other.
 */
public final class LeaderVotes implements Observer {

  private final ConfigurationLog changes;
  private final Observer votes;

  /**
   * @param changes whose votes count in a slot
   * @param votes hears of the ACCEPT before this
   */
  public LeaderVotes(ConfigurationLog changes, Observer votes) {
    this.changes = changes;
    this.votes = votes;
  }

  @Override
  public void sent(int node, int to, Message message) {
    if (message instanceof Message.Accept accept
        && accept.lean()
        && changes.at(accept.slot()).isAcceptor(node)) {
      votes.sent(node, to, new Message.Learn(accept.ballot(), accept.slot()));
    }
  }
}
