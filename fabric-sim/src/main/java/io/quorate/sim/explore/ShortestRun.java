package io.quorate.sim.explore;

import static io.quorate.sim.explore.SearchScope.name;

import io.quorate.fabric.ProtocolSource;
import io.quorate.fabric.breach.Breach;
import io.quorate.fabric.observe.Violation;
import io.quorate.fabric.switchprogram.BrokenRule;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.fabric.trace.TraceEvent.Detail;
import io.quorate.fabric.trace.TraceEvent.Kind;
import io.quorate.sim.explore.Actor.Act;
import io.quorate.sim.explore.Actor.Caption;
import io.quorate.sim.explore.ActorHost.Done;
import io.quorate.sim.explore.ActorHost.Parcel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A run to a violation. Its steps are taken again on new members, without fingerprints or
 * reductions, so a violation is never an artefact of those. Each step gets a millisecond.
 */
public final class ShortestRun {
  private static final long STEP_NS = 1_000_000;
  private static final String CLIENT = "c1";

  private final SearchScope scope;
  private final LocalStates locals;
  private final int steps;
  private final List<ActorHost> hosts = new ArrayList<>();
  private final List<TraceEvent> timeline = new ArrayList<>();

  /** By a message's number, its sends, and how many of them have arrived or were lost. */
  private final Map<Integer, List<TraceEvent>> sends = new LinkedHashMap<>();

  private final Map<Integer, Integer> arrivals = new LinkedHashMap<>();
  private final Map<Integer, String> states = new LinkedHashMap<>();
  private Past past;
  private long nowNs;
  private @Nullable Violation violation;
  private @Nullable Breach breach;

  private ShortestRun(SearchScope scope, LocalStates locals, Past past, int steps) {
    this.scope = scope;
    this.locals = locals;
    this.past = past;
    this.steps = steps;
  }

  /** Of the run's steps, the last {@code steps} come after the group's start and the opening. */
  static ShortestRun of(
      SearchScope scope, LocalStates locals, Past past, List<Stimulus> run, int steps) {
    ShortestRun again = new ShortestRun(scope, locals, past, steps);
    IntStream.rangeClosed(1, scope.nodes()).forEach(id -> again.hosts.add(locals.newHost(id)));
    for (int i = 0; i < run.size() && again.violation == null; i++) {
      again.nowNs += STEP_NS;
      again.take(run.get(i));
    }
    if (again.violation == null) {
      throw unrepeatable();
    }
    return again;
  }

  private static IllegalStateException unrepeatable() {
    return new IllegalStateException(
        "a violation did not repeat: the protocol depends on something outside its own fields, such"
            + " as a static or transient field, a clock, or a generator of its own");
  }

  public Violation violation() {
    return Objects.requireNonNull(violation);
  }

  Breach breach() {
    return Objects.requireNonNull(breach);
  }

  /** The number of steps after the group's start. */
  public int steps() {
    return steps;
  }

  List<TraceEvent> timeline() {
    return timeline;
  }

  /** A fabric file in which each member is a switch with a link to every other. */
  String fabric() {
    StringBuilder links = new StringBuilder();
    for (int a = 1; a <= hosts.size(); a++) {
      links.append("  - {between: [WAN0, %s]}\n".formatted(name(a)));
      for (int b = a + 1; b <= hosts.size(); b++) {
        links.append("  - {between: [%s, %s]}\n".formatted(name(a), name(b)));
      }
    }
    String members =
        IntStream.rangeClosed(1, hosts.size())
            .mapToObj(SearchScope::name)
            .collect(Collectors.joining(", "));
    boolean isPaxos = !(past instanceof ProtocolPast);
    String durability =
        scope.settings().has(GroupSettings.Feature.VOLATILE) ? "volatile" : "durable";
    return """
    fabric: explored
    service: {ip: 10.0.0.100, port: 7000, delivery: %s}
    paxos: {members: [%s], leader: S1, durability: %s%s}
    switches: [WAN0, %s]
    hosts:
      - {clients: [%s], on: WAN0}%s
    links:
    %s\
    """
        .formatted(
            isPaxos ? "state machine" : "packets",
            members,
            durability,
            isPaxos ? "" : ", protocol: " + ProtocolSource.OF_A_PROGRAM.text(),
            members,
            CLIENT,
            isPaxos ? "" : "\n  - {service-host: h1, on: S1}",
            links);
  }

  private void take(Stimulus stimulus) {
    announce(stimulus);
    if (stimulus.kind() == Stimulus.Kind.LOSS) {
      return;
    }
    int member = stimulus.member();
    ActorHost host = hosts.get(member - 1);
    boolean wasUp = host.isUp();
    int records = host.records();
    Done done = host.step(stimulus);
    if (done == null) {
      throw unrepeatable();
    }
    if (host.isUp() && done.broken() == null) {
      noteState(member, host.actor());
    }
    done.acts().forEach(act -> note(member, act, host.actor()));
    try {
      for (Past.Fact fact : done.facts()) {
        past = past.after(fact);
      }
      if (done.broken() != null) {
        throw done.broken();
      }
    } catch (BrokenRule broken) {
      breach = broken.breach();
      violation = new Violation(breach.invariant().name(), nowNs, breach.what());
      timeline.add(TraceEvent.violation(nowNs, violation.invariant(), violation.what()));
    }
    if (wasUp && !host.isUp() && violation == null) {
      states.put(member, "");
      noteStop(stimulus, records);
    }
  }

