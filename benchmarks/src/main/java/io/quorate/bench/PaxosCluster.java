package io.quorate.bench;

import io.quorate.paxos.Effect;
import io.quorate.paxos.Effects;
import io.quorate.paxos.Event;
import io.quorate.paxos.Limits;
import io.quorate.paxos.Replica;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import java.util.ArrayDeque;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Three replicas on one thread, each with an inbox; nothing is lost. A value is proposed at the
 * leader, voted for, executed on all three, and answered. A group with batches also has lean votes:
 * two ACCEPTs and two LEARNs a slot.
 *
 * @param <P> what a message is on its way
 */
final class PaxosCluster<P> {

  private static final int MEMBERS = 3;
  private static final int GROUP = 1;

  private final MessageTransport<P> transport;
  private final boolean hasRemoteClients;
  private final Node leader;
  private final Node second;
  private final Node third;
  private final Effects effects = Effects.withoutDeliveries();
  private long answered;

  /**
   * @param hasRemoteClients true if requests and replies also pass the transport; otherwise clients
   *     call the leader, as those of MicroRaft do
   */
  PaxosCluster(MessageTransport<P> transport, Limits limits, boolean hasRemoteClients) {
    this.transport = transport;
    this.hasRemoteClients = hasRemoteClients;
    leader = new Node(1, limits);
    second = new Node(2, limits);
    third = new Node(3, limits);
    stepAll(new Event.Booted());
  }

  void request(Value value) {
    if (hasRemoteClients) {
      leader.post(new Envelope(GROUP, 0, 0, new Message.Client(value)));
    } else {
      leader.replica.step(new Event.Proposed(value), effects);
    }
  }

  /** Lets every message arrive that is on its way. */
  void settle() {
    do {
      leader.drain();
      second.drain();
      third.drain();
    } while (!(leader.inbox.isEmpty() && second.inbox.isEmpty()));
  }

  /** Lets messages go to the followers and back until so many requests are answered. */
  int roundTripsUntilAnswered(int requests) {
    int roundTrips = 0;
    for (leader.drain(); answered < requests; leader.drain()) {
      if (second.inbox.isEmpty()) {
        throw new IllegalStateException(answered + " of " + requests + " were answered");
      }
      second.drain();
      third.drain();
      roundTrips++;
    }
    return roundTrips;
  }

  /** Moves every replica's clock on by one, which now and then makes a heartbeat. */
  void tick() {
    stepAll(new Event.Ticked());
  }

  /** Values that every replica has executed, and whose client was answered. */
  long committed() {
    return Math.min(
        Math.min(answered, leader.machine.digest()),
        Math.min(second.machine.digest(), third.machine.digest()));
  }

  /** Slots that the leader has delivered. */
  long slots() {
    return leader.replica.nextSlot();
  }

  private void stepAll(Event event) {
    for (Node node : List.of(leader, second, third)) {
      node.replica.step(event, effects);
      node.carryOut();
    }
    settle();
  }

  private Node node(int id) {
    return id == 1 ? leader : id == 2 ? second : third;
  }

  private final class Node {
    private final int id;
    private final CountingMachine machine = new CountingMachine();
    private final Replica replica;
    private final ArrayDeque<P> inbox = new ArrayDeque<>();

    Node(int id, Limits limits) {
      this.id = id;
      ReplicaConfig config =
          ReplicaConfig.of(id, MEMBERS).withLimits(limits).withLeanVotes(limits.batchValues() > 1);
      replica = new Replica(config, machine, new SplittableRandom(id));
    }

    void post(Envelope envelope) {
      inbox.add(transport.pack(envelope));
    }

    void drain() {
      for (P next = inbox.poll(); next != null; next = inbox.poll()) {
        replica.receive(transport.unpack(next), effects);
      }
      carryOut();
    }

    void carryOut() {
      for (int i = 0; i < effects.size(); i++) {
        Effect effect = effects.get(i);
        if (effect instanceof Effect.Answer(long _, Message message)) {
          answer(message);
        } else if (effect instanceof Effect.Broadcast(Message message)) {
          Envelope envelope = replica.envelope(message);
          node(id == 1 ? 2 : 1).post(envelope);
          node(id == 3 ? 2 : 3).post(envelope);
        } else if (effect instanceof Effect.Send(int to, Message message)) {
          node(to).post(replica.envelope(message));
        }
      }
      effects.clear();
    }

    private void answer(Message sent) {
      Message received =
          hasRemoteClients
              ? transport.unpack(transport.pack(replica.envelope(sent))).message()
              : sent;
      answered += received instanceof Message.Reply ? 1 : 0;
    }
  }
}
