package io.quorate.fabric.explore;

import io.quorate.fabric.random.SeededRandom;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.fabric.trace.PaxosLabels;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.paxos.Bootstrap;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Event;
import io.quorate.paxos.Limits;
import io.quorate.paxos.Replica;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.Timing;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.store.StoreRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Hosts the shipped {@link Replica} as a durable member, through its public contract alone. */
final class ReplicaActor implements Actor {
  private static final int CLUSTER_ID = 1;

  /** The shortest intervals, and no random one: the search decides whose timer expires. */
  private static final Timing TIMING = new Timing(2, 3, 3, 2);

  /** More than any timer takes, with all its back-off. */
  private static final int TICKS_MAX = 100;

  private final ReplicaConfig config;
  private final StoreRecord bootstrap;
  private final AcceptorRules rules;
  private @Nullable Replica replica;

  ReplicaActor(ReplicaConfig config) {
    this.config = config;
    this.bootstrap = Bootstrap.newGroup(config, CLUSTER_ID);
    this.rules = new AcceptorRules(config.self(), bootstrap);
  }

  static ReplicaConfig config(int self, int members) {
    ReplicaConfig usual = ReplicaConfig.durable(self, members);
    Limits limits = Limits.DEFAULT.withSessionsMax(SearchScope.COUNT_MAX);
    return new ReplicaConfig(
        usual.group(),
        self,
        usual.members(),
        usual.firstLeader(),
        usual.quorums(),
        TIMING,
        limits,
        usual.durability());
  }

  static String name(Value value) {
    return value.isNoop() ? NO_OP : Actor.requestName(value.session());
  }

  private Replica replica() {
    return Objects.requireNonNull(replica);
  }

  @Override
  public List<Act> start(int start, List<Object> saved) {
    List<StoreRecord> records = new ArrayList<>(List.of(bootstrap));
    saved.forEach(record -> records.add((StoreRecord) record));
    // A constant has no state, and still gives each start its own nonce.
    long drawn = SeededRandom.mix((long) start * SearchScope.MEMBERS_MAX + config.self());
    RandomGenerator random = () -> drawn;
    replica = new Replica(config, start, null, random, new Recovered(records));
    return step(new Event.Booted());
  }

  @Override
  public void stop() {
    replica = null;
  }

  @Override
  public List<Act> receive(int from, Object message) {
    return step(new Event.Received((Envelope) message));
  }

  @Override
  public List<Act> request(int number) {
    return step(new Event.Proposed(Value.of(number, 1, new byte[] {(byte) number})));
  }

  @Override
  public boolean timeOut(List<Act> acts) {
    int trusted = replica().trusted();
    for (int tick = 0; tick < TICKS_MAX; tick++) {
      acts.addAll(step(new Event.Ticked()));
      if (!acts.isEmpty() || replica().trusted() != trusted) {
        return true;
      }
    }
    return false;
  }

  private List<Act> step(Event event) {
    List<Act> acts = new ArrayList<>();
    for (Effect effect : replica().step(event)) {
      switch (effect) {
        case Effect.Store(StoreRecord record) -> acts.add(new Save(record));
        case Effect.Send(int to, Message message) ->
            acts.add(new Send(to, replica().envelope(message)));
        case Effect.Broadcast(Message message) ->
            replica().audience().forEach(to -> acts.add(new Send(to, replica().envelope(message))));
        case Effect.Deliver delivery ->
            acts.add(new Decide(delivery.slot(), name(delivery.value())));
        case Effect.Redelivered(Effect.Deliver before) ->
            acts.add(new Decide(before.slot(), name(before.value())));
        case Effect.Answer _,
            Effect.Installed _,
            Effect.LeaderChanged _,
            Effect.MemoryLost _,
            Effect.Reconfigured _,
            Effect.Restored _ -> {}
      }
    }
    return acts;
  }

  @Override
  public void witness(Act act, List<Past.Fact> facts) {
    switch (act) {
      case Save(Object record) -> rules.stored((StoreRecord) record, facts);
      case Send(int _, Object message) -> rules.sent(((Envelope) message).message());
      case Decide(long slot, String value) -> rules.delivered(slot, value, facts);
    }
  }

  @Override
  public void addTo(Fingerprint fingerprint) {
    fingerprint.ignoreWithFields(config);
    if (replica != null) {
      fingerprint.ignoreWithFields(replica.counters());
    }
    fingerprint.add(replica);
    fingerprint.add(rules);
  }

  @Override
  public Caption caption(Act act) {
    if (act instanceof Send(int _, Envelope envelope)) {
      return new Caption(
          labels().describe(PaxosFrame.of(0, 0, envelope)),
          PaxosLabels.slot(envelope.message()),
          PaxosLabels.ballot(envelope.message()));
    }
    StoreRecord record = (StoreRecord) ((Save) act).record();
    long slot = record instanceof StoreRecord.Voted vote ? vote.slot() : TraceEvent.NO_SLOT;
    return new Caption(labels().describe(record), slot, "");
  }

  @Override
  public String role() {
    return labels().role();
  }

  @Override
  public String state() {
    return labels().state();
  }

  private PaxosLabels labels() {
    return new PaxosLabels(this::replica, ReplicaActor::name);
  }
}