  private void noteStop(Stimulus stimulus, int records) {
    long atNs = nowNs + STEP_NS / 2;
    String member = name(stimulus.member());
    timeline.add(TraceEvent.at(atNs, member, Kind.FAULT, "crashed"));
    if (stimulus.kind() == Stimulus.Kind.LOST_DISK) {
      timeline.add(TraceEvent.at(atNs, member, Kind.FAULT, "has lost its disk"));
    } else if (stimulus.kind() == Stimulus.Kind.ROLLBACK) {
      String text =
          "has lost the last %s of %s records on its disk"
              .formatted(records - stimulus.argument(), records);
      timeline.add(TraceEvent.at(atNs, member, Kind.FAULT, text));
    }
  }

  private void announce(Stimulus stimulus) {
    String member = name(stimulus.member());
    switch (stimulus.kind()) {
      case START -> {
        if (states.containsKey(stimulus.member())) {
          timeline.add(TraceEvent.at(nowNs, member, Kind.FAULT, "restarted"));
        }
      }
      case RECEIVE, LOSS -> arrive(stimulus.argument(), stimulus.kind() == Stimulus.Kind.LOSS);
      case REQUEST -> request(stimulus, Kind.REQUEST, "value " + stimulus.argument(), "CLIENT");
      case RETRY -> request(stimulus, Kind.RETRY, "value " + stimulus.argument(), "CLIENT");
      case READ -> request(stimulus, Kind.REQUEST, "read", "READ");
      case CHANGE -> {
        List<Integer> next = scope.settings().changes().get(stimulus.argument() - 1);
        request(stimulus, Kind.REQUEST, "change to " + SearchScope.names(next), "CLIENT");
      }
      case HAND_OVER -> {
        String text = "requested: hand-over from " + member + " to " + name(stimulus.argument());
        timeline.add(TraceEvent.at(nowNs, "", Kind.FAULT, text));
      }
      case TIMEOUT -> timeline.add(TraceEvent.at(nowNs, member, Kind.TIMER, "time-out"));
      case TICK -> timeline.add(TraceEvent.at(nowNs, member, Kind.TIMER, "counts a tick"));
      case CRASH, LOST_DISK, ROLLBACK -> {}
    }
  }

  private void request(Stimulus stimulus, Kind kind, String text, String type) {
    String request = hosts.get(stimulus.member() - 1).actor().nameOf(stimulus);
    String member = name(stimulus.member());
    long sentNs = nowNs - STEP_NS / 4;
    timeline.add(TraceEvent.at(sentNs, CLIENT, kind, request + " " + text));
    Detail detail = new Detail(sentNs, CLIENT, member, request, "", "");
    timeline.add(
        new TraceEvent(nowNs, member, Kind.RECEIVE, CLIENT, TraceEvent.NO_SLOT, "", type, detail));
  }

  private void arrive(int parcel, boolean isLost) {
    List<TraceEvent> sent = sends.get(parcel);
    if (sent == null) {
      throw unrepeatable();
    }
    // Any arrival beyond the sends is a duplicate of the last.
    TraceEvent send = sent.get(Math.min(arrivals.merge(parcel, 1, Integer::sum), sent.size()) - 1);
    timeline.add(
        new TraceEvent(
            nowNs,
            isLost ? send.node() : send.peer(),
            isLost ? Kind.DROP : Kind.RECEIVE,
            isLost ? send.peer() : send.node(),
            send.slot(),
            send.ballot(),
            send.text() + (isLost ? TraceEvent.REASON + "loss" : ""),
            new Detail(send.timeNs(), send.node(), send.peer(), "", "", "")));
  }

  private void noteState(int member, Actor actor) {
    String role = actor.role();
    String state = actor.state();
    String text = role.isEmpty() || state.isEmpty() ? role + state : role + ", " + state;
    if (!text.equals(states.put(member, text)) && !text.isEmpty()) {
      add(member, Kind.STATE, "", new Caption(text), new Detail(-1, "", "", "", role, state));
    }
  }

  private void note(int member, Act act, Actor actor) {
    switch (act) {
      case Actor.Save _ -> {
        Caption record = actor.caption(act);
        add(
            member,
            Kind.DISK,
            "",
            new Caption("writes " + record.text(), record.slot(), ""),
            Detail.NONE);
      }
      case Actor.Send(int to, Object message) -> {
        Detail detail = new Detail(-1, name(member), name(to), "", "", "");
        add(member, Kind.SEND, name(to), actor.caption(act), detail);
        sends
            .computeIfAbsent(locals.number(new Parcel(member, to, message)), _ -> new ArrayList<>())
            .add(timeline.getLast());
      }
      case Actor.Decide(long slot, String value, String text) -> {
        Detail detail = new Detail(-1, "", "", value.equals(Actor.NO_OP) ? "" : value, "", "");
        add(member, Kind.DELIVERED, "", new Caption(text, slot, ""), detail);
      }
      case Actor.Install(long slot) -> {
        Caption text = new Caption("installed a snapshot; its state is replaced", slot, "");
        add(member, Kind.DELIVERED, "", text, Detail.NONE);
      }
      case Actor.Answer(String request, String text) -> {
        Caption reply = new Caption("REPLY [" + request + " sees " + text + "]");
        Detail detail = new Detail(-1, name(member), "", request, "", "");
        add(member, Kind.SEND, TraceEvent.A_CLIENT, reply, detail);
      }
      case Actor.Establish _ -> {}
    }
  }

  private void add(int member, Kind kind, String peer, Caption caption, Detail detail) {
    timeline.add(
        new TraceEvent(
            nowNs,
            name(member),
            kind,
            peer,
            caption.slot(),
            caption.ballot(),
            caption.text(),
            detail));
  }
}
