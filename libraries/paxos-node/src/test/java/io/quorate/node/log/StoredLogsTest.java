package io.quorate.node.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fabric.switchprogram.Journal;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.SnapshotBytes;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.store.StoreRecord;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Opens a stored folder of every format, each written by a build that had no later format. */
final class StoredLogsTest {

  private static final Ballot BALLOT = new Ballot(1, 1);

  @TempDir private Path folder;
  private final LogFixture owner = new LogFixture();

  private void restore(int format) throws IOException {
    for (String name : List.of("identity", "mark", "00000000000000000000.seg")) {
      try (InputStream in = getClass().getResourceAsStream("/logs/format-" + format + "/" + name)) {
        Files.copy(Objects.requireNonNull(in), folder.resolve(name));
      }
    }
  }

  private static List<StoreRecord> records(int rules, int clusterId) {
    SnapshotBytes state = SnapshotBytes.of(new byte[] {1, 2, 3});
    StoreRecord.Group group = new StoreRecord.Group(rules, List.of(), clusterId);
    return List.of(
        new StoreRecord.Checkpoint(1, BALLOT, 5, 0, state, List.of(), List.of(), group),
        new StoreRecord.Started(2),
        new StoreRecord.Promised(BALLOT),
        new StoreRecord.Voted(BALLOT, 5, Value.of(7, 1, new byte[] {9})),
        new StoreRecord.Delivered(5, null));
  }

  @ParameterizedTest
  @CsvSource({"1, 0, 0", "2, 7, 0", "3, 7, 9"})
  void aSwitchOpensItsLogAndANodeLeavesItAlone(int format, int rules, int clusterId)
      throws IOException {
    restore(format);

    assertThatThrownBy(() -> FileDisk.open(folder, 2, owner))
        .hasMessageContaining("the log belongs to fabric wan-three");
    try (WriteAheadLog log = owner.open(folder)) {
      assertThat(new Journal(log, false, _ -> {}).read())
          .isEqualTo(new Recovered(records(rules, clusterId)));
    }
  }

  @Test
  void aNodeOpensFormat4() throws IOException {
    restore(4);

    try (SharedLog log = SharedLog.open(FileDisk.open(folder, 1, owner), owner.failures::add)) {
      assertThat(log.groups()).containsExactly("stock");
      assertThat(log.group("stock").metadata()).containsExactly(4);
      assertThat(SharedLogTest.replay(log.group("stock"))).isEqualTo(records(7, 9));
    }
  }
}
