package io.quorate.node.log;

import static io.quorate.node.log.SharedLogTest.replay;
import static io.quorate.node.log.SharedLogTest.vote;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.paxos.store.StoreRecord;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32C;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FileDiskTest {

  @TempDir private Path folder;
  private final LogFixture owner = new LogFixture();

  private FileDisk open(int node, Opening opening) {
    return new FileDisk(folder, node, owner, 1 << 20, opening);
  }

  private SharedLog openLog(Opening opening) {
    return SharedLog.open(open(1, opening), owner.failures::add);
  }

  @Tag("real")
  @Test
  void aSyncIsAFlightRecorderEvent(@TempDir Path recordings) throws IOException {
    Path file = recordings.resolve("syncs.jfr");
    try (Recording recording = new Recording();
        FileDisk disk = open(1, FileChannel::open)) {
      recording.enable("io.quorate.LogSync").withoutThreshold();
      recording.start();
      disk.append(new byte[77], 77);
      disk.sync(() -> {});
      owner.runNext();
      recording.dump(file);
    }
    assertThat(RecordingFile.readAllEvents(file))
        .filteredOn(each -> each.getEventType().getName().equals("io.quorate.LogSync"))
        .extracting(each -> each.getLong("size"))
        .contains(77L);
  }

  @Test
  void aRecordMaySpanSeveralSegments() {
    List<StoreRecord> records = List.of(vote(0, 8), vote(1, 3 << 20), vote(2, 8));
    try (SharedLog log = openLog(FileChannel::open)) {
      records.forEach(log.group("größe")::append);
    }
    try (SharedLog log = openLog(FileChannel::open)) {
      assertThat(replay(log.group("größe"))).isEqualTo(records);
    }
  }

  @Tag("real")
  @Test
  void aFailedSyncIsReportedAndAcknowledgesNothing() {
    ForgetfulDisk failing = new ForgetfulDisk();
    try (SharedLog log = openLog(failing)) {
      failing.fail();
      log.group("a").append(vote(0, 8));
      log.sync();
      owner.runNext();

      assertThat(owner.failures).singleElement().asString().contains("Input/output error");
      assertThat(log.group("a").durable()).isZero();
    }
  }

  @Test
  void theFolderOfAnotherNodeIsRefused() {
    open(1, FileChannel::open).close();

    assertThatThrownBy(() -> open(2, FileChannel::open))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining("node 1, not to format 4, node 2");
  }

  @Test
  void onlyCommittedSnapshotsSurviveAPowerCut() throws IOException {
    byte[] state = new byte[700_001];
    new Random(1).nextBytes(state);
    ForgetfulDisk sectors = new ForgetfulDisk();
    FileDisk before = open(1, sectors);
    try (SnapshotFiles.Writer whole = before.snapshots().create("a-1")) {
      whole.write(state);
      whole.commit();
      CRC32C expected = new CRC32C();
      expected.update(state);
      assertThat(whole.checksum()).isEqualTo((int) expected.getValue());
      assertThat(whole.length()).isEqualTo(state.length);
    }
    before.snapshots().create("a-2").write(state);
    before.abandon();
    sectors.losePower(new Random(1));

    try (FileDisk after = open(1, FileChannel::open);
        InputStream in = after.snapshots().open("a-1", 5)) {
      assertThat(after.snapshots().names()).containsExactly("a-1");
      after.snapshots().delete("a-1");
      assertThat(in.readAllBytes()).isEqualTo(Arrays.copyOfRange(state, 5, state.length));
      assertThat(folder).isDirectoryNotContaining("glob:**snapshot*");
      assertThatThrownBy(() -> after.snapshots().create("../a"))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }
}
