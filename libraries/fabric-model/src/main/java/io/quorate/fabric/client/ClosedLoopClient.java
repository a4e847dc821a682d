package io.quorate.fabric.client;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.time.Agenda;
import io.quorate.fabric.time.EventTarget;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.fabric.trace.TraceEvent.Kind;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A client process with at most one outstanding request. It retries with capped exponential backoff
 * and jitter, and pauses between requests. A request that is unsafe to retry is abandoned after the
 * maximum timeout, and any other when its channel allows no more retries. In an open loop, a {@link
 * ProcessPool} says when to send.
 */
final class ClosedLoopClient implements RequestChannel.Receiver, EventTarget {

  private static final long NEXT_REQUEST = -1;

  private final Agenda agenda;
  private final SeededRandom random;
  private final RequestChannel channel;
  private final String host;
  private final Workload workload;
  private final RequestSource requests;
  private final ClientProcesses.Records records;
  private final int process;
  private final String name;
  private final boolean active;
  private final RetryTimeout retryTimeout;
  private final @Nullable RequestPlan plan;
  private final @Nullable ProcessPool pool;
  private final @Nullable RetryBudget retries;

  private boolean draining;
  private boolean stopped;
  private RequestSource.@Nullable Request pending;
  private RequestSource.@Nullable Request latest;
  private long invokedNs;
  private long sentNs;
  private long timeoutNs;

  /** The latest request's numbers in the host's {@link RetryBudget}. */
  private long firstSending;

  private long lastSending;

  /** The latest request's number; the first is 1. */
  private int requestId;

  /** How often the latest request was sent. */
  private int sends;

  private boolean answered;

  private long answeredCount;
  private long refusedCount;
  private long datagramCount;
  private long answerCount;
  private long repeatedAnswerCount;
  private long unmatchedCount;
  private long expiredCount;
  private long givenUpCount;

  /**
   * @param name name of the process, unique in the run
   * @param host name of its host, for traces
   * @param process its number in the history
   * @param active false for a process that sends no requests
   * @param pool null in a closed loop
   * @param retries shared by the processes of the host; null if there is no limit
   */
  ClosedLoopClient(
      Agenda agenda,
      SeededRandom random,
      RequestChannel channel,
      String name,
      String host,
      Workload workload,
      RequestSource requests,
      ClientProcesses.Records records,
      int process,
      boolean active,
      @Nullable ProcessPool pool,
      @Nullable RetryBudget retries) {
    this.agenda = agenda;
    this.random = random;
    this.channel = channel;
    this.name = name;
    this.host = host;
    this.workload = workload;
    this.requests = requests;
    this.records = records;
    this.process = process;
    this.active = active;
    this.pool = pool;
    this.retries = retries;
    this.retryTimeout = new RetryTimeout(workload, random.split("retries"));
    this.plan = RequestPlan.of(workload, name);
    channel.open(this);
  }

  void start() {
    pause();
  }

  boolean isDone() {
    return pending == null && !hasMoreRequests();
  }

  private boolean hasMoreRequests() {
    if (pool != null) {
      return !pool.isDone();
    }
    boolean more = workload.requests() == 0 || requestId < workload.requests();
    return plan == null ? active && more && !draining : !plan.isDone() && !stopped;
  }

  void drain() {
    draining = true;
    if (plan != null) {
      plan.keepDue(agenda.nowNs());
    }
    if (isDone()) {
      channel.close();
    }
  }

  void hush() {
    drain();
    stopped = true;
    channel.close();
  }

  void repeat() {
    if (latest != null && latest.mayRepeat() && !channel.isReliable()) {
      log(Kind.RETRY, latest.command());
      transmit(latest);
    }
  }

  boolean awaits(String command) {
    return pending != null && pending.command().equals(command);
  }

  boolean isPending() {
    return pending != null;
  }

  /** When the latest request was first sent; 0 if there is none. */
  long lastRequestNs() {
    return invokedNs;
  }

  /**
   * When the pending request was first sent; {@code Long.MAX_VALUE} if none must be answered soon.
   */
  long waitingSinceNs() {
    return pending == null || !channel.isPrompt() ? Long.MAX_VALUE : invokedNs;
  }

  /** Schedules the next request, if any, after the think time or at its listed time. */
  private void pause() {
    if (!hasMoreRequests()) {
      channel.close();
    }
    if (pool != null) {
      pool.release(this);
    } else if (hasMoreRequests()) {
      long thinkNs = workload.thinkNs();
      long pauseNs = thinkNs == 0 ? 0 : random.nextLong(2 * thinkNs + 1);
      agenda.after(plan == null ? pauseNs : plan.waitNs(agenda.nowNs()), this, NEXT_REQUEST, null);
    }
  }

