package io.quorate.node.snapshots;

import io.quorate.node.engine.GroupName;
import io.quorate.node.log.SnapshotFiles;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;

/**
 * An empty file beside the snapshot of a member whose state has differed from the majority's.
 * Without it, a restart would serve that state until the next comparison. Methods block.
 */
public record DivergenceMark(SnapshotFiles files, GroupName group) {

  private String name() {
    return group.fileName() + ".differs";
  }

  /** Writes the mark, and returns what stops the member. */
  public DamagedStateException write(List<Integer> majority, long slot) {
    String problem =
        "its state differs from that of nodes %s at slot %s; check that the state machine is deterministic"
            .formatted(majority, slot);
    try (SnapshotFiles.Writer mark = files.create(name())) {
      mark.commit();
    } catch (IOException e) {
      return new DamagedStateException(problem, e);
    }
    return new DamagedStateException(problem, null);
  }

  /** Throws {@link DamagedStateException} if the mark exists. */
  public void requireAbsent() throws IOException {
    try {
      files.open(name(), 0).close();
    } catch (NoSuchFileException _) {
      return;
    }
    throw new DamagedStateException(
        "its state has differed from the majority's, as the file %s.snapshot records"
            .formatted(name()),
        null);
  }

  public void delete() throws IOException {
    files.delete(name());
  }
}
