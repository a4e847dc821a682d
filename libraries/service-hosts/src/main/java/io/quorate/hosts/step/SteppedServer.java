package io.quorate.hosts.step;

import io.quorate.hosts.step.StepReport.Datagram;
import io.quorate.hosts.step.StepReport.State;
import io.quorate.hosts.stream.Segment;
import io.quorate.hosts.stream.ServerStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a Java program under the log's clock, as the preloaded library runs other servers: it takes
 * {@link Step}s and returns {@link StepReport}s. One thread uses it.
 */
public final class SteppedServer implements StepTaker {

  /** The time of the next timer if there is none. */
  public static final long NEVER = Long.MAX_VALUE;

  /** After so many in one step, as when the time has jumped, the timer fires once more, late. */
  private static final int FIRINGS_MAX = 10_000;

  /** What the server runs. It takes the time and random numbers only from the server. */
  public interface Program {

    /** Handles a request; false if the program has no socket on the request's port. */
    boolean received(Step request, SteppedServer server);

    /** When the program wants to be woken, since 1970; {@link #NEVER} for not at all. */
    default long timerNs() {
      return NEVER;
    }

    /** The clock has reached {@link #timerNs}. A timer that stays due waits for the next step. */
    default void woken(SteppedServer server) {}

    /** What serves connections during this step; null if the program takes none. */
    default ServerStreams.@Nullable Program streams(SteppedServer server) {
      return null;
    }
  }

  private final Program program;
  private final List<Datagram> sent = new ArrayList<>();
  private final SegmentReports segmentReports = new SegmentReports(this::send);

  /** Null until the start, like {@link #last}. */
  private @Nullable StepRandom random;

  private @Nullable StepReport last;

  /** Null unless the start has asked for them. */
  private @Nullable ServerStreams streams;

  private long nowNs;
  private int signs;

  public SteppedServer(Program program) {
    this.program = program;
  }

  /** Returns the reports for the datagram's sender; none if it is no step. */
  public List<StepReport> receive(byte[] datagram) {
    return Bundle.split(datagram).stream()
        .map(Step::decode)
        .flatMap(step -> step == null ? Stream.empty() : take(step).stream())
        .toList();
  }

  @Override
  public boolean isNext(Step step) {
    return step.kind() != Step.Kind.START
        && random != null
        && last != null
        && random.hasSeed(step.seed())
        && step.number() == last.number() + 1;
  }

  @Override
  public List<StepReport> take(Step step) {
    if (random == null || last == null) {
      if (step.kind() != Step.Kind.START) {
        return refusal(State.NOT_STARTED);
      }
      random = new StepRandom(step.seed());
      nowNs = step.timeNs();
      streams = step.port() == 0 ? null : new ServerStreams(segmentReports);
    } else if (!isNext(step)) {
      return random.hasSeed(step.seed()) ? List.of(last) : refusal(State.FOREIGN);
    }
    random.begin(step.number());
    fireTimersUpTo(Math.max(nowNs, step.timeNs()));
    boolean staysDue = program.timerNs() <= nowNs;
    List<Segment> segments = segmentReports.begin(step);
    if (streams != null && !segments.isEmpty()) {
      for (Segment each : segments) {
        streams.take(
            each, step.client(), step.clientPort(), step.number(), nowNs, program.streams(this));
      }
    } else if (step.kind() == Step.Kind.REQUEST) {
      for (Step each : step.parts()) {
        if (!program.received(each, this)) {
          signs |= StepReport.NO_SOCKET;
        }
      }
    }
    if (!staysDue) {
      fireTimersUpTo(nowNs); // The request may have set a timer that is due at once.
    }
    if (streams != null) {
      streams.finishStep(nowNs, program.streams(this));
      segmentReports.flush();
    }
    return reports(step.number());
  }

  private static List<StepReport> refusal(State state) {
    return List.of(new StepReport(state, 0, 0, 0, NEVER, null));
  }

  private void fireTimersUpTo(long timeNs) {
    boolean isDue = program.timerNs() <= timeNs;
    for (int firings = 1; isDue; firings++) {
      nowNs = firings > FIRINGS_MAX ? timeNs : Math.max(nowNs, program.timerNs());
      program.woken(this);
      isDue = program.timerNs() > nowNs && program.timerNs() <= timeNs;
    }
    nowNs = timeNs;
  }

  private List<StepReport> reports(long number) {
    List<StepReport> reports = new ArrayList<>();
    for (int index = 0; index < sent.size() - 1; index++) {
      reports.add(new StepReport(State.RUNNING, index, 0, number, NEVER, sent.get(index)));
    }
    Datagram rest = sent.isEmpty() ? null : sent.getLast();
    long timerNs = Math.min(program.timerNs(), streams == null ? NEVER : streams.timerNs());
    last = new StepReport(State.AT_REST, reports.size(), signs, number, timerNs, rest);
    reports.add(last);
    sent.clear();
    signs = 0;
    return reports;
  }

  /** The log's time in nanoseconds since 1970, which never runs back. */
  public long nowNs() {
    return nowNs;
  }

  /** Gives the same numbers in the same step on every host. Only for use during a step. */
  public RandomGenerator random() {
    if (random == null) {
      throw new IllegalStateException("the server has not been started");
    }
    return random;
  }

  /** Adds a datagram to the step's reports, or drops it and reports that, if it does not fit. */
  public void send(Datagram datagram) {
    if (datagram.payload().length > StepReport.PAYLOAD_BYTES_MAX
        || sent.size() == StepReport.DATAGRAMS_MAX) {
      signs |= StepReport.DROPPED_DATAGRAM;
    } else {
      sent.add(datagram);
    }
  }
}
