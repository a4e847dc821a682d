package io.quorate.paxos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.paxos.message.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The README's lines that call the core. */
final class ReadmeExampleTest {

  @Test
  void aGroupOfOneAnswersAtOnce() {
    Replica replica = new Replica(ReplicaConfig.of(1, 1), new KeyValueMachine(), new Random(1));
    Effects effects = new Effects();
    replica.step(new Event.Booted(), effects);
    replica.step(new Event.Proposed(Value.of(1, 1, "put colour blue".getBytes(UTF_8))), effects);

    List<Effect> all = new ArrayList<>();
    effects.forEach(all::add);
    assertThat(all)
        .hasAtLeastOneElementOfType(Effect.Deliver.class)
        .anyMatch(
            each ->
                each instanceof Effect.Answer(long _, Message.Reply(Value reply))
                    && new String(reply.bytes(), UTF_8).equals("ok"));
  }

  @Test
  void theReadmeShowsTheseLines() throws IOException {
    Path root = Path.of(System.getProperty("quorate.root", ".."));
    String shown =
        Files.readString(root.resolve("README.md"))
            .replaceFirst("(?s).*```java\n(Replica .*?)```.*", "$1");

    assertThat(root.resolve("paxos-core/src/test/java/io/quorate/paxos/ReadmeExampleTest.java"))
        .content()
        .contains(shown.indent(4));
  }
}
