package io.quorate.paxos.state;

import io.quorate.paxos.Configurations.Epoch;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Derives the recipients of broadcasts, and whether this node may lead, from the configurations
 * that are still needed: the current one, the next one, and the outgoing one until its successor
 * has the state.
 */
public final class ActiveMembers {

  private final Epochs configurations;
  private final LongSupplier watermark;
  private final MemberIndex members;
  private final int self;

  private List<Epoch> needed = List.of();
  private List<Integer> audience = List.of();
  private boolean mayLead;
  private boolean isNeeded;

  public ActiveMembers(MemberIndex members, Epochs configurations, LongSupplier watermark) {
    this.configurations = configurations;
    this.watermark = watermark;
    this.members = members;
    this.self = members.self();
  }

  /** The other members that play any role, ascending; read only. */
  public List<Integer> audience() {
    refresh();
    return audience;
  }

  /**
   * True if a starting member asks this one for its state. A closed group asks every other node. An
   * open group asks only those with a role, because its former nodes are gone for good.
   */
  public boolean isAskedAtStart(int index) {
    return members.isOpen()
        ? audience().contains(members.node(index))
        : index != members.selfIndex();
  }

  /** True if this node plays any role. */
  public boolean isNeeded() {
    refresh();
    return isNeeded;
  }

  /** True if this node's vote counts somewhere: only then may it become a candidate. */
  public boolean mayLead() {
    refresh();
    return mayLead;
  }

  /**
   * True if these other members form a recovery quorum of every needed configuration. Where even
   * all other acceptors are too few, all of them suffice.
   *
   * @param heard by index
   */
  public boolean areEnough(BitSet heard) {
    refresh();
    return needed.stream().allMatch(each -> areEnough(each, heard));
  }

  private boolean areEnough(Epoch epoch, BitSet heard) {
    return epoch.quorums().isRecoveryQuorum(heard)
        || epoch.configuration().acceptors().stream()
            .allMatch(node -> node == self || heard.get(members.indexOf(node)));
  }

  private boolean isNewest(Epoch epoch) {
    return epoch.configuration().version() == configurations.newest().configuration().version();
  }

  /** Cheap while nothing changes, which is nearly always. */
  private void refresh() {
    if (!needed.isEmpty()
        && isNewest(needed.getLast())
        && (needed.size() == 1 || needed.get(1).fromSlot() > watermark.getAsLong())) {
      return;
    }
    needed = new ArrayList<>(configurations.needed(watermark.getAsLong()));
    TreeSet<Integer> nodes = new TreeSet<>();
    mayLead = false;
    for (Epoch each : needed) {
      nodes.addAll(each.configuration().acceptors());
      nodes.addAll(each.configuration().learners());
      mayLead |= each.configuration().isAcceptor(self);
    }
    isNeeded = nodes.remove(self);
    audience = List.copyOf(nodes);
  }
}
