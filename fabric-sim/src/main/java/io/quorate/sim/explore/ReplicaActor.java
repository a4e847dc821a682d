package io.quorate.sim.explore;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.fabric.trace.PaxosLabels;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.paxos.Bootstrap;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Event;
import io.quorate.paxos.Replica;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.store.StoreRecord;
import io.quorate.sim.explore.GroupSettings.Feature;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Hosts the shipped {@link Replica}, through its public contract alone. */
final class ReplicaActor implements Actor {
  private static final int CLUSTER_ID = 1;

  /** More than any timer takes, with all its back-off. */
  private static final int TICKS_MAX = 100;

  private final SearchScope scope;
  private final ReplicaConfig config;
  private final boolean isVolatile;
  private AcceptorRules rules;
  private @Nullable Replica replica;
  private @Nullable WriteList machine;
  private Set<Situation> situations = EnumSet.noneOf(Situation.class);

  ReplicaActor(SearchScope scope, ReplicaConfig config) {
    this.scope = scope;
    this.config = config;
    this.isVolatile = scope.settings().has(Feature.VOLATILE);
    this.rules = new AcceptorRules(config.self(), isVolatile, List.of());
  }

  private Replica replica() {
    return Objects.requireNonNull(replica);
  }

  @Override
  public List<Act> start(int start, List<Object> saved) {
    List<StoreRecord> records = isVolatile ? List.of() : records(saved);
    Recovered recovered = new Recovered(records);
    // A durable member's host counts starts on the disk, so it loses the count with the records.
    int incarnation = isVolatile ? start : recovered.incarnation() + 1;
    // A constant has no state, and still gives each start its own nonce.
    long drawn = SeededRandom.mix((long) start * SearchScope.MEMBERS_MAX + config.self());
    RandomGenerator random = () -> drawn;
    rules = new AcceptorRules(config.self(), isVolatile, records);
    if (saved.contains(new Erased()) && scope.settings().changes().isEmpty()) {
      rules.hasLostItsVote();
    }
    machine = scope.settings().has(Feature.STATE_MACHINE) ? new WriteList() : null;
    replica = new Replica(config, incarnation, machine, random, recovered);
    return step(new Event.Booted());
  }

  private List<StoreRecord> records(List<Object> saved) {
    List<StoreRecord> records = new ArrayList<>(List.of(Bootstrap.newGroup(config, CLUSTER_ID)));
    for (Object record : saved) {
      if (record instanceof Erased) {
        records.set(0, Bootstrap.existingGroup(config));
      } else {
        records.add((StoreRecord) record);
      }
    }
    return records;
  }

  @Override
  public void stop() {
    replica = null;
    machine = null;
    rules = new AcceptorRules(config.self(), isVolatile, List.of());
  }

  @Override
  public List<Act> receive(int from, Object message) {
    return step(new Event.Received((Envelope) message));
  }

  @Override
  public List<Act> request(int number) {
    return step(new Event.Proposed(ClientValues.write(number)));
  }

  @Override
  public List<Act> take(Stimulus stimulus) {
    int argument = stimulus.argument();
    return step(
        switch (stimulus.kind()) {
          case READ -> new Event.Asked(ClientValues.read(argument));
          case CHANGE ->
              new Event.Proposed(
                  ClientValues.change(scope.settings().configuration(scope.members(), argument)));
          case HAND_OVER -> new Event.HandOver(argument);
          case TICK -> new Event.Ticked();
          default -> throw new IllegalArgumentException("no event for " + stimulus);
        });
  }

  @Override
  public String nameOf(Stimulus request) {
    return ClientValues.name(request);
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
    Situation.Before before = new Situation.Before(replica());
    List<Effect> effects = replica().step(event);
    situations.addAll(Situation.of(before, effects, replica()));
    return EffectActs.of(event, effects, replica(), machine);
  }

  @Override
  public Set<Situation> takeSituations() {
    Set<Situation> taken = situations;
    situations = EnumSet.noneOf(Situation.class);
    return taken;
  }

  @Override
  public void witness(Act act, List<Past.Fact> facts) {
    switch (act) {
      case Save(Object record) -> rules.stored((StoreRecord) record, facts);
      case Send(int _, Object message) -> rules.sent(((Envelope) message).message(), facts);
      case Install(long slot) -> rules.installed(slot);
      case Establish(Past.Fact fact) -> {
        if (fact instanceof PaxosPast.Delivered(int _, Effect.Deliver done) && done.last()) {
          rules.delivered(done.slot(), done.nextSlot());
        }
        facts.add(fact);
      }
      case Decide _, Answer _ -> {}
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
    return new PaxosLabels(this::replica, ClientValues::name);
  }
}
