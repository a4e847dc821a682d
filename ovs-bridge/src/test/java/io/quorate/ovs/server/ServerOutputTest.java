package io.quorate.ovs.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ServerOutputTest {

  private static final String REFUSAL = "quorate: cannot run the server: it waits in semop";

  @TempDir private Path temp = Path.of("");

  private ServerOutput printed(String text) throws IOException {
    ServerOutput output = ServerOutput.next(temp.resolve("log"));
    Files.writeString(output.file(), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    return output;
  }

  @Test
  void theLibrarysRefusalIsTheObstacleWhateverFollows() throws IOException {
    assertThat(printed("starting\n" + REFUSAL + "\nbye\n").obstacle())
        .startsWith("--deterministic cannot run the server: it waits in semop; see docs/");
  }

  @Test
  void aLongRefusalKeepsItsBeginning() throws IOException {
    assertThat(printed(REFUSAL + " and so on".repeat(100)).obstacle()).contains("waits in semop");
  }

  @Test
  void neitherAFormerServersRefusalNorARefusedCallIsAnObstacle() throws IOException {
    var _ = printed(REFUSAL + "\n");

    assertThat(printed("quorate: refused io_uring_setup\n").obstacle()).isEmpty();
  }

  @Test
  void aLongOutputMovesAside() throws IOException {
    Path file = Files.write(temp.resolve("log"), new byte[ServerOutput.BYTES_MAX + 9]);
    ServerOutput output = ServerOutput.next(file);

    ServerOutput.limit(file);
    Files.writeString(file, "later", StandardOpenOption.APPEND);

    assertThat(temp.resolve("log.1")).hasSize(ServerOutput.BYTES_MAX);
    assertThat(output.lastWords()).isEqualTo("later");
  }
}