  void sendNext() {
    assert pending == null;
    invoke(plan == null ? requests.next() : requests.listed(plan.take().text()));
  }

  /** Handles a timer. The code is {@link #NEXT_REQUEST} or the id of the request that timed out. */
  @Override
  public void act(long code, @Nullable Object payload) {
    if (code == NEXT_REQUEST) {
      if (hasMoreRequests()) {
        sendNext();
      }
    } else if (pending == null || stopped || code != requestId) {
      // The timer is obsolete.
    } else if (!pending.mayRepeat() || sends >= channel.sendsMax()) {
      lost(requestId, "no answer");
    } else if (retries != null && !retries.takeRetry(lastSending, agenda.nowNs())) {
      agenda.after(retryTimeout.putOff(), this, requestId, null);
    } else {
      timeoutNs = retryTimeout.next();
      log(Kind.RETRY, pending.command());
      send(pending);
    }
  }

  private void invoke(RequestSource.Request request) {
    pending = request;
    latest = request;
    requestId++;
    sends = 0;
    answered = false;
    invokedNs = agenda.nowNs();
    timeoutNs = retryTimeout.first(request.mayRepeat());
    records.history().invoke(process, request.f(), request.key(), request.input(), invokedNs);
    log(Kind.REQUEST, request.command());
    send(request);
  }

  private void send(RequestSource.Request request) {
    transmit(request);
    if (!channel.isReliable()) {
      agenda.after(timeoutNs, this, requestId, null);
    }
  }

  private void transmit(RequestSource.Request request) {
    sends++;
    sentNs = agenda.nowNs();
    lastSending = retries == null ? 0 : retries.nextSending();
    firstSending = sends == 1 ? lastSending : firstSending;
    datagramCount++;
    channel.send(requestId, request.command());
  }

  @Override
  public void answered(int id, String answer) {
    answerCount++;
    if (id < requestId || answered) {
      repeatedAnswerCount++;
      return;
    }
    answered = true;
    if (pending != null) {
      complete(answer);
    }
  }

  @Override
  public void expired(int id) {
    if (pending != null && id == requestId) {
      expiredCount++;
      log(Kind.REPLY, "expired");
      giveUp("session expired");
    }
  }

  @Override
  public void lost(int id, String reason) {
    if (pending != null && id == requestId) {
      givenUpCount++;
      log(Kind.REPLY, "given up: " + reason);
      giveUp(reason);
    }
  }

  /** Records the pending request's outcome as unknown. */
  private void giveUp(String reason) {
    pending = null;
    answered = true;
    records.history().info(process, reason, agenda.nowNs());
    pause();
  }

  /** Retries immediately and leaves the running timeout unchanged. */
  @Override
  public void abandoned(int id) {
    if (pending != null && id == requestId) {
      log(Kind.RETRY, pending.command());
      transmit(pending);
    }
  }

  @Override
  public void unmatched() {
    unmatchedCount++;
  }

  private void complete(String answer) {
    long nowNs = agenda.nowNs();
    pending = null;
    answeredCount++;
    retryTimeout.answered(nowNs - sentNs, sends);
    if (retries != null) {
      retries.answered(firstSending, sends, nowNs);
    }
    log(Kind.REPLY, answer);
    refusedCount += requests.answered(answer, records.history(), process, nowNs) ? 0 : 1;
    pause();
  }

  private void log(Kind kind, String text) {
    if (records.log().isOn()) {
      records.log().log(TraceEvent.at(agenda.nowNs(), host, kind, requestName() + " " + text));
    }
  }

  List<BrokenConnection> breaks() {
    return channel.breaks();
  }

  ClientCounts counts() {
    return new ClientCounts(
        requestId,
        answeredCount,
        refusedCount,
        datagramCount,
        datagramCount - requestId,
        answerCount,
        repeatedAnswerCount,
        unmatchedCount,
        expiredCount,
        givenUpCount);
  }

  /** The latest request, as the timeline names it. */
  String requestName() {
    return name + " " + requestId;
  }

  @Override
  public String toString() {
    return pending == null
        ? name + ": nothing pending"
        : String.format(
            Locale.ROOT,
            "%s: request %s, %s, pending since %.6f s, sent %s times",
            name,
            requestId,
            pending.command(),
            invokedNs / 1e9,
            sends);
  }
}
