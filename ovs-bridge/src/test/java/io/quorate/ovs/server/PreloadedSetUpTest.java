package io.quorate.ovs.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.process.ProcessLimits;
import io.quorate.hosts.step.Revision;
import io.quorate.ovs.Live;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The library's start on other machines, for other callers, and under wrappers. */
@Live(programs = {"cc", "unshare", "nsenter"})
final class PreloadedSetUpTest {

  private static final int PERSONALITY = 135;
  private static final String FAILURE = "quorate: cannot set up deterministic mode: ";

  @TempDir private Path folder;

  private PreloadedCommands commands() {
    return new PreloadedCommands(folder);
  }

  @BeforeAll
  static void needsItsMachine() {
    PreloadedServer.assumeNewestRevision();
  }

  private String run(String caller, String command) throws IOException {
    return commands().run(caller, command, Revision.NEWEST);
  }

  private String denying(int call) throws IOException {
    return "exec " + commands().compile("confined", "") + " " + call;
  }

  @ParameterizedTest
  @ValueSource(ints = {Revision.SECOND, Revision.NEWEST})
  void threadsStartIfTheAreaOfRseqIsLarger(int revision) throws IOException {
    Path program = commands().compile("wide_rseq", "-fPIC -pthread");

    assertThat(commands().run("exec", program.toString(), revision)).isEqualTo("a thread runs\n");
  }

  /** The calls are setpgid, setsid, prctl, mount and pidfd_open. */
  @ParameterizedTest
  @ValueSource(ints = {109, 112, 157, 165, 434})
  void aStepThatFailsIsNamedAndTheCommandDoesNotRun(int call) throws IOException {
    assertThat(run(denying(call), "echo runs").lines())
        .isNotEmpty()
        .allMatch(each -> each.startsWith(FAILURE) && each.endsWith("Operation not permitted"));
  }

  @Test
  @Live(programs = "setpriv")
  void aCommandDoesNotRunIfTheLibraryCannotTakeItsPort() throws IOException {
    String caller = "SERVICE_PORT=7 exec setpriv --bounding-set -net_bind_service";

    assertThat(run(caller, "echo runs").lines())
        .singleElement()
        .asString()
        .startsWith(FAILURE + "cannot bind $SERVICE_PORT");
  }

  @Test
  void randomAddressesAreNamedAndTheCommandRuns() throws IOException {
    assertThat(run(denying(PERSONALITY), "echo runs"))
        .startsWith("quorate: addresses in memory stay random, because personality")
        .endsWith("\nruns\n");
  }

  @Test
  @Live(programs = "setarch")
  void theServerSeesOneMachineWhoeverStartsIt() throws IOException {
    String command =
        "uname -a; ulimit -a; ulimit -Ha; env | cksum; mktemp -u; grep SigIgn /proc/self/status";
    String other =
        "ulimit -n 2000; ulimit -Ss 4000; trap '' HUP; TERM=other QUORATE_START_TIMEOUT=999 exec setarch --uname-2.6";

    assertThat(run(other, command))
        .contains("5.11.0-quorate", "16384")
        .isEqualTo(run("exec", command));
    assertThat(commands().run(other, command, Revision.SECOND)).contains(" 2.6.", "2000", "4000");
  }

  @Test
  void storedLimitsReplaceTheCallersFromTheFourthRevisionOn() throws IOException {
    String command = "umask; ulimit -a; ulimit -Ha";
    String caller =
        "umask 077; ulimit -Ss 4000; ulimit -Sf 9999; %s=%s exec"
            .formatted(ProcessLimits.VARIABLE, ProcessLimits.ofThisProcess());
    String inheriting = ProcessLimits.VARIABLE + "=" + ProcessLimits.INHERITED + " exec";

    assertThat(run(caller, command)).isEqualTo(run(inheriting, command));
    assertThat(run("umask 077; ulimit -Ss 4000; " + inheriting, command)).contains("0077", " 4000");
    assertThat(commands().run(caller, command, Revision.THIRD)).isEqualTo(run("exec", command));
    assertThat(run(ProcessLimits.VARIABLE + "=22,1 exec", command)).contains("no list of limits");
  }

  @Test
  @Live(programs = "python3")
  void aLowerLimitOfTheMachineIsNamedWhenTheServerMeetsIt() throws IOException {
    String caller = "ulimit -n 1100; exec setpriv --bounding-set -sys_resource";

    assertThat(run(caller, "/usr/bin/python3 -S -c 'import os\nwhile True: os.dup(1)'"))
        .contains("more descriptors than this machine allows");
  }

  @ParameterizedTest
  @ValueSource(strings = {"taskset -c 1", "ulimit -v 200000;", "unshare -i", "unshare -pf"})
  void aWrappedCommandRuns(String wrapper) throws IOException {
    assertThat(run("exec", wrapper + " date +%s")).endsWith("1999999999\n");
  }

  @Test
  void aServerWithAFilterNeedsTheOptionThatItsRefusalNames() throws IOException {
    String command = denying(PERSONALITY) + " echo runs";

    assertThat(run("exec", command).lines())
        .last()
        .asString()
        .contains("cannot run the server", "--ignore-seccomp");
    assertThat(run("QUORATE_SECCOMP=ignore exec", command))
        .contains("filter is not installed")
        .endsWith("\nruns\n");
  }

  /**
   * The server's other libraries lie next to this one, and stored logs depend on their addresses.
   */
  @Test
  void theLibraryTakesAsManyPagesAsInTheReleaseOfTheSecondRevision() throws IOException {
    List<String> parts =
        commands().run("exec", "grep libquorate /proc/self/maps", Revision.SECOND).lines().toList();

    long first = Long.parseLong(parts.getFirst().split("[- ]", -1)[0], 16);
    long end = Long.parseLong(parts.getLast().split("[- ]", -1)[1], 16);
    assertThat(end - first).isEqualTo(0x1b2000);
  }
}
