package io.quorate.ovs.run;

import io.quorate.base.text.Printable;
import io.quorate.check.history.History;
import io.quorate.check.model.Model;
import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.client.ClientProcesses;
import io.quorate.fabric.traffic.Datagram;
import io.quorate.fabric.traffic.ObservedTraffic;
import io.quorate.fabric.traffic.UnknownStart;
import io.quorate.fabric.verdict.JudgedHistory;
import io.quorate.ovs.host.PortRecorder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks the history of a run beside an existing network, and notes what it could not check. */
final class AttachedHistory {
  private final AttachPlan plan;
  private final List<String> problems = new ArrayList<>();
  private final List<String> unchecked = new ArrayList<>();
  private final List<History> histories;
  private final @Nullable Model<?> model;
  private final boolean keyValue;
  private final String operations;
  private final long retries;
  private @Nullable Workload recordedBy;

  /** {@code ofClients} is null if only the user's clients ran. */
  AttachedHistory(
      AttachPlan plan,
      Application application,
      PortRecorder.Recorded recorded,
      @Nullable List<History> ofClients) {
    this.plan = plan;
    Workload workload = plan.workload();
    ObservedTraffic traffic =
        workload == null || application instanceof OwnService
            ? plan.reader().apply(recorded.datagrams())
            : ObservedTraffic.of(recorded.datagrams(), workload.protocol());
    long requests = recorded.datagrams().stream().filter(Datagram::request).count();
    // One datagram may ask for several keys.
    retries = Math.max(0, requests - traffic.history().size());
    // The built-in clients take the first reply, so only the ports show that hosts disagree.
    problems.addAll(traffic.violations());
    keyValue = List.of("kv", "memcached").contains(traffic.protocol());
    operations =
        "%s sent, %s received, %s with unknown outcome; protocol %s"
            .formatted(
                requests,
                recorded.datagrams().size() - requests,
                traffic.unknown(),
                traffic.protocol());
    if (ofClients != null && workload != null && isClientsHistoryBetter(recorded, workload)) {
      histories = ofClients;
      recordedBy = workload;
      model = application.model();
      return;
    }
    histories = List.of(traffic.history());
    model = traffic.model();
    unchecked.addAll(traffic.unchecked());
    if (!recorded.cut().isEmpty()) {
      unchecked.add(
          "datagrams after the first %s: %s"
              .formatted(recorded.datagrams().size(), recorded.cut()));
    }
  }

  /**
   * True if the history that Quorate's built-in clients wrote should be checked, instead of a
   * history rebuilt from captured packets. The clients' history is never truncated, but lacks other
   * clients' writes and has only the first reply to each request.
   */
  private boolean isClientsHistoryBetter(PortRecorder.Recorded recorded, Workload workload) {
    boolean doubted = plan.ownServers() && workload.protocol() == Protocol.KEY_VALUE;
    return !(doubted && recorded.cut().isEmpty())
        && recorded.datagrams().stream().allMatch(each -> isBuiltIn(each, workload));
  }

  private static boolean isBuiltIn(Datagram datagram, Workload workload) {
    int port = Integer.parseInt(datagram.socket().substring(datagram.socket().indexOf(':') + 1));
    int process = port - ClientProcesses.FIRST_PORT;
    return process >= 0 && process < workload.processesPerClient();
  }

  /** The workload whose clients recorded the history; null if it was read from the ports. */
  @Nullable Workload recordedBy() {
    return recordedBy;
  }

  History merged(List<MergedHistory.FaultMark> faults, long originNs) {
    return MergedHistory.of(histories, faults, originNs);
  }

  JudgedHistory judge(History history) {
    if (model == null) {
      return JudgedHistory.withoutModel(history);
    }
    JudgedHistory judged;
    try {
      judged = JudgedHistory.of(history, model, plan.budget());
    } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError e) {
      if (keyValue) {
        throw e;
      }
      // A bug in the user's model must not cost the run's recordings.
      unchecked.add("the history: the model threw " + Printable.unbroken(e.toString()));
      return JudgedHistory.withoutModel(history);
    }
    if (judged.verdict() instanceof Verdict.Invalid && keyValue && plan.ownServers()) {
      JudgedHistory lenient = JudgedHistory.of(history, new UnknownStart(), plan.budget());
      if (lenient.verdict() instanceof Verdict.Valid) {
        unchecked.add(
            "the history: it is linearizable only if the servers held data before; start them"
                + " empty");
        return JudgedHistory.withoutModel(history);
      }
      return lenient;
    }
    return judged;
  }

  /** The counts of what was seen at the clients' ports. */
  String operations() {
    return operations;
  }

  /** The datagrams at the clients' ports that repeated a request of the history. */
  long retries() {
    return retries;
  }

  List<String> problems() {
    return problems;
  }

  List<String> unchecked() {
    return unchecked;
  }
}
