package io.quorate.hosts.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.hosts.step.Revision;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PreloadedLibraryFileTest {

  @TempDir private Path temp = Path.of("");

  private Path file(String name) throws IOException {
    Files.createDirectories(temp.resolve(name).getParent());
    return Files.createFile(temp.resolve(name));
  }

  @Test
  void aCheckoutAndAPackageHaveTheLibraryButAnotherJarHasNot() throws IOException {
    Path ofCheckout = file("build/clock-library");
    Path ofPackage = file("share/clock/clock-library");

    assertThat(
            List.of(
                "cli/target/quorate.jar",
                "libraries/service-hosts/target/classes",
                "share/quorate.jar"))
        .map(each -> PreloadedLibrary.near(temp.resolve(each)).compiler())
        .containsExactly(ofCheckout, ofCheckout, ofPackage);
    assertThatThrownBy(() -> PreloadedLibrary.near(temp.resolve("share/service-hosts.jar")))
        .hasMessageContaining("use a checkout or a package");
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "the library is for Linux")
  void aPathWithABlankGetsALinkThatOnlyItsUserCanChange() throws IOException {
    Path library = file("my work/libquorate.so");

    Path link = PreloadedLibrary.loadable(library, temp);
    assertThat(link.toString()).doesNotContain(" ");
    assertThat(Files.readSymbolicLink(link)).isEqualTo(library);
    assertThat(PreloadedLibrary.loadable(library, temp)).isEqualTo(link);

    Files.setPosixFilePermissions(link.getParent(), PosixFilePermissions.fromString("rwxrwxrwx"));
    assertThatThrownBy(() -> PreloadedLibrary.loadable(library, temp))
        .hasMessageContaining("other users can write");
  }

  @ParameterizedTest
  @CsvSource({
    "amd64, 5.11.0-1-generic, 4",
    "amd64, 5.12.0, 6",
    "amd64, 6.1, 6",
    "amd64, 5.10.226, 1",
    "amd64, 5.4.0, 1",
    "amd64, 4.18.0-553.el8, 1",
    "aarch64, 6.8.0, 1"
  })
  void theRevisionOfANewLogDependsOnProcessorAndKernel(
      String machine, String kernel, int revision) {
    assertThat(PreloadedLibrary.newestRevision(machine, kernel)).isEqualTo(revision);
    assertThat(StartOptions.DEFAULT.fallsBackOn(revision)).isEqualTo(revision < Revision.NEWEST);
    assertThat(StartOptions.DEFAULT.withRevision(4).fallsBackOn(revision)).isFalse();
  }
}
