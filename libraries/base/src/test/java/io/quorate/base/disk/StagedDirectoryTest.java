package io.quorate.base.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StagedDirectoryTest {

  @TempDir private Path folder;

  @Test
  void aReservationSkipsPlacesThatExistOrAreReserved() throws IOException {
    Path run = Files.createDirectory(folder.resolve("run"));

    assertThat(StagedDirectory.reserve(run).place()).hasFileName("run-2");
    assertThat(StagedDirectory.reserve(run).place()).hasFileName("run-3");
  }

  @Test
  void theFirstToMoveGetsThePlace() throws IOException {
    Path run = folder.resolve("run");
    StagedDirectory first = StagedDirectory.beside(run);
    StagedDirectory second = StagedDirectory.beside(run);
    first.write("name", "first");
    second.write("name", "second");

    second.moveTo(run);

    assertThatThrownBy(() -> first.moveTo(run)).isInstanceOf(FileAlreadyExistsException.class);
    assertThat(run.resolve("name")).hasContent("second");
  }

  @Test
  void discardingRemovesTheParentsThatWereCreated() throws IOException {
    StagedDirectory staged = StagedDirectory.beside(folder.resolve("a/b/run"));
    staged.write("name", "text");

    staged.discard();

    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void discardingAfterAMoveSparesTheNextHolderOfTheName() throws IOException {
    Path run = folder.resolve("run");
    StagedDirectory moved = StagedDirectory.beside(run);
    moved.moveTo(run);
    StagedDirectory next = StagedDirectory.beside(run);

    moved.discard();

    assertThat(next.path()).isEqualTo(moved.path()).isDirectory();
  }
}
