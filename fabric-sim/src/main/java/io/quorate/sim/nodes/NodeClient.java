package io.quorate.sim.nodes;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.app.ListedRequest;
import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.client.RequestPlan;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.node.Group;
import io.quorate.node.RefusedException;
import io.quorate.node.RequestId;
import io.quorate.node.UnknownOutcomeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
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
  private final @Nullable RequestPlan plan;
  private final List<ListedRequest> made = new ArrayList<>();
  private boolean isWaiting = true;
  private long requestsMax;
  private boolean stopped;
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
    this.plan = RequestPlan.of(context.workload(), Integer.toString(process));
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
      awaitNext();
    }
  }

  /** Makes requests without a limit, unless they are listed. */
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

  /** True if the client has made all its listed requests. */
  boolean isDone() {
    return plan != null && plan.isDone();
  }

  /** The requests so far, as a list that repeats them. */
  List<ListedRequest> made() {
    return made;
  }

  /**
   * A listed request takes the same random draws as a generated one, so that listing the requests
   * of a run does not change its retries.
   */
  private void awaitNext() {
    if (plan == null) {
      think(this::next);
    } else if (!plan.isDone()) {
      var _ = thinkNs();
      after(plan.waitNs(context.simulator().nowNs()), this::next);
    }
  }

  private void think(Consumer<Computer> then) {
    after(thinkNs(), then);
  }

  /** The mean of the pauses is the workload's think time. */
  private long thinkNs() {
    long scaleNs = (context.workload().thinkNs() * THINK_SCALES) >> random.nextInt(THINK_SCALES);
    return THINK_NS_LEAST + random.nextLong(scaleNs + 1);
  }

  private void after(long pauseNs, Consumer<Computer> then) {
    context
        .simulator()
        .after(
            pauseNs, () -> operator.any(random).ifPresentOrElse(then, () -> thinkAfterTick(then)));
  }

  private void thinkAfterTick(Consumer<Computer> then) {
    context.simulator().after(context.group().tickNs(), () -> think(then));
  }

  /** Some deadlines are too short, so that refusals and retries occur. */
  private void next(Computer any) {
    isWaiting = plan == null && made.size() == requestsMax;
    if (stopped || isWaiting) {
      return;
    }
    long deadlineNs =
        ClusterContext.anyScale(random, 2 * context.group().tickNs(), DEADLINE_SCALES);
    if (plan == null) {
      generated().start(any, deadlineNs);
      return;
    }
    ListedRequest listed = plan.take();
    new Call(OwnMachine.isQuestion(listed.text()), context.machine().bytes(listed.text()))
        .start(
            operator.named(listed.node()).orElse(any),
            listed.deadlineNs() == 0 ? deadlineNs : listed.deadlineNs());
  }

  private Call generated() {
    Function<? super RandomGenerator, byte[]> questions = context.machine().questions();
    return questions != null && requests.nextInt(100) < context.workload().readPercent()
        ? new Call(true, questions.apply(requests).clone())
        : new Call(false, context.machine().commands().apply(requests).clone());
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

    void start(Computer at, long deadlineNs) {
      made.add(
          new ListedRequest(Integer.toString(process), startNs, text, at.toString(), deadlineNs));
      log(at, TraceEvent.Kind.REQUEST, () -> text);
      at.<byte[]>request(
          group ->
              context.program() == null
                  ? call(group, Duration.ofNanos(deadlineNs))
                  : at.server().serve(bytes, deadlineNs),
          (reply, failure) -> onOutcome(at, reply, failure));
    }

    private CompletableFuture<byte[]> call(Group group, Duration deadline) {
      return withOwnArrays(
          request -> isQuestion ? group.read(request, deadline) : group.propose(request, deadline));
    }

    /** Overwrites the request once the call has returned, and the reply once it has come. */
    private CompletableFuture<byte[]> withOwnArrays(
        Function<byte[], CompletableFuture<byte[]>> call) {
      byte[] request = WatchedMachine.numbered(number, bytes);
      CompletableFuture<byte[]> outcome = call.apply(request);
      WatchedMachine.overwrite(request);
      return outcome.thenApply(reply -> {
        byte[] kept = reply.clone();
        WatchedMachine.overwrite(reply);
        return kept;
      });
    }

    private void retry(Computer at, RequestId original) {
      retries++;
      log(at, TraceEvent.Kind.RETRY, () -> text);
      at.<byte[]>request(
          group -> withOwnArrays(request -> group.retry(original, request)),
          (reply, failure) -> onOutcome(at, reply, failure));
    }

    private void onOutcome(Computer at, byte[] reply, @Nullable Throwable failure) {
      long nowNs = context.simulator().nowNs();
      if (failure == null) {
        log(at, TraceEvent.Kind.REPLY, () -> "gets " + ledger.show(reply));
        context.history().ok(process, context.machine().text(reply), nowNs);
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
      awaitNext();
    }

    private void log(Computer at, TraceEvent.Kind kind, Supplier<String> event) {
      context.log(at.toString(), kind, () -> "client " + process + " " + event.get());
    }
  }
}
