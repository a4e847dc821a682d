package io.quorate.paxos.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.ConfigurationFormat;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Effects;
import io.quorate.paxos.Event;
import io.quorate.paxos.Quorums;
import io.quorate.paxos.Replica;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.message.Message.Accept;
import io.quorate.paxos.message.Message.Ack;
import io.quorate.paxos.message.Message.Canvass;
import io.quorate.paxos.message.Message.Chosen;
import io.quorate.paxos.message.Message.Join;
import io.quorate.paxos.message.Message.Learn;
import io.quorate.paxos.message.Message.Promise;
import io.quorate.paxos.message.Message.Recover;
import io.quorate.paxos.message.Message.Support;
import io.quorate.paxos.message.Message.Trust;
import io.quorate.paxos.message.Message.Vote;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.store.StoreRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * One replica, whose peers and clients the test plays. That suits a story in which a single late or
 * wrong message matters. Each step returns the messages that the replica sends in it.
 */
public final class Solo {

  /** The ballot of node 1, which every member has promised at first. */
  public static final Ballot FIRST_BALLOT = new Ballot(0, 1);

  private static final int PATIENCE_TICKS = 1_000;

  private final Setup setup;
  private final int self;
  private final List<StoreRecord> store;
  private final Queue<Message> unanswered = new ArrayDeque<>();
  private final Map<Long, Value> proposals = new TreeMap<>();
  private Replica replica;
  private int starts = 1;
  private int nonce;

  /** This node of a group that has just started, and has heard the first heartbeat. */
  public Solo(Setup setup, int self) {
    Cluster cluster = new Cluster(setup);
    cluster.stabilize();
    this.setup = setup;
    this.self = self;
    this.replica = cluster.replica(self);
    this.store = new ArrayList<>(cluster.stored(self).records());
  }

  /** The request with this sequence number, which writes a key of its own. */
  public static Value put(long sequence) {
    return Notation.value(7, sequence, "put k" + sequence + " v");
  }

  /** An operator's request for the configuration of this version, with these members. */
  public static Value change(long version, Integer... members) {
    List<Integer> nodes = List.of(members);
    Configuration next = new Configuration(version, nodes, nodes, Quorums.majority(nodes.size()));
    return Value.change(Cluster.OPERATOR, version, ConfigurationFormat.of(next));
  }

  /** The messages of one type. */
  public static <M extends Message> List<M> only(Class<M> type, List<Message> messages) {
    return messages.stream().filter(type::isInstance).map(type::cast).toList();
  }

  public Replica replica() {
    return replica;
  }

  /** By slot, what the replica has last proposed. */
  public Map<Long, Value> proposals() {
    return proposals;
  }

  // ---------------------------------------------------------------- single steps

  public List<Message> step(Event event) {
    return carryOut(replica.step(event));
  }

  /** A message from the sender's first start. */
  public List<Message> hears(int sender, Message message) {
    return hears(sender, 1, message);
  }

  public List<Message> hears(int sender, int incarnation, Message message) {
    return hears(new Envelope(1, setup.clusterId, sender, incarnation, message));
  }

  public List<Message> hears(Envelope envelope) {
    return step(new Event.Received(envelope));
  }

  public List<Message> isAskedToOrder(Value request) {
    return step(new Event.Proposed(request));
  }

  public List<Message> isAskedToRead(long sequence) {
    return step(new Event.Asked(Notation.value(8, sequence, "get k1")));
  }

  public List<Message> waits(int ticks) {
    List<Message> sent = new ArrayList<>();
    for (int tick = 0; tick < ticks; tick++) {
      sent.addAll(step(new Event.Ticked()));
    }
    return sent;
  }

  public void takesCheckpoint() {
    Effects out = new Effects();
    replica.checkpoint(out);
    carryOut(out.toList());
  }

  private List<Message> carryOut(List<Effect> effects) {
    List<Message> sent = new ArrayList<>();
    for (Effect effect : effects) {
      switch (effect) {
        case Effect.Store(StoreRecord record) -> {
          if (record instanceof StoreRecord.Checkpoint) {
            store.clear();
          }
          store.add(record);
        }
        case Effect.Send(int _, Message message) -> sent.add(message);
        case Effect.Broadcast(Message message) -> sent.add(message);
        case Effect.Answer(long _, Message message) -> sent.add(message);
        default -> {}
      }
    }
    only(Accept.class, sent).forEach(each -> proposals.put(each.slot(), each.value()));
    unanswered.addAll(sent);
    return sent;
  }

