package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verbs on a fabric whose state machine is the store. */
final class SimulatedStoreVerbsTest {
  private static final String FABRIC = "wan-three-store";

  @TempDir private Path temp = Path.of("");

  @Tag("slow")
  @Test
  void aRunIsCheckedKeptAndReplayed() throws IOException {
    Path place = temp.resolve("run");

    Invocation run =
        Invocation.of("run", FABRIC, "--faults", "random", "--duration", "200ms", "--out", place);
    Invocation replay = Invocation.of("replay", place);

    assertThat(run.field("history")).as(run.err()).isEqualTo("linearizable");
    assertThat(Files.readString(place.resolve("history.edn"))).contains("get events", " then ");
    assertThat(replay.field("replay")).startsWith("the same digest");
  }

  @Tag("slow")
  @Test
  void aSoakPasses() {
    Invocation soak = Invocation.of("soak", FABRIC, "--seeds", "0..2", "--duration", "2s");

    assertThat(soak.field("verdicts")).as(soak.err()).startsWith("3 fine");
  }

  @Test
  void liveFabricsRefuseIt() {
    Invocation live = Invocation.of("live", "run", FABRIC);

    assertThat(live.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(live.err()).hasLineCount(1).contains("is not supported on live fabrics");
  }

  @ParameterizedTest
  @CsvSource({
    "machine: store, machine: etcd, write kv or store",
    "delivery: state machine, delivery: packets, the switches have no state machine"
  })
  void aWrongMachineIsNamed(String right, String wrong, String complaint) throws IOException {
    Path shipped = Path.of(System.getProperty("quorate.root", ".."), "fabrics", FABRIC + ".yaml");
    Path file = temp.resolve("wrong.yaml");
    Files.writeString(file, Files.readString(shipped).replace(right, wrong));

    Invocation run = Invocation.of("run", file);

    assertThat(run.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(run.err()).contains(complaint);
  }
}
