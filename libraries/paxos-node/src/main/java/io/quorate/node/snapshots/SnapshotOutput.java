package io.quorate.node.snapshots;

import io.quorate.node.StreamingStateMachine;
import io.quorate.node.engine.GroupContext;
import io.quorate.node.engine.GroupName;
import io.quorate.node.log.SnapshotFiles;
import io.quorate.node.spi.Environment;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The next {@link SnapshotFile} of a group while it is written, by one background task at a time
 * and at the configured rate. Closing the stream does nothing, so a state machine may do that.
 */
public final class SnapshotOutput extends OutputStream {

  private static final Logger LOG = LoggerFactory.getLogger(SnapshotOutput.class);

  /** How far writing may run ahead of its rate, or make up for a delay. */
  private static final long SLACK_NS = 2_000_000;

  private final GroupContext group;
  private final Environment environment;
  private volatile SnapshotFiles.@Nullable Writer file;
  private long dueNs;

  SnapshotOutput(GroupContext group) {
    this.group = group;
    this.environment = group.node().environment();
    this.dueNs = environment.loop().nanoTime();
  }

  @Override
  public void write(int value) throws IOException {
    file().write(value);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    for (int done = 0; done < length; ) {
      int step = Math.min(SnapshotFile.BUFFER_BYTES, length - done);
      file().write(bytes, offset + done, step);
      pace(step);
      done += step;
    }
  }

  private void pace(int bytes) throws IOException {
    long now = environment.loop().nanoTime();
    long costNs = bytes * 1_000_000_000L / group.node().config().snapshotBytesPerSecond();
    long aheadNs = Math.max(-SLACK_NS, dueNs - now + costNs);
    dueNs = now + aheadNs;
    if (aheadNs > SLACK_NS) {
      environment.pause(aheadNs);
    }
  }

  public boolean isOf(GroupName name) {
    return group.name().equals(name);
  }

  /** Appends a part, and returns the size so far. */
  long append(StreamingStateMachine.View part) throws IOException {
    OutputStream buffered = new BufferedOutputStream(this, SnapshotFile.BUFFER_BYTES);
    part.writeTo(buffered);
    buffered.flush();
    return file().length();
  }

  /** True if what is written ends with its own checksum. */
  boolean isSealed() {
    SnapshotFiles.Writer written = file;
    return written != null && written.checksum() == SnapshotFile.CHECKSUM_RESIDUE;
  }

  /** Appends the checksum, and commits. */
  long sealAndCommit() throws IOException {
    write(SnapshotFile.seal(file()));
    return commit();
  }

  /** Makes this the group's snapshot, and returns its size. */
  long commit() throws IOException {
    file().commit();
    closeFile();
    return file().length();
  }

  /** Discards the file in the background; called on the loop when no task is writing. */
  void discard() {
    environment.background().execute(this::closeFile);
  }

  /** Closes the file, which discards it unless it is committed. Blocks. */
  public void closeFile() {
    try {
      if (group.node().openSnapshots.remove(this)) {
        file().close();
      }
    } catch (IOException e) {
      LOG.warn(
          "{}: cannot delete an unfinished snapshot before the next start: {}",
          group,
          e.toString());
    }
  }

  private SnapshotFiles.Writer file() throws IOException {
    SnapshotFiles.Writer open = file;
    if (open == null) {
      open = environment.disk().snapshots().create(group.name().fileName());
      file = open;
      group.node().openSnapshots.add(this);
    }
    return open;
  }
}
