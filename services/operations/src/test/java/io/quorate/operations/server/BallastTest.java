package io.quorate.operations.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Programs;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.SystemPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("real")
final class BallastTest {
  private static final long BYTES = 2 << 20;

  @TempDir private Path folder;

  @BeforeEach
  void needsLinux() {
    Programs.assumeOnPath("fallocate", "truncate");
  }

  @Test
  void realBlocksAreKept() throws IOException {
    Path file = folder.resolve("ballast");

    assertThat(Ballast.reserve(new Shell(folder), file, BYTES)).isTrue();
    assertThat(file).hasSize(BYTES);
  }

  @Test
  void aSparseFileDoesNotCountAsRoom() throws IOException {
    Path asOnZfs =
        Files.writeString(folder.resolve("fallocate"), "#!/bin/sh\ntruncate -s \"$2\" \"$3\"\n");
    Files.setPosixFilePermissions(asOnZfs, PosixFilePermissions.fromString("rwx------"));
    SystemPrograms programs =
        new SystemPrograms(folder + ":" + SystemPrograms.ofThisProcess().path());
    Path file = folder.resolve("ballast");

    assertThat(Ballast.reserve(new Shell(folder, programs), file, BYTES)).isFalse();
    assertThat(file).isEmptyFile();
  }
}