  // ---------------------------------------------------------------- starts

  /** Starts again with what it has stored. */
  public List<Message> restarts() {
    return restartsWith(setup.config(self));
  }

  public List<Message> restartsWith(ReplicaConfig config) {
    Recovered found = new Recovered(store);
    starts = Math.max(starts, found.incarnation()) + 1;
    StateMachine machine = setup.machine ? new KeyValueMachine() : null;
    SplittableRandom random = new SplittableRandom(starts);
    replica =
        setup.hosted
            ? Replica.hosted(config, starts, machine, random, found)
            : new Replica(config, starts, machine, random, found);
    replica.useRanges(setup.ranges);
    List<Message> sent = step(new Event.Booted());
    only(Join.class, sent).forEach(each -> nonce = each.nonce());
    only(Recover.class, sent).forEach(each -> nonce = each.nonce());
    return sent;
  }

  /** Starts as if for the first time, with these records alone. */
  public List<Message> startsAnew(StoreRecord... records) {
    store.clear();
    store.addAll(List.of(records));
    starts = 0;
    return restarts();
  }

  /** What an answer to this start must echo. */
  public int echo() {
    return nonce == 0 ? starts : nonce;
  }

  // ---------------------------------------------------------------- what the peers usually do

  /** Node 1 leads, and tells it that these values are chosen in the next slots. */
  public void learns(Value... values) {
    for (Value value : values) {
      long slot = replica.nextSlot();
      hears(1, new Trust(FIRST_BALLOT, slot + 1, slot, 0));
      hears(1, new Chosen(slot, value));
    }
  }

  /** Hears nothing until it starts a pre-vote; returns the ballot that it asks about. */
  public Ballot canvasses() {
    for (int tick = 0; tick < PATIENCE_TICKS; tick++) {
      List<Canvass> asked = only(Canvass.class, waits(1));
      if (!asked.isEmpty()) {
        return asked.getFirst().ballot();
      }
    }
    throw new AssertionError("node " + self + " starts no pre-vote");
  }

  /** Wins a pre-vote; returns its ballot as a candidate. */
  public Ballot becomesCandidate() {
    Ballot ballot = canvasses();
    replica.audience().forEach(peer -> hears(peer, new Support(ballot)));
    assertThat(replica.isCandidate()).isTrue();
    return ballot;
  }

  /** Wins an election in which every peer reports these votes; returns its ballot. */
  public Ballot isElected(Vote... votes) {
    Ballot ballot = becomesCandidate();
    long from = replica.nextSlot();
    Promise promise = new Promise(ballot, from, List.of(votes), from, true, 0, 0);
    replica.audience().forEach(peer -> hears(peer, promise));
    assertThat(replica.isLeader()).isTrue();
    return ballot;
  }

  /**
   * These peers vote for all that it has proposed and goes on to propose, and keep up with it. They
   * confirm no round of heartbeats.
   */
  public List<Message> isFollowedBy(int... peers) {
    List<Message> sent = new ArrayList<>();
    while (!unanswered.isEmpty()) {
      Message message = unanswered.remove();
      for (int peer : peers) {
        if (message instanceof Accept accept) {
          sent.addAll(hears(peer, new Learn(accept.ballot(), accept.slot())));
        } else if (message instanceof Trust trust) {
          sent.addAll(hears(peer, new Ack(trust.ballot(), replica.nextSlot(), 0)));
        }
      }
    }
    return sent;
  }

  /** As {@link #isFollowedBy}, for so many ticks. */
  public List<Message> leads(int ticks, int... peers) {
    List<Message> sent = new ArrayList<>(isFollowedBy(peers));
    for (int tick = 0; tick < ticks; tick++) {
      sent.addAll(waits(1));
      sent.addAll(isFollowedBy(peers));
    }
    return sent;
  }
}
