package io.quorate.fabric.observe;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Incarnations;
import java.util.function.LongUnaryOperator;

/**
 * What a member holds when it has recovered.
 *
 * @param known the incarnations of others that it knows
 * @param promised the highest ballot
 * @param nextSlot every slot below it is delivered
 * @param voted by slot, packed ballot of the vote; {@link Ballot#NONE} if there is none
 */
public record RecoveredState(
    Incarnations known, Ballot promised, long nextSlot, LongUnaryOperator voted) {}
