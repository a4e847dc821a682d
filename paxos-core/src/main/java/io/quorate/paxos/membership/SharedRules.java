package io.quorate.paxos.membership;

import io.quorate.paxos.Configuration;
import io.quorate.paxos.Durability;
import io.quorate.paxos.Limits;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.state.MemberIndex;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings that all members must share, because they decide what is executed, who votes and how
 * long a lease lasts. Leaders and candidates send a hash of them, and messages from members with
 * another hash are dropped. Members that run commit 8906a56 send none, and are trusted.
 */
public final class SharedRules {

  /** The list of these settings, for messages to the operator. */
  public static final String WHAT =
      "members, first leader, quorums, durability, leases, window, sessions and message size";

  private static final int PRIME = 0x01000193;

  private final MemberIndex members;
  private final int own;

  /** By index, the incarnation in which a member sent another hash; 0 if it has not. */
  private int[] differingIn;

  /** By index, the incarnation in which a member sent the same hash, or none. */
  private int[] agreeingIn;

  /**
   * True while others vouch for these rules: the last leader that was heard has them, or a member
   * has answered a question that carried them.
   */
  private boolean areConfirmed;

  private boolean hasRefusedValues;

  public SharedRules(ReplicaConfig config, MemberIndex members) {
    this.members = members;
    this.own = number(config, members.isOpen());
    this.differingIn = new int[members.size()];
    this.agreeingIn = new int[members.size()];
    members.onGrowth(this::addMember);
  }

  private void addMember(int size) {
    differingIn = Arrays.copyOf(differingIn, size);
    agreeingIn = Arrays.copyOf(agreeingIn, size);
  }

  /** The hash of the settings; never 0. */
  public static int number(ReplicaConfig config) {
    return number(config, false);
  }

  /** As above. The members of an open group may list different nodes. */
  public static int number(ReplicaConfig config, boolean isOpen) {
    Configuration initial = config.initial();
    Limits limits = config.limits();
    int number = 0x811C9DC5;
    for (List<Integer> nodes :
        List.of(
            isOpen ? List.<Integer>of() : config.members(),
            initial.acceptors(),
            initial.learners(),
            List.of(
                config.firstLeader(),
                initial.quorums().phase1(),
                initial.quorums().phase2(),
                config.durability() == Durability.DURABLE ? 0 : 1,
                config.reads().lease().ticks(),
                config.reads().lease().driftPpm()),
            List.of(limits.windowSlots(), limits.sessionsMax(), limits.messageBytesMax()))) {
      number = (number ^ nodes.size()) * PRIME;
      for (int each : nodes) {
        number = (number ^ each) * PRIME;
        number ^= number >>> 15;
      }
    }
    return number == 0 ? 1 : number;
  }

  public int own() {
    return own;
  }

  public boolean agreesWith(int told) {
    return told == 0 || told == own;
  }

  /**
   * True if the sender has other rules, or proposes before it has sent its hash: a member with
   * other quorums may lead by mistake. Followers send no hash, so a member takes values from them
   * only while its own rules are confirmed.
   */
  public boolean refuse(int index, int incarnation, Message message) {
    if (message instanceof Message.Accept accept) {
      return agreeingIn[index] != incarnation && accept.ballot().node() == members.node(index);
    }
    if (!areConfirmed
        && agreeingIn[index] != incarnation
        && (message instanceof Message.Chosen || message instanceof Message.Piece)) {
      hasRefusedValues = true;
      return true;
    }
    if (!(message instanceof Message.Learn)) {
      hear(index, incarnation, message);
    }
    return differs(index, incarnation);
  }

  /** True if the member has sent the same hash in this incarnation, so that it may propose. */
  public boolean agrees(int index, int incarnation) {
    return agreeingIn[index] == incarnation;
  }

  /** True if the member has sent another hash in this incarnation. */
  public boolean differs(int index, int incarnation) {
    return differingIn[index] == incarnation;
  }

  private void hear(int index, int incarnation, Message message) {
    if (differingIn[index] != incarnation) {
      differingIn[index] = 0; // It has restarted, perhaps with the right settings.
    }
    switch (message) {
      case Message.Trust trust -> {
        hear(index, incarnation, trust.rules());
        areConfirmed = !differs(index, incarnation);
      }
      case Message.Recovered _, Message.Ack _ -> areConfirmed |= !differs(index, incarnation);
      case Message.Canvass canvass -> hear(index, incarnation, canvass.rules());
      case Message.Prepare prepare -> hear(index, incarnation, prepare.rules());
      case Message.Join join when join.rules() != 0 -> hear(index, incarnation, join.rules());
      case Message.Recover recover -> hear(index, incarnation, recover.rules());
      default -> {}
    }
  }

  private void hear(int index, int incarnation, int told) {
    boolean agrees = agreesWith(told);
    differingIn[index] = agrees ? 0 : incarnation;
    agreeingIn[index] = agrees ? incarnation : 0;
  }

  /** Describes a mismatch for the operator; null if there is none. */
  public @Nullable String objection() {
    for (int index = 0; index < differingIn.length; index++) {
      if (differingIn[index] != 0) {
        return "member %s has different settings: %s must be the same on all"
            .formatted(members.node(index), WHAT);
      }
    }
    return null;
  }

  /** Why a member that is behind takes no values, for the operator; null if it takes them. */
  public @Nullable String unconfirmed() {
    return hasRefusedValues && !areConfirmed
        ? "it cannot catch up until it hears a leader, because it must first compare its settings with the leader's"
        : null;
  }
}
