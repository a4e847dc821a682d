package io.quorate.hosts.log;

import io.quorate.hosts.driver.HostFiles;
import io.quorate.hosts.step.StepReport;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The steps that a member has agreed to skip, and on which its log has no {@link Ruling} yet. No
 * reply to such a step, or to a later one, may vote. A consent is an empty file, and is synced
 * before other members hear of it.
 */
public final class Consents {

  public static final String PREFIX = "consent1-";

  private final NumberedFiles files;
  private final FileSync sync;
  private final NavigableSet<Long> steps;
  private final NavigableSet<Long> durable = new TreeSet<>();

  /** The step with a consent that a local server has got past; 0 for none. */
  private long survived;

  Consents(HostFiles files, FileSync sync) {
    this.files = new NumberedFiles(files, PREFIX);
    this.sync = sync;
    this.steps = this.files.list();
    steps.forEach(this::sync);
  }

  private void sync(long step) {
    sync.then(() -> {
      durable.add(step);
      durable.retainAll(steps);
    });
  }

  /** Gives the consent if the disk has room; true once it is durable. */
  public boolean give(long step) {
    if (!steps.contains(step) && files.create(step)) {
      steps.add(step);
      sync(step);
    }
    return durable.contains(step);
  }

  public boolean has(long step) {
    return steps.contains(step);
  }

  public List<Long> all() {
    return List.copyOf(steps);
  }

  /** True if a server's report must be ignored until there is a ruling. */
  public boolean holdsBack(StepReport report) {
    if (steps.isEmpty() || report.number() < steps.first()) {
      return false;
    }
    if (report.state() == StepReport.State.AT_REST) {
      survived = steps.first();
    }
    return true;
  }

  /** The step that should be kept; 0 for none. */
  public long survived() {
    return survived;
  }

  public void release(long step) {
    files.delete(step);
    steps.remove(step);
    durable.remove(step);
    survived = survived == step ? 0 : survived;
  }
}
