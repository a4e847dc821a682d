package io.quorate.sim.explore;

import io.quorate.fabric.trace.PaxosLabels;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Durability;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Event;
import io.quorate.paxos.Replica;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.sim.explore.Actor.Act;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Turns the effects of a replica's step into acts, with the facts that they establish. */
final class EffectActs {
  private final Replica replica;
  private final int node;
  private final List<Act> acts = new ArrayList<>();

  /** The last proposal that the step has received or sent; a vote does not repeat its value. */
  private Message.@Nullable Accept proposal;

  private boolean changesState;

  private EffectActs(Replica replica) {
    this.replica = replica;
    this.node = replica.config().self();
  }

  static List<Act> of(
      Event event, List<Effect> effects, Replica replica, @Nullable WriteList machine) {
    EffectActs step = new EffectActs(replica);
    step.begin(event, effects);
    effects.forEach(step::add);
    if (machine != null && step.changesState) {
      List<Integer> writes = WriteList.writesIn(machine.snapshot());
      step.establish(new PaxosPast.Holds(step.node, replica.nextSlot(), writes));
    }
    return step.acts;
  }

  private void begin(Event event, List<Effect> effects) {
    if (event instanceof Event.Received(Envelope envelope)
        && envelope.message() instanceof Message.Accept accept) {
      proposal = accept;
    }
    if (event instanceof Event.Asked(Value query)
        && effects.stream().noneMatch(effect -> refuses(effect, query))) {
      establish(new PaxosPast.Asked(query.sequence()));
    }
  }

  private static boolean refuses(Effect effect, Value request) {
    return effect instanceof Effect.Answer(long session, Message.Refusal refusal)
        && session == request.session()
        && refusal.sequence() == request.sequence();
  }

  private void add(Effect effect) {
    switch (effect) {
      case Effect.Store store -> acts.add(new Actor.Save(store.record()));
      case Effect.Send(int to, Message message) -> send(List.of(to), message);
      case Effect.Broadcast(Message message) -> send(replica.audience(), message);
      case Effect.Deliver delivery -> deliver(delivery);
      case Effect.Redelivered(Effect.Deliver before) -> deliver(before);
      case Effect.Answer(long _, Message.Reply(Value reply)) -> answer(reply);
      case Effect.Installed installed -> {
        acts.add(new Actor.Install(installed.slot()));
        changesState = true;
      }
      case Effect.LeaderChanged(int leader, Ballot ballot)
          when leader == node && replica.isLeader() ->
          establish(
              new PaxosPast.Elected(ballot, Math.max(replica.votedBelow(), replica.nextSlot())));
      case Effect.Restored _ -> changesState = true;
      case Effect.Answer _, Effect.LeaderChanged _, Effect.MemoryLost _, Effect.Reconfigured _ -> {}
    }
  }

  private void send(List<Integer> receivers, Message message) {
    receivers.forEach(to -> acts.add(new Actor.Send(to, replica.envelope(message))));
    if (message instanceof Message.Accept accept) {
      proposal = accept;
    }
    boolean isVote =
        message instanceof Message.Learn
            || (message instanceof Message.Accept accept && accept.lean());
    if (isVote && replica.config().durability() == Durability.VOLATILE) {
      Message.Accept voted = Objects.requireNonNull(proposal, "a vote without a proposal");
      establish(
          new PaxosPast.Cast(
              node, voted.ballot(), voted.slot(), voted.value(), replica.incarnations()));
    }
  }

  private void deliver(Effect.Deliver delivery) {
    String name = ClientValues.name(delivery.value());
    acts.add(new Actor.Decide(delivery.slot(), name, PaxosLabels.delivery(delivery.outcome())));
    establish(new PaxosPast.Delivered(node, delivery));
    changesState = true;
  }

  private void answer(Value reply) {
    if (ClientValues.isRead(reply) || ClientValues.isWrite(reply)) {
      String writes = ClientValues.names(WriteList.writesIn(reply.bytes()));
      acts.add(new Actor.Answer(ClientValues.name(reply), writes));
      establish(new PaxosPast.Answered(node, reply));
    }
  }

  private void establish(Past.Fact fact) {
    acts.add(new Actor.Establish(fact));
  }
}
