package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.ChangedSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code ./test --only} compiles again. */
final class ChangedSourcesTest {

  private static final String A =
      "class A { static final int N = 1; private static final int P = 2; int f() { return 3; } }";

  @TempDir private Path module;
  @TempDir private Path out;

  @BeforeEach
  void build() throws IOException {
    Path classes = Files.createDirectories(module.resolve("target/classes"));
    write("A", A);
    write("B", "class B { static final int M = A.N + 1; }");
    write("C", "class C { int g() { return B.M; } }");
    write("D", "class D { int h(A a) { return a.f(); } }");
    assertThat(new ChangedSources(List.of(classes)).compile()).isTrue();
  }

  private Path write(String name, String text) throws IOException {
    Path folder = Files.createDirectories(module.resolve("src/main/java/example"));
    Path file = Files.writeString(folder.resolve(name + ".java"), "package example; " + text);
    return Files.setLastModifiedTime(file, FileTime.fromMillis(1_000));
  }

  private boolean compilesWith(String before, String after) throws IOException {
    Files.setLastModifiedTime(
        write("A", A.replace(before, after)), FileTime.fromMillis(4_000_000_000_000L));
    return new ChangedSources(List.of(out, module.resolve("target/classes"))).compile();
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({"return 3, return 4, A", "P = 2, P = 5, A", "N = 1, N = 6, A B C D"})
  void otherFilesAreCompiledOnlyIfTheyCanSeeTheChange(String before, String after, String expected)
      throws IOException {
    assertThat(compilesWith(before, after)).isTrue();

    try (Stream<Path> files = Files.list(out.resolve("example"))) {
      assertThat(files.map(each -> each.getFileName().toString().replace(".class", "")))
          .containsExactlyInAnyOrder(expected.split(" "));
    }
  }

  @Tag("slow")
  @Test
  void aChangeThatBreaksAnotherFileFails() throws IOException {
    assertThat(compilesWith("int f()", "long f()")).isFalse();
  }
}
