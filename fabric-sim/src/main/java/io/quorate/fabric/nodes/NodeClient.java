package io.quorate.fabric.nodes;

import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.random.SeededRandom;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.node.RefusedException;
import io.quorate.node.RequestId;
import io.quorate.node.UnknownOutcomeException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A caller that makes one request at a time, each in the process of any member, and records the
 * outcomes. It retries a command with an unknown outcome, unless its id was lost with the process.
 */
final class NodeClient {

  private static final long THINK_NS_LEAST = 16_000;

  /** Pauses and deadlines have any of this many orders of magnitude, in base 2. */
  private static final int THINK_SCALES = 12;

  private static final int DEADLINE_SCALES = 8;

  private final int process;
  private final ClusterContext context;
  private final NodeOperator operator;
  private final Ledger ledger;
  private final Consumer<Computer> onResult;
  private final SeededRandom random;
  private final SeededRandom requests;
  private boolean isWaiting = true;
  private long requestsMax;
  private boolean stopped;
  private long made;
  private long answered;
  private long retries;

  /** {@code onResult} is told where a command of this client got its result. */
  NodeClient(
      int process,
      ClusterContext context,
      NodeOperator operator,
      Ledger ledger,
      Consumer<Computer> onResult) {
    this.process = process;
    this.context = context;
    this.operator = operator;
    this.ledger = ledger;
    this.onResult = onResult;
    this.random = context.random().split("client/" + process);
    this.requests = random.split("requests");
    int limit = context.workload().requests();
    this.requestsMax = limit == 0 ? Long.MAX_VALUE : limit;
  }

  long answered() {
    return answered;
  }

  long retries() {
    return retries;
  }

  /** Makes as many requests as the workload allows. */
  void start() {
    if (isWaiting) {
      isWaiting = false;
      think(this::next);
    }
  }

  /** Makes requests without a limit. */
  void goOn() {
    requestsMax = Long.MAX_VALUE;
    start();
  }

  /** Makes no new request. */
  void stop() {
    stopped = true;
  }

  boolean isIdle() {
    return !context.history().isPending(process);
  }

  /** The mean of the pauses is the workload's think time. */
  private void think(Consumer<Computer> then) {
    long scaleNs = (context.workload().thinkNs() * THINK_SCALES) >> random.nextInt(THINK_SCALES);
    context
        .simulator()
        .after(
            THINK_NS_LEAST + random.nextLong(scaleNs + 1),
            () -> operator.any(random).ifPresentOrElse(then, () -> thinkAfterTick(then)));
  }

  private void thinkAfterTick(Consumer<Computer> then) {
    context.simulator().after(context.group().tickNs(), () -> think(then));
  }

  private void next(Computer at) {
    isWaiting = made == requestsMax;
    if (stopped || isWaiting) {
      return;
    }
    made++;
    Function<? super RandomGenerator, byte[]> questions = context.machine().questions();
    if (questions != null && requests.nextInt(100) < context.workload().readPercent()) {
      new Call(true, questions.apply(requests).clone()).start(at);
    } else {
      new Call(false, context.machine().commands().apply(requests).clone()).start(at);
    }
  }

  /** One operation of the history. */
  private final class Call {
    private final long startNs = context.simulator().nowNs();
    private final boolean isQuestion;
    private final byte[] bytes;
    private final String text;
    private final int number;
    private @Nullable RequestId id;

    Call(boolean isQuestion, byte[] bytes) {
      this.isQuestion = isQuestion;
      this.bytes = bytes;
      this.text = context.machine().describe(isQuestion, bytes);
      this.number = context.history().invoke(process, OwnService.REQUEST, text, startNs);
    }

    /** Some deadlines are too short, so that refusals and retries occur. */
    void start(Computer at) {
      log(at, TraceEvent.Kind.REQUEST, () -> text);
      byte[] request = WatchedMachine.numbered(number, bytes);
      long leastNs = 2 * context.group().tickNs();
      Duration deadline =
          Duration.ofNanos(ClusterContext.anyScale(random, leastNs, DEADLINE_SCALES));
      at.<byte[]>request(
          group -> isQuestion ? group.read(request, deadline) : group.propose(request, deadline),
          (reply, failure) -> onOutcome(at, reply, failure));
    }

    private void retry(Computer at, RequestId original) {
      retries++;
      log(at, TraceEvent.Kind.RETRY, () -> text);
      at.<byte[]>request(
          group -> group.retry(original, WatchedMachine.numbered(number, bytes)),
          (reply, failure) -> onOutcome(at, reply, failure));
    }

    private void onOutcome(Computer at, byte[] reply, @Nullable Throwable failure) {
      long nowNs = context.simulator().nowNs();
      if (failure == null) {
        log(at, TraceEvent.Kind.REPLY, () -> "gets " + ledger.show(reply));
        context.history().ok(process, context.machine().text(reply), nowNs);
        context.watcher().answered(nowNs - startNs);
        answered++;
        if (!isQuestion) {
          onResult.accept(at);
        }
      } else if (isQuestion || failure instanceof RefusedException) {
        log(at, TraceEvent.Kind.NOTE, () -> "is refused: " + failure.getMessage());
        context.history().fail(process, failure.getMessage(), nowNs);
        ledger.refused(number, bytes);
      } else {
        log(at, TraceEvent.Kind.NOTE, () -> "has no outcome: " + failure.getMessage());
        Optional<RequestId> known =
            failure instanceof UnknownOutcomeException unknown
                ? unknown.requestId()
                : Optional.ofNullable(id);
        if (known.isPresent()) {
          id = known.get();
          think(other -> retry(other, known.get()));
          return;
        }
        context.history().info(process, failure.getMessage(), nowNs);
      }
      think(NodeClient.this::next);
    }

    private void log(Computer at, TraceEvent.Kind kind, Supplier<String> event) {
      context.log(at.toString(), kind, () -> "client " + process + " " + event.get());
    }
  }
}
