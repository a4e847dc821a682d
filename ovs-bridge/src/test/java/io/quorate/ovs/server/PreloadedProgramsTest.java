package io.quorate.ovs.server;

import static io.quorate.ovs.server.PreloadedServer.shell;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.ovs.Live;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Static programs and Go programs run under the order. */
@Live(programs = {"cc", "unshare", "nsenter"})
final class PreloadedProgramsTest {

  @TempDir private Path folder;

  private PreloadedCommands commands() {
    return new PreloadedCommands(folder);
  }

  @BeforeAll
  static void needsItsMachine() {
    PreloadedServer.assumeNewestRevision();
  }

  @ParameterizedTest
  @ValueSource(strings = {"-static", "-static-pie -fPIE"})
  void aStaticProgramOrInterpreterKnowsOfItselfWhatItKnowsOnLinux(String linking)
      throws IOException {
    Path program = commands().compile("identity", linking);
    Files.writeString(folder.resolve("script"), "#! " + program + "  one option \n");
    Files.writeString(folder.resolve("outer"), "#!" + folder.resolve("script") + "\n");
    var _ = shell("cd %s; chmod +x script outer; install -m 644 identity plain".formatted(folder));
    String command =
        "cd %s; ./identity '' again; ./outer word; ./plain 2>&-; echo $?".formatted(folder);
    String onLinux = shell(command);

    assertThat(onLinux).contains("[itself]", "[one option]", "126");
    assertThat(commands().run(command, true)).isEqualTo(onLinux);
    assertThat(commands().run(command, false)).isEqualTo(onLinux);
  }

  @Test
  void aStaticProgramOutlivesANewContentOfItsFile() throws IOException {
    Files.writeString(
        folder.resolve("main.c"),
        """
        #include <stdio.h>
        int main(int count, char **words) { return !fopen(words[0], "w") || puts("alive") < 0; }
        """);
    var _ = shell("cd %s; cc -static -o program main.c".formatted(folder));

    String command = "cd $SERVER_DIR; cp %s/program .; ./program; wc -c <program".formatted(folder);

    assertThat(commands().run(command, true)).isEqualTo("alive\n0\n");
  }

  @Test
  void aProgramThatIsStartedThroughItsLoaderHasTheLogsTime() throws IOException {
    assertThat(commands().run("/lib64/ld-linux-x86-64.so.2 /bin/date +%s", true))
        .isEqualTo("1999999999\n");
  }

  @Test
  void aProgramWithTheLoaderOfMuslIsNamed() throws IOException {
    Path program = commands().compile("identity", "-Wl,--dynamic-linker=/none/ld-musl-x86_64.so.1");

    assertThat(commands().run(program.toString(), true))
        .contains("cannot reach " + program + ": it is linked dynamically with musl");
  }

  @Test
  @Live(programs = "etcd")
  void aProgramInGoHasTheLogsTime() throws IOException {
    assertThat(commands().run("etcd no-such-word", true))
        .contains("2033-05-1")
        .doesNotContain("quorate:");
  }

  @ParameterizedTest
  @ValueSource(strings = {"internal", "external"})
  @Tag("long")
  @Live(programs = "go")
  void gosRuntimeLeavesNothingToChance(String linking) throws IOException {
    String program = folder.resolve("runtime").toString();
    var _ =
        shell(
            "CGO_ENABLED=1 CC=cc go build -ldflags=-linkmode=%s -o %s %s/../go/runtime.go"
                .formatted(linking, program, PreloadedServer.SOURCES));

    for (boolean hasNamespaces : List.of(true, false)) {
      assertThat(commands().run(program, hasNamespaces))
          .contains("nil pointer dereference", "child: <nil>", "signal 1 <nil> in 2033")
          .doesNotContain("quorate:")
          .isEqualTo(commands().run(program, hasNamespaces));
    }
  }
}
