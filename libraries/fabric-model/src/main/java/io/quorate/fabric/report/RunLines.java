package io.quorate.fabric.report;

import io.quorate.check.judge.HistoryJudge;
import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.Baseline;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.scenario.ProgramVersion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The lines that reports of different kinds share. */
public final class RunLines {

  /** Labels what a verdict does not cover. */
  public static final String NOT_CHECKED = Label.NOT_CHECKED.word();

  /** The message for a run whose outcome is unknown because no reply could be checked. */
  public static final String NOTHING_CHECKED =
      "the clients got no reply that could have been wrong, so the outcome is unknown";

  private RunLines() {}

  /** The first line: the fabric's name and baseline, then how it was run. */
  public static Line fabric(Fabric fabric, String how) {
    String baseline = fabric.baseline().word();
    String named = fabric.baseline() == Baseline.SWITCHES ? "" : ", baseline " + baseline;
    return Line.of(Label.FABRIC, fabric.name() + named + ", " + how)
        .with("fabric", fabric.name())
        .with("baseline", fabric.hasPaxos() ? baseline : null);
  }

  public static Line outcome(RunOutcome outcome) {
    return Line.field("outcome", outcome.name().toLowerCase(Locale.ROOT));
  }

  /** Accounts for every request that was made; {@code more} ends the text. */
  public static Line operations(long made, long answered, long givenUp, String more) {
    long open = made - answered - givenUp;
    return Line.of(
        Label.OPERATIONS,
        (made + " made, " + answered + " answered")
            + (givenUp == 0 ? "" : ", " + givenUp + " given up")
            + (open == 0 ? "" : ", " + open + " open at the end")
            + more);
  }

  /**
   * What a run was asked to do and did not; no line if it did everything.
   *
   * @param requests how many the workload asks for; 0 if it has no limit
   * @param faults how many are scheduled
   */
  public static Line leftOut(long requests, long sent, long faults, long begun) {
    List<String> parts = new ArrayList<>();
    if (sent < requests) {
      parts.add((requests - sent) + " of " + Line.counted(requests, "request"));
    }
    if (begun < faults) {
      parts.add((faults - begun) + " of " + Line.counted(faults, "fault"));
    }
    return Line.of(Label.LEFT_OUT, String.join(" and ", parts) + ", whose turn did not come")
        .with("requests-left-out", Math.max(0, requests - sent))
        .with("faults-left-out", Math.max(0, faults - begun))
        .when(!parts.isEmpty());
  }

  /** The number of requests that a workload asks for on a fabric; 0 if it has no limit. */
  public static long requests(Workload workload, Fabric fabric) {
    long clients = fabric.hosts().stream().filter(each -> each.role() == Host.Role.CLIENT).count();
    return requests(workload, fabric, clients);
  }

  /** The same if only so many of the client hosts are ours to run. */
  public static long requests(Workload workload, Fabric fabric, long clients) {
    if (workload.listed() != null) {
      return workload.listed().size();
    }
    if (workload.rate() > 0) {
      return (long) workload.requests() * fabric.services().size();
    }
    return Math.min(clients, workload.askers())
        * workload.processesPerClient()
        * workload.requests()
        * fabric.services().size();
  }

  /** Milliseconds with two decimals, without the unit. */
  public static String ms(long ns) {
    return String.format(Locale.ROOT, "%.2f", ns / 1e6);
  }

  public static Line repeated(long messages) {
    return Line.of(Label.REPEATED, Line.counted(messages, "message") + " between members")
        .when(messages > 0)
        .with("messages-repeated", messages);
  }

  public static Line faults(long count) {
    return Line.of(Label.FAULTS, Long.toString(count));
  }

  public static Line violations(List<String> texts) {
    return Line.each(Label.VIOLATION, texts);
  }

  /**
   * Builds the summary line that says whether the history is linearizable, followed by {@code
   * details}.
   */
  public static Line history(Verdict verdict, String details) {
    String words =
        switch (verdict) {
          case Verdict.Valid _ -> "linearizable";
          case Verdict.Invalid _ -> "NOT linearizable";
          case Verdict.Unknown _ ->
              HistoryJudge.hasCheckedNothing(verdict)
                  ? NOT_CHECKED
                  : "unknown: the checker's budget was spent";
        };
    return Line.of(Label.HISTORY, words + details);
  }

  /** Follows the histories, where it says how all can be linearizable in a run that failed. */
  public static Line despite(RunOutcome outcome, List<Verdict> verdicts) {
    String why =
        "The run failed all the same: a history has only one result for each request, and these results do not show the violation.";
    return explanation(List.of(why))
        .when(
            outcome == RunOutcome.VIOLATION
                && verdicts.stream().allMatch(Verdict.Valid.class::isInstance));
  }

  /** Indented lines that explain the line before them. */
  public static Line explanation(List<String> texts) {
    return Line.rows(texts.stream().map(each -> "  " + each).toList());
  }

  public static Line directory(Path place) {
    return Line.of(Label.RUN_DIRECTORY, place.toString());
  }

  public static Line runItAgain(String command) {
    return Line.of(Label.RUN_IT_AGAIN, command);
  }

  /** Names the version that recorded a run, and this one. */
  public static String versions(String recorded) {
    return recorded + " made the run and this is " + ProgramVersion.current();
  }
}
