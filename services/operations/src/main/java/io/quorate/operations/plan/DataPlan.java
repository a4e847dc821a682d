package io.quorate.operations.plan;

import static io.quorate.operations.plan.Holdings.BALLAST;
import static io.quorate.operations.plan.Holdings.FORMER_LOG;
import static io.quorate.operations.plan.Holdings.KEY;
import static io.quorate.operations.plan.Holdings.MANIFEST;
import static io.quorate.operations.plan.Holdings.MARK;
import static io.quorate.operations.plan.Holdings.OUTSIDE;
import static io.quorate.operations.plan.Holdings.PROVED;
import static io.quorate.operations.plan.Holdings.RESTARTING;
import static io.quorate.operations.plan.Holdings.RUNNING;
import static io.quorate.operations.plan.Holdings.SPARES;
import static io.quorate.operations.plan.Holdings.UNFINISHED;
import static io.quorate.operations.plan.Holdings.former;
import static io.quorate.operations.plan.Holdings.last;
import static io.quorate.operations.plan.Holdings.present;
import static io.quorate.operations.plan.Holdings.unproved;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides from what a fabric's folder holds how the fabric starts, and what is kept and deleted.
 * Each method returns the steps for one event. After an interruption at any step, the next event's
 * steps lead on from what is there, and a host's {@linkplain Holdings#best best files} are never
 * lost. Only the members themselves delete their logs, archives and images.
 */
public final class DataPlan {
  /** The files that all members need, and that a start may change. */
  private static final List<String> CHANGING =
      List.of(MANIFEST, "fabric.yaml", "kept/environment1.json");

  /** These never change, so a new spare copy could only copy damage. */
  private static final List<String> FIXED = List.of(KEY, "kept/files", "kept/files1.digest");

  /** The members' files that need the key. */
  private static final String SEALED = "(image|files)1-.*";

  private static final List<String> CONTENTS =
      List.of(
          MANIFEST,
          RUNNING,
          SPARES,
          "fabric.yaml",
          "switches",
          "kept",
          "controller",
          "logs",
          "servers",
          "hosts");

  /** Where the servers get their data from. */
  public enum Origin {
    /** The fabric begins with new logs, and with the files of {@code --files}. */
    NEW,
    /** The servers replay the log, after the newest image or archive. */
    REPLAY,
    /** The servers start from the files that a stop has stored, with today's programs. */
    RESTART,
    /** No replay is possible, so the fabric waits for {@code live restart}. */
    LAST_FILES
  }

  /** Why a fabric does not start. Nothing is changed then. */
  public enum Refusal {
    FOREIGN_FOLDER,
    LOST_KEY,
    NO_CRIU
  }

  public sealed interface Decision {}

  public record Start(Origin origin, List<FileStep> steps) implements Decision {}

  public record Refused(Refusal why) implements Decision {}

  /**
   * What a start has besides the folder.
   *
   * @param canRescue true with {@code --data-in-files}, if the log has no limit
   */
  public record Means(boolean hasCriu, boolean canRescue) {}

  private final Holdings held;
  private final List<FileStep> steps = new ArrayList<>();

  private DataPlan(Holdings held) {
    this.held = held;
  }

  /** The start of a fabric on one machine, from a folder of {@code --data}. */
  public static Decision start(Holdings held, Means means) {
    DataPlan plan = new DataPlan(held);
    if (held.has(UNFINISHED) || held.matching("(?!lost\\+found$).*").findAny().isEmpty()) {
      plan.create(UNFINISHED);
      CONTENTS.forEach(plan::delete);
      return new Start(Origin.NEW, plan.steps);
    }
    if (!plan.hasOrRestores(MANIFEST)) {
      return new Refused(Refusal.FOREIGN_FOLDER);
    }
    if (!plan.hasOrRestores(KEY) && plan.membersHave(SEALED)) {
      return new Refused(Refusal.LOST_KEY);
    }
    plan.delete(BALLAST); // The start needs room. The servers' process sets it aside again.
    plan.copyMissing(SPARES + "/", "");
    return plan.resume(means);
  }

