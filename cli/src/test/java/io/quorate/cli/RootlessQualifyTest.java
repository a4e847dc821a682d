package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.OutsideTmp;
import io.quorate.fixture.Programs;
import io.quorate.hosts.qualify.Recording;
import io.quorate.ovs.Live;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code quorate qualify} as a user without rights. The parameter of each test says whether the
 * machine allows that user any namespaces.
 */
@Live(programs = {"redis-server", "memcached", "socat", "python3", "unshare", "setpriv", "cc"})
final class RootlessQualifyTest {

  private static final String REDIS = "examples/servers/redis/serve";
  private static final String CLI = "redis-cli -h $SERVICE_ADDRESS -p $SERVICE_PORT ";

  /** The user 1000 stands for this test's user, and so can read the class path. */
  private static final String MACHINE =
      """
      ip link set lo up
      mount -n -t tmpfs -o ro none /run
      [ "$0" = true ] || echo 0 >/proc/sys/user/max_user_namespaces
      exec setpriv --inh-caps=-all --ambient-caps=-all "$@"
      """;

  @TempDir private Path temp = Path.of("");

  private static String qualify(
      boolean hasNamespaces, int exitCode, String server, String client, String... more)
      throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of("unshare", "--map-user=1000", "--map-group=1000", "--keep-caps"));
    command.addAll(
        List.of("--net", "--mount", "sh", "-ec", MACHINE, String.valueOf(hasNamespaces)));
    command.addAll(
        Invocation.javaCommand(Invocation.BRIEF, "qualify", "--port=7000", "--budget=20min"));
    command.addAll(List.of("--server", server, "--client", client));
    command.addAll(List.of(more));
    Invocation call = Invocation.of(Invocation.ROOT, command);
    assertThat(call.exitCode()).as(call.out() + call.err()).isEqualTo(exitCode);
    return call.out() + call.err();
  }

  @Test
  void redisIsFineWithoutAnyNamespacesAndItsClientIsRecorded() throws Exception {
    Path file = temp.resolve("recording");

    assertThat(qualify(false, ExitCode.FINE, REDIS, CLI + "-r 2 ping", "--tcp", "--record=" + file))
        .contains("on plain Linux the client succeeded", "can be replicated with --tcp");
    assertThat(
            Recording.read(file).events().stream()
                .map(each -> each.kind() + " " + each.bytes().length + " after " + each.received()))
        .startsWith("OPEN 0 after 0", "SEND 14 after 0", "SEND 14 after 7");
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anAnswerThatShowsTheHostIsNamedAndMayDiffer(boolean hasNamespaces) throws Exception {
    String server = REDIS + " --dbfilename $HOST_NAME";
    String client =
        "seq 99999 | %sset a && [ $(%sget a | wc -l) = 100000 ] && %sconfig get dbfilename"
            .formatted(CLI + "-x ", CLI, CLI);

    assertThat(qualify(hasNamespaces, ExitCode.VIOLATION, server, client, "--tcp"))
        .contains("config", "cause     the host's name")
        .doesNotContain("--may-differ");
    assertThat(
            qualify(hasNamespaces, ExitCode.FINE, server, client, "--tcp", "--may-differ=config"))
        .contains("1 more may differ");
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aClientThatFailsOnlyInDeterministicModeIsReported(boolean hasNamespaces) throws Exception {
    String server =
        """
        exec python3 -c 'import socket
        listener = socket.create_server(("", 7000))
        while True:
            with listener.accept()[0] as client:
                try:
                    client.send(b"fine!", socket.MSG_OOB)
                except OSError:
                    client.send(b"error")'
        """;
    String client = "socat -u tcp:$SERVICE_ADDRESS:$SERVICE_PORT - | grep ";

    assertThat(qualify(hasNamespaces, ExitCode.VIOLATION, server, client + "fine", "--tcp"))
        .contains(
            "succeeds on plain Linux, and fails in this mode", "note      refused urgent data");
    assertThat(qualify(hasNamespaces, ExitCode.UNKNOWN, server, client + "other", "--tcp"))
        .contains("on plain Linux the client exited with 1");
  }

  @Tag("long")
  @Test
  void aClientThatFailsOnlyOnceGivesNoVerdictAgainstTheServer(
      @TempDir(factory = OutsideTmp.class) Path shared) throws Exception {
    String client = CLI + "ping && ! mkdir " + shared.resolve("begun");

    assertThat(qualify(true, ExitCode.UNKNOWN, REDIS, client, "--tcp"))
        .contains("on plain Linux the client succeeded", "succeeded in a second run");
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aUdpServerIsFineInTheModeOfLiveUp(boolean hasNamespaces) throws Exception {
    String server = "examples/servers/memcached/serve";
    String client = "examples/servers/memcached/client";

    assertThat(
            qualify(
                hasNamespaces,
                hasNamespaces ? ExitCode.VIOLATION : ExitCode.BAD_INPUT,
                server,
                client,
                "--no-deterministic"))
        .contains("--no-deterministic");
    // The client sends four requests, and repeats a request if its reply is slow.
    assertThat(qualify(hasNamespaces, ExitCode.FINE, server, client))
        .containsPattern("(?s)recorded +([4-9]|\\d\\d) requests.*equal +\\1 datagrams")
        .contains("on plain Linux the client succeeded");
  }

  @Tag("long")
  @Test
  void aServerThatTurnsEveryClientAwayDoesNotPass() throws Exception {
    assertThat(
            qualify(
                true,
                ExitCode.BAD_INPUT,
                REDIS + " --protected-mode yes",
                CLI + "set a b; true",
                "--tcp"))
        .contains("'-DENIED", "answered no request");
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "java, java, true",
    "java, java, false",
    "nats, nats-server, true",
    "nats, nats-server, false"
  })
  void theRecipesForJavaAndGoAreFine(String name, String program, boolean hasNamespaces)
      throws Exception {
    var _ = Programs.require(program, program);
    String recipe = "examples/servers/" + name;

    assertThat(
            qualify(hasNamespaces, ExitCode.FINE, recipe + "/serve", recipe + "/client", "--tcp"))
        .contains("on plain Linux the client succeeded");
  }
}
