package io.quorate.simulations.store;

import com.google.protobuf.InvalidProtocolBufferException;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.sim.nodes.ClusterContext;
import io.quorate.spi.Step;
import io.quorate.store.proto.Caller;
import io.quorate.store.proto.Event;
import io.quorate.store.proto.KeyValue;
import io.quorate.store.proto.StoreCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The group's log, executed by the {@link Specification}. It checks each result, and that no lease
 * ends before the time that its holder may count on.
 */
final class SpecifiedLog {
  private static final long NS_PER_SECOND = 1_000_000_000;

  /** Logged time is rounded up to this. */
  private static final long ROUNDING_NS = 1_000_000;

  /** A command as its client made it, its answer, and the state afterwards. */
  record Entry(StoreCommand command, String answer, Specification state) {}

  private final List<Entry> entries = new ArrayList<>();

  /** Those of revision 2, 3 and so on. They are never compacted. */
  private final List<List<Event>> events = new ArrayList<>();

  private final Map<Long, Long> promisedUntilNs = new TreeMap<>();
  private final boolean hasTrueClocks;
  private @Nullable ClusterContext context;
  private int expiries;

  SpecifiedLog(FaultSchedule faults) {
    hasTrueClocks =
        faults.faults().stream()
            .map(TimedFault::fault)
            .noneMatch(each -> each instanceof Fault.ClockRate || each instanceof Fault.ClockJump);
  }

  void begin(ClusterContext running) {
    context = running;
  }

  /** A caller whose name tells the log when it has called. */
  Caller caller() {
    return Caller.newBuilder().setCertificateName(Long.toString(nowNs())).build();
  }

  /** Returns the right answer. */
  String append(byte[] bytes, long timeMs, byte[] result) {
    StoreCommand logged = parse(bytes);
    StoreCommand command = logged.toBuilder().clearCaller().clearQuotaBytes().build();
    Specification before = latest().at(timeMs);
    checkExpiries(before);
    recordEvents(before);
    Step<Specification> step = before.next(new StoreRequest(command, false));
    String expected = Objects.requireNonNull(step.answer());
    entries.add(new Entry(command, expected, step.state()));
    recordEvents(step.state());
    notePromise(logged, expected);
    String answer = AnswerText.of(command, result);
    if (!answer.equals(expected)) {
      violated(
          "specified results",
          "command %d, a %s, has the result \"%s\" instead of \"%s\""
              .formatted(entries.size(), command.getKindCase(), answer, expected));
    }
    return expected;
  }

  private static StoreCommand parse(byte[] bytes) {
    try {
      return StoreCommand.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
  }

  private void recordEvents(Specification state) {
    for (Specification.Revision each : state.revisions()) {
      if (each.number() == events.size() + 2L) {
        events.add(each.events());
      }
    }
  }

  private void notePromise(StoreCommand logged, String answer) {
    long id =
        logged.hasLeaseGrant()
            ? logged.getLeaseGrant().getID()
            : logged.getLeaseKeepAlive().getID();
    Specification.Lease lease = latest().leases().get(id);
    if (lease != null && AnswerText.revision(answer) > 0) {
      long calledNs = Long.parseLong(logged.getCaller().getCertificateName());
      long ttlNs = lease.ttlSeconds() * NS_PER_SECOND / StoreClient.CLOCK_SPEED;
      promisedUntilNs.merge(id, calledNs + ttlNs - ROUNDING_NS, Math::max);
    }
    promisedUntilNs.keySet().retainAll(latest().leases().keySet());
  }

  private void checkExpiries(Specification later) {
    for (long id : latest().leases().keySet()) {
      if (!later.leases().containsKey(id)) {
        expiries++;
        long earlyNs = Objects.requireNonNull(promisedUntilNs.remove(id)) - nowNs();
        if (hasTrueClocks && earlyNs > 0) {
          violated("no early expiry", "lease %d ended %d ns early".formatted(id, earlyNs));
        }
      }
    }
  }

  /** The events of some keys in some revisions, both ends included. */
  List<Event> events(Predicate<KeyValue> keys, long from, long to) {
    int end = Math.clamp(to - 1, 0, events.size());
    return events.subList(Math.clamp(from - 2, 0, end), end).stream()
        .flatMap(List::stream)
        .filter(each -> keys.test(each.getKv()))
        .toList();
  }

  List<Entry> entries() {
    return entries;
  }

  /** The state after so many commands. */
  Specification after(int commands) {
    return commands == 0 ? Specification.EMPTY : entries.get(commands - 1).state();
  }

  Specification latest() {
    return after(entries.size());
  }

  int expiries() {
    return expiries;
  }

  private long nowNs() {
    return Objects.requireNonNull(context).simulator().nowNs();
  }

  void violated(String invariant, String what) {
    Objects.requireNonNull(context).watcher().violated(Invariant.named(invariant).broken(what));
  }
}