  /**
   * The start of one machine's part of a fabric.
   *
   * @param hasLogs false if the machines have agreed on a new group, whose logs are not written yet
   */
  public static Decision startPart(Holdings held, Means means, boolean hasLogs) {
    DataPlan plan = new DataPlan(held);
    if (hasLogs) {
      return plan.resume(means);
    }
    held.matching("(switches|servers)/[^/]+").forEach(plan::delete);
    return new Start(Origin.NEW, plan.steps);
  }

  private Decision resume(Means means) {
    if (held.has(RESTARTING)) {
      return new Start(Origin.RESTART, steps);
    }
    if (means.hasCriu() || !membersHave("image1-.*")) {
      return new Start(Origin.REPLAY, steps);
    }
    return means.canRescue() ? new Start(Origin.LAST_FILES, steps) : new Refused(Refusal.NO_CRIU);
  }

  /**
   * After a start, renews the spare copies.
   *
   * @param differs says whether a file differs from its spare copy
   */
  public static List<FileStep> keepSpares(Holdings held, Predicate<String> differs) {
    DataPlan plan = new DataPlan(held);
    plan.copyMissing("", SPARES + "/");
    for (String name : CHANGING) {
      String spare = SPARES + "/" + name;
      if (!held.has(name)) {
        plan.delete(spare);
      } else if (!plan.isMissing(spare, name) && differs.test(name)) {
        plan.steps.add(new FileStep.Copy(name, spare));
      }
    }
    return plan.steps;
  }

  /**
   * Before the first server of a process. Drops the copies of other files with which no server has
   * caught up, because the user may have fixed the originals.
   *
   * @param canDeriveKey true if the machines share a key
   */
  public static Decision beforeServers(Holdings held, boolean canDeriveKey) {
    DataPlan plan = new DataPlan(held);
    if (!canDeriveKey && !held.has(KEY) && plan.membersHave(SEALED)) {
      return new Refused(Refusal.LOST_KEY);
    }
    plan.outsideCopies().filter(each -> !held.has(each + PROVED)).forEach(plan::delete);
    return new Start(held.has(RESTARTING) ? Origin.RESTART : Origin.REPLAY, plan.steps);
  }

  /**
   * Makes way for a host's next server, whose folder the caller then makes. The former server must
   * have ended.
   *
   * @param point the log offset of the files that the next server starts from
   * @param keepsLast false for a fabric whose files are in memory
   */
  public static List<FileStep> newServer(
      Holdings held, String host, long point, boolean keepsLast) {
    DataPlan plan = new DataPlan(held);
    if (!keepsLast) {
      plan.delete(present(host));
      return plan.steps;
    }
    Holdings.Best best = held.best(host).orElse(null);
    if (best != null && best.folder().equals(present(host))) {
      plan.retire(host, best.mark().isKnown() ? best.mark() : plan.assumedMark());
      plan.steps.add(new FileStep.Create(unproved(host)));
    } else {
      if (best != null && !best.mark().isKnown()) {
        plan.steps.add(new FileStep.Mark(last(host), plan.assumedMark()));
      }
      plan.create(unproved(host));
      // Without its step, a half deleted folder cannot pass for the best one.
      plan.delete(present(host) + MARK);
      plan.delete(present(host));
    }
    plan.steps.add(new FileStep.Mark(present(host), FolderMark.fresh(point)));
    return plan.steps;
  }

  /** For a folder of an earlier release. Its server has caught up, and so has proved its copies. */
  private FolderMark assumedMark() {
    return FolderMark.fresh(
        outsideCopies()
            .filter(each -> held.has(each + PROVED))
            .mapToLong(DataPlan::pointOf)
            .max()
            .orElse(0));
  }

  private static long pointOf(String outsideCopies) {
    return Long.parseLong(outsideCopies.substring(OUTSIDE.length()));
  }

  private void retire(String host, FolderMark mark) {
    if (held.has(unproved(host))) {
      steps.add(new FileStep.Mark(present(host), mark));
      delete(unproved(host));
    }
    discardLast(host, mark.point());
    steps.add(new FileStep.Mark(last(host), mark));
    steps.add(new FileStep.Rename(present(host), last(host)));
  }

