package io.quorate.ovs.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("real")
final class ShellTest {

  @TempDir private Path directory = Path.of("");

  @Test
  void ctrlCReachesNoCommandThatIsUnderWay() {
    String ids = new Shell(directory).run("sh", "-c", "ps -o sid= -p $$; ps -o sid= -p $PPID");

    assertThat(ids.lines().map(String::strip)).as("its session and ours").doesNotHaveDuplicates();
  }

  @Test
  void whatACommandReadsSaysAndComesToIsAsBefore() {
    Shell shell = new Shell(directory);

    assertThat(shell.attempt("two\n", "sh", "-c", "echo one; cat; exit 3"))
        .isEqualTo(new Shell.Outcome(3, "one\ntwo\n"));
    assertThatExceptionOfType(TopologyException.class)
        .isThrownBy(() -> shell.run("no-such-program"))
        .withMessageContaining("no-such-program is not installed");
  }
}
