package io.quorate.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.machine.StateMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node in a user's JVM whose language has digits of its own. */
@Tag("real")
@Timeout(600)
final class PersianNodeTest {

  private static final int COMMANDS = 20;

  /** Answers each command with the number of commands so far. */
  static final class Counter implements StateMachine {
    private long count;

    @Override
    public byte[] apply(byte[] command) {
      count++;
      return snapshot();
    }

    @Override
    public byte[] query(byte[] question) {
      return snapshot();
    }

    @Override
    public long digest() {
      return count;
    }

    @Override
    public byte[] snapshot() {
      return Long.toString(count).getBytes(UTF_8);
    }

    @Override
    public void restore(byte[] snapshot) {
      count = Long.parseLong(new String(snapshot, UTF_8));
    }

    /** Writes more than a segment of the log holds, with a snapshot on the way. */
    public static void main(String[] args) {
      try (Node node = Node.open(NodeConfig.read(Path.of("node.yaml")))) {
        Group group = node.join("counter", new Counter());
        group.propose(new byte[1]).join();
        group.snapshot().join();
        for (int i = 1; i < COMMANDS; i++) {
          group.propose(new byte[1 << 20]).join();
        }
        System.out.print(new String(group.read(new byte[0]).join(), UTF_8));
      }
    }
  }

  @TempDir private Path folder;

  private String runIn(String language, String country) throws IOException, InterruptedException {
    Path errors = folder.resolve("errors");
    Process program =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Duser.language=" + language,
                "-Duser.country=" + country,
                "-cp",
                System.getProperty("java.class.path"),
                Counter.class.getName())
            .directory(folder.toFile())
            .redirectError(errors.toFile())
            .start();
    String count = new String(program.getInputStream().readAllBytes(), UTF_8);
    assertThat(program.waitFor()).as(Files.readString(errors)).isZero();
    return count;
  }

  @Test
  void itsFilesOpenAgainInPersianAndInEnglish() throws IOException, InterruptedException {
    Files.writeString(
        folder.resolve("node.yaml"),
        "id: 1\nlisten: 127.0.0.1:0\ndata: data\nrequest-timeout: 5min\n");

    assertThat(runIn("fa", "IR")).isEqualTo("20");
    assertThat(runIn("fa", "IR")).isEqualTo("40");

    assertThat(folder.resolve("data").toFile().list())
        .allMatch(name -> name.matches("[\\w.-]+"))
        .anyMatch(name -> name.matches("0+[1-9][0-9]*[.]seg"));
    assertThat(runIn("en", "US")).isEqualTo("60");
  }
}
