package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.snapshots.SnapshotFile;
import io.quorate.paxos.machine.KeyValueMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class BackupFormatTest {

  /** Of node 1 in {@code e45452b7.zip}: a state and commands. */
  private static byte[] stored() throws IOException {
    try (InputStream in = BackupFormatTest.class.getResourceAsStream("/nodes/version-1.backup")) {
      return Objects.requireNonNull(in).readAllBytes();
    }
  }

  private static Backup verify(byte[] bytes) {
    return Backup.verify(new ByteArrayInputStream(bytes));
  }

  private static byte[] written(Journal journal) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    assertThat(Backup.write("journal", 7, 9, journal, out)).isEqualTo(verify(out.toByteArray()));
    return out.toByteArray();
  }

  @Test
  void version1IsRead() throws IOException {
    Journal journal = new Journal();
    Backup backup = Backup.load(new ByteArrayInputStream(stored()), journal);
    assertThat(Journal.text(journal.query(new byte[0]))).isEqualTo("a b 100000-bytes c");
    assertThat(backup.group()).isEqualTo("journal");
    assertThat(backup.bytes()).isEqualTo(stored().length);
  }

  @Test
  void aStateOfManyPiecesOrOfNoneIsReadBack() {
    for (int entries : new int[] {0, 40_000}) {
      Journal journal = new Journal();
      IntStream.range(0, entries).forEach(i -> journal.apply(Journal.bytes("entry-" + i)));
      Journal copy = new Journal();
      copy.apply(Journal.bytes("replaced"));
      Backup backup = Backup.load(new ByteArrayInputStream(written(journal)), copy);
      assertThat(copy.snapshot()).isEqualTo(journal.snapshot());
      assertThat(backup).extracting(Backup::slot, Backup::timeMs).containsExactly(7L, 9L);
    }
  }

  @Test
  void aPiecewiseMachineIsReadBack() {
    KeyValueMachine machine = new KeyValueMachine();
    IntStream.range(0, 20_000)
        .forEach(i -> machine.apply(Journal.bytes("put key-" + i + " value")));
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Backup.write("map", machine, out);
    KeyValueMachine copy = new KeyValueMachine();
    Backup.load(new ByteArrayInputStream(out.toByteArray()), copy);
    assertThat(copy.digest()).isEqualTo(machine.digest());
    assertThat(out.size()).isGreaterThan(2 * SnapshotFile.BUFFER_BYTES);
  }

  @Test
  void everyChangedMissingOrExtraByteIsNoticed() {
    Journal journal = new Journal();
    journal.apply(Journal.bytes("value"));
    byte[] whole = written(journal);
    for (int at = 0; at < whole.length; at++) {
      byte[] changed = whole.clone();
      changed[at] ^= 0x10;
      assertThatThrownBy(() -> verify(changed)).isInstanceOf(UncheckedIOException.class);
      byte[] cut = Arrays.copyOf(whole, at);
      assertThatThrownBy(() -> verify(cut))
          .hasMessage(
              at < 4
                  ? "it is not a Quorate backup"
                  : "the backup is incomplete: it ends at byte " + at);
    }
    assertThatThrownBy(() -> verify(Arrays.copyOf(whole, whole.length + 1)))
        .hasMessageContaining("extra bytes after its end");
    whole[7] = 2;
    assertThatThrownBy(() -> verify(whole))
        .hasMessage("the backup has version 2, but this build reads only version 1");
  }
}