  /**
   * The present files, which a replay may have only just written, replace the last ones. Files from
   * before the restart at this point stay until the next restart.
   */
  private void discardLast(String host, long point) {
    if (!held.has(last(host))) {
      return;
    }
    steps.add(new FileStep.Sync(present(host)));
    FolderMark mark = held.markOf(last(host));
    if (mark.isKnown() && mark.point() < point) {
      delete(former(host));
      steps.add(new FileStep.Mark(former(host), mark));
      steps.add(new FileStep.Rename(last(host), former(host)));
    } else {
      delete(last(host));
    }
  }

  /**
   * A host's server has had every request that the host's earlier servers had. Its folder becomes
   * the best one, and only then may clients get its replies.
   *
   * @param point the log offset of the files that the server has started from
   * @param isProved false if the operator has waived the proof. The last files then stay
   */
  public static List<FileStep> caughtUp(
      Holdings held, String host, long point, boolean isProved, long epochSecond) {
    DataPlan plan = new DataPlan(held);
    if (held.has(OUTSIDE + point)) {
      plan.create(OUTSIDE + point + PROVED);
    }
    if (!isProved && held.has(last(host))) {
      plan.steps.add(new FileStep.Rename(last(host), last(host) + "-" + epochSecond));
    }
    plan.delete(unproved(host));
    plan.delete(RESTARTING);
    return plan.steps;
  }

  /** After {@link #caughtUp}, deletes what only the host's earlier servers needed. */
  public static List<FileStep> dropLast(Holdings held, String host, long point) {
    DataPlan plan = new DataPlan(held);
    plan.discardLast(host, point);
    plan.delete(last(host) + MARK);
    List<Long> replaced = held.formerLogs().stream().filter(each -> each < point).toList();
    replaced.reversed().stream().skip(1).forEach(each -> plan.delete(FORMER_LOG + each));
    plan.outsideCopies().filter(each -> pointOf(each) < point).forEach(plan::delete);
    return plan.steps;
  }

  /** The disk has no room for the files and the log from before the last restart. */
  public static List<FileStep> dropFormer(Holdings held) {
    DataPlan plan = new DataPlan(held);
    held.matching(Holdings.FORMER_OF_ALL).forEach(plan::delete);
    return plan.steps;
  }

  /** The present server has had as much as the last one, and has saved its data and ended. */
  public static List<FileStep> prefer(Holdings held, String host) {
    DataPlan plan = new DataPlan(held);
    plan.steps.add(new FileStep.Sync(present(host)));
    plan.delete(unproved(host));
    return plan.steps;
  }

  /** The operator deletes a folder of {@code --data}. Other people's files stay. */
  public static List<FileStep> erase(Holdings held) {
    DataPlan plan = new DataPlan(held);
    if (!held.has(UNFINISHED)) {
      // Unlike a new file, a new name needs no room on a full disk.
      plan.steps.add(new FileStep.Rename(MANIFEST, UNFINISHED));
    }
    CONTENTS.forEach(plan::delete);
    plan.steps.add(new FileStep.Delete(UNFINISHED));
    return plan.steps;
  }

  private Stream<String> outsideCopies() {
    return held.matching(OUTSIDE + "\\d{1,18}");
  }

  private boolean membersHave(String file) {
    return held.matching("switches/.*/" + file).findAny().isPresent();
  }

  private boolean hasOrRestores(String name) {
    return held.has(name) || held.has(SPARES + "/" + name);
  }

  /** A power cut may leave a file empty. */
  private boolean isMissing(String name, String original) {
    return !held.has(name)
        || (held.emptyFiles().contains(name) && !held.emptyFiles().contains(original));
  }

  private void copyMissing(String from, String to) {
    Stream.concat(CHANGING.stream(), FIXED.stream())
        .filter(name -> held.has(from + name) && isMissing(to + name, from + name))
        .forEach(name -> steps.add(new FileStep.Copy(from + name, to + name)));
  }

  private void create(String name) {
    if (!held.has(name)) {
      steps.add(new FileStep.Create(name));
    }
  }

  private void delete(String name) {
    if (held.has(name)) {
      steps.add(new FileStep.Delete(name));
    }
  }
}
