package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which files {@code check} finds in a directory. */
final class CheckDirectoriesTest {
  @TempDir private Path temp = Path.of("");

  @ParameterizedTest
  @CsvSource({
    "B.EDN history.edn other.edn test.edn, notes.txt history.txt",
    "history.txt, notes.txt",
    "history.txt, test.fressian jepsen.log",
    "history.edn history-2.jsonl, scenario.yaml history.jsonl timeline.jsonl",
  })
  void everyHistoryIsCheckedOnce(String checked, String skipped) throws IOException {
    for (String name : (checked + " " + skipped).split(" ", -1)) {
      Files.writeString(temp.resolve(name), "0\t:invoke\t:read\tnil\n0\t:ok\t:read\t4\n");
    }
    assertThat(below(temp)).containsExactly(checked.split(" ", -1));
    assertThat(Invocation.of("check", temp, "--model", "register", "--initial", "nil").exitCode())
        .isEqualTo(ExitCode.VIOLATION);
  }

  @Test
  void linksAreFollowedWithoutRepeatsOrLoops() throws IOException {
    for (String directory : List.of("store/monday", "archive", "unrelated")) {
      Files.createFile(Files.createDirectories(temp.resolve(directory)).resolve("h.edn"));
    }
    Path store = temp.resolve("store");
    Files.createSymbolicLink(store.resolve("latest"), Path.of("monday"));
    Files.createSymbolicLink(store.resolve("old"), Path.of("../archive"));
    Files.createSymbolicLink(store.resolve("up"), temp);
    Files.createSymbolicLink(temp.resolve("archive/self"), Path.of("."));
    assertThat(below(store)).containsExactly("monday/h.edn", "old/h.edn");
  }

  private static List<String> below(Path root) {
    return HistoryFiles.of(List.of(root), null).stream()
        .map(file -> root.relativize(file).toString())
        .toList();
  }
}
