package io.quorate.fabric.controller;

import io.quorate.fabric.plan.FlowBook.Entries;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Internal: keeps one switch's tables as the apps want them. It reads the tables, has its owner
 * send the difference and then each change, and audits the tables from time to time, because no
 * message tells of a flow that somebody else has added or modified.
 *
 * <p>Updates go on during an audit. Say that the switch holds A when the audit asks for its tables,
 * and an update that adds B follows the request. The answer lacks B, although the apps want it by
 * the time the answer arrives. So an audit leaves out what was updated after its request.
 */
public final class TableSession {
  /** The controller that uses the session. */
  public interface Owner {
    /** What the switch holds once it has applied all updates so far. */
    Entries wanted();

    /** The update from these entries to {@link #wanted}. Changes nothing. */
    Update lacking(Entries installed);

    /** The tables have been read: {@link TableSession#send} the difference. */
    void sync(Entries installed);

    /** A routine audit is due; returns how long it must wait for those of other switches. */
    default long reserveAuditNs() {
      return 0;
    }

    /** An audit has found a difference: start again. */
    void differs();

    /** A call has failed, and the switch may have missed updates: start again, or stop. */
    void failed(String reason);
  }

  /** Between two audits, even if somebody keeps deleting flows. */
  private static final long AUDIT_GAP_NS = 1_000_000_000;

  /** Large tables are audited less often: the pause is at least this many times the audit. */
  private static final int AUDIT_PAUSE_FACTOR = 20;

  private static final long NEVER = Long.MAX_VALUE;

  private enum Phase {
    STOPPED,
    READING,
    DRIVING
  }

  private final TableConnection connection;
  private final EventLoop loop;
  private final long auditIntervalNs;
  private final Owner owner;
  private Phase phase = Phase.STOPPED;

  /** Answers to the calls of an earlier start are ignored. */
  private int attempt;

  private CompletableFuture<Void> lastUpdate = CompletableFuture.completedFuture(null);
  private int unconfirmed;
  private long auditNs = NEVER;
  private long lastAuditNs;

  /** Reports of lost flows that no finished audit has followed. */
  private int suspicions;

  /** While an audit runs, the keys of what has been updated since its request. */
  private @Nullable Set<Object> updated;

  public TableSession(
      TableConnection connection, EventLoop loop, Duration auditInterval, Owner owner) {
    this.connection = connection;
    this.loop = loop;
    this.auditIntervalNs = auditInterval.toNanos();
    this.owner = owner;
  }

  /** Forgets all that went before, and asks for the tables; see {@link TableConnection#read}. */
  public void start(Entries expected) {
    stop();
    phase = Phase.READING;
    await(
        connection.read(expected),
        installed -> {
          drive();
          owner.sync(installed);
        },
        owner::failed);
  }

  /** Sends updates from now on. Without {@link #start}, the switch must hold what is wanted. */
  void drive() {
    phase = Phase.DRIVING;
    lastAuditNs = loop.nowNs() - AUDIT_GAP_NS;
    auditIn(suspicions > 0 ? 0 : auditIntervalNs);
  }

  public void stop() {
    attempt++;
    phase = Phase.STOPPED;
    lastUpdate = CompletableFuture.completedFuture(null);
    unconfirmed = 0;
    auditNs = NEVER;
    suspicions = 0;
    updated = null;
  }

  public boolean isStopped() {
    return phase == Phase.STOPPED;
  }

  public boolean isDriving() {
    return phase == Phase.DRIVING;
  }

  /** True if the switch has confirmed all updates, and is not thought to have lost a flow. */
  public boolean isInStep() {
    return isDriving() && unconfirmed == 0 && suspicions == 0;
  }

  /** Sends an update. One that comes before the tables were read is part of the first. */
  public void send(Update update) {
    if (isDriving() && !update.isEmpty()) {
      if (updated != null) {
        keys(update, true).forEach(updated::add);
      }
      unconfirmed++;
      lastUpdate = connection.apply(update);
      await(lastUpdate, _ -> unconfirmed--, owner::failed);
    }
  }

  /**
   * Runs a task once the switch has confirmed the last update of its flow tables; never if the
   * update fails. The switch is not reported as up to date until the task has run, so that a status
   * report always includes the task's effects.
   */
  public void whenConfirmed(Runnable task) {
    unconfirmed++;
    await(
        lastUpdate,
        _ -> {
          unconfirmed--;
          task.run();
        },
        _ -> {});
  }

  /** The switch has reported that somebody else may have changed it. */
  public void auditSoon() {
    suspicions++;
    if (isDriving() && updated == null) {
      auditIn(Math.max(0, lastAuditNs + AUDIT_GAP_NS - loop.nowNs()));
    }
  }

  private void auditIn(long delayNs) {
    plan(delayNs, this::auditInTurn);
  }

  private void auditInTurn() {
    long waitNs = suspicions > 0 ? 0 : owner.reserveAuditNs();
    if (waitNs > 0) {
      plan(waitNs, this::audit);
    } else {
      audit();
    }
  }

  /** Of two plans, the earlier one holds. */
  private void plan(long delayNs, Runnable step) {
    long dueNs = loop.nowNs() + delayNs;
    if (auditNs == NEVER || dueNs - auditNs < 0) {
      auditNs = dueNs;
      int planned = attempt;
      loop.after(
          Duration.ofNanos(delayNs),
          () -> {
            if (planned == attempt && auditNs == dueNs) {
              auditNs = NEVER;
              step.run();
            }
          });
    }
  }

  private void audit() {
    lastAuditNs = loop.nowNs();
    int covered = suspicions;
    Set<Object> since = new LinkedHashSet<>();
    updated = since;
    await(
        connection.read(owner.wanted()),
        installed -> {
          updated = null;
          if (!keys(owner.lacking(installed), false).allMatch(since::contains)) {
            owner.differs();
            return;
          }
          suspicions -= covered;
          long pauseNs = AUDIT_PAUSE_FACTOR * (loop.nowNs() - lastAuditNs);
          auditIn(suspicions > 0 ? AUDIT_GAP_NS : Math.max(auditIntervalNs, pauseNs));
        },
        owner::failed);
  }

  /**
   * What an update changes; a new flow with a time-out only if asked, since it may have expired.
   */
  private static Stream<Object> keys(Update update, boolean withTimeouts) {
    List<Entries> both = List.of(update.add(), update.remove());
    return Stream.<Stream<?>>of(
            update.add().flows().stream()
                .filter(flow -> withTimeouts || flow.idleTimeoutS() + flow.hardTimeoutS() == 0)
                .map(flow -> flow.key()),
            update.remove().flows().stream().map(flow -> flow.key()),
            both.stream().flatMap(each -> each.groups().stream()).map(each -> "group " + each.id()),
            both.stream().flatMap(each -> each.meters().stream()).map(each -> "meter " + each.id()),
            update.staleCookies().stream())
        .flatMap(keys -> keys);
  }

  private <T> void await(
      CompletableFuture<T> answer, Consumer<T> onValue, Consumer<String> onFailure) {
    int asked = attempt;
    loop.await(
        answer,
        value -> {
          if (asked == attempt) {
            onValue.accept(value);
          }
        },
        reason -> {
          if (asked == attempt) {
            onFailure.accept(reason);
          }
        });
  }
}
