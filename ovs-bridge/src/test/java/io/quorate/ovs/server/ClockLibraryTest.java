package io.quorate.ovs.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClockLibraryTest {

  @TempDir private Path temp = Path.of("");

  private Path file(String name) throws IOException {
    Files.createDirectories(temp.resolve(name).getParent());
    return Files.createFile(temp.resolve(name));
  }

  @Test
  void everyModuleOfACheckoutFindsIt() throws IOException {
    Path library = file("ovs-bridge/target/clock/libquorate-x86_64.so");

    assertThat(ClockLibrary.near(temp.resolve("cli/target/quorate.jar"), "x86_64"))
        .isEqualTo(library);
    assertThat(ClockLibrary.near(temp.resolve("ovs-bridge/target/classes"), "x86_64"))
        .isEqualTo(library);
  }

  @Test
  void aPackageForAnotherArchitectureNamesItsScript() throws IOException {
    Path script = file("share/quorate/clock/clock-library");
    Path library = file("share/quorate/clock/libquorate-x86_64.so");
    Path jar = temp.resolve("share/quorate/quorate.jar");

    assertThat(ClockLibrary.near(jar, "x86_64")).isEqualTo(library);
    assertThatThrownBy(() -> ClockLibrary.near(jar, "aarch64"))
        .hasMessageEndingWith("run " + script);
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "the library is for Linux")
  void aPathWithABlankGetsALinkThatOnlyItsUserCanChange() throws IOException {
    Path library = file("my work/libquorate.so");

    Path link = ClockLibrary.loadable(library, temp);
    assertThat(link.toString()).doesNotContain(" ");
    assertThat(Files.readSymbolicLink(link)).isEqualTo(library);
    assertThat(ClockLibrary.loadable(library, temp)).isEqualTo(link);

    Files.setPosixFilePermissions(link.getParent(), PosixFilePermissions.fromString("rwxrwxrwx"));
    assertThatThrownBy(() -> ClockLibrary.loadable(library, temp))
        .hasMessageContaining("other users can write");
  }

  @ParameterizedTest
  @CsvSource({
    "amd64, 5.11.0-1-generic, 2",
    "amd64, 6.1, 2",
    "amd64, 5.10.226, 1",
    "amd64, 5.4.0, 1",
    "amd64, 4.18.0-553.el8, 1",
    "aarch64, 6.8.0, 1"
  })
  void theRevisionOfANewLogDependsOnProcessorAndKernel(
      String machine, String kernel, int revision) {
    assertThat(ClockLibrary.newestRevision(machine, kernel)).isEqualTo(revision);
  }
}
