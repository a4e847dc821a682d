package io.quorate.ovs.server;

import static io.quorate.ovs.server.PreloadedServer.shell;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.disk.FileTrees;
import io.quorate.hosts.process.LibraryLines;
import io.quorate.hosts.step.Revision;
import io.quorate.ovs.Live;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What a server writes below /tmp is its own, with and without namespaces. Only revision 4 makes an
 * exception for a folder that the command names.
 */
@Live(programs = {"cc", "unshare", "nsenter"})
final class PreloadedTmpTest {

  private static final int FOURTH = 4;

  private final Path folder = Files.createTempDirectory(Path.of("/tmp"), "layers");
  private final PreloadedCommands commands = new PreloadedCommands(folder);

  PreloadedTmpTest() throws IOException {}

  @BeforeAll
  static void needsItsMachine() {
    PreloadedServer.assumeNewestRevision();
  }

  @AfterEach
  void removeFolder() throws IOException {
    FileTrees.delete(folder);
  }

  /** Leaves out the library's warning that a change is private. */
  private String run(String command, boolean hasNamespaces) throws IOException {
    return commands
        .run(command, hasNamespaces)
        .replaceAll(LibraryLines.PREFIX + LibraryLines.PRIVATE_CHANGE + ".*\n", "");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void randomCallsGetLinuxsResultsAndLeaveTheMachinesFilesAlone(boolean hasNamespaces)
      throws IOException {
    int seeds = Integer.getInteger("seeds", 30);
    String each = "cd %s; for seed in $(seq %d); do ".formatted(folder, seeds);
    String plant =
        each
            + "rm -rf $seed; (mkdir -p $seed/a/a; cd $seed; echo b >b; echo ab >a/b; ln -s a c; ln -s $PWD/b a/c); done";
    String calls = each + commands.compile("tmp_calls", "") + " $PWD/$seed $seed; done";
    String listing = "find %s/[0-9]* -printf '%%p %%m %%s %%T@ %%n\\n'".formatted(folder);
    var _ = shell(plant + "; " + calls + " >expected; " + plant);
    String before = shell(listing);

    String output = run(calls + " | diff expected - | head; echo compared", hasNamespaces);

    assertThat(output)
        .as("./test --only PreloadedTmpTest -Dseeds=%d", seeds)
        .isEqualTo("compared\n");
    assertThat(Files.readAllLines(folder.resolve("expected"))).hasSizeGreaterThan(100 * seeds);
    assertThat(shell(listing)).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Live(programs = "python3")
  void eachStartHasItsOwnNamesProgramsAndSockets(boolean hasNamespaces) throws IOException {
    String own = folder + "-own";
    String command =
        """
        mkdir %1$s && cd %1$s && cp /bin/pwd . && ./pwd && echo %1$s* &&
        /usr/bin/python3 -S -c 'from socket import *
        one = socket(AF_UNIX, SOCK_DGRAM); one.bind("%1$s/socket")
        one.sendmsg([b"word"], [], 0, one.getsockname()); print(*one.recvfrom(9))'
        """
            .formatted(own);

    for (int start = 0; start < 2; start++) {
      assertThat(run(command, hasNamespaces).lines())
          .containsExactly(own, own, "b'word' " + own + "/socket");
    }
    assertThat(Path.of(own)).doesNotExist();
  }

  @Test
  void aFolderOfTheMachineIsMovedAndRemovedOnlyForTheServer() throws IOException {
    var _ = shell("cd %s; mkdir -p old/deep; echo kept >old/deep/file".formatted(folder));
    String command =
        "cd %s; touch old/deep/own; mv old new; mkdir old; find old new -type f | sort"
            .formatted(folder);

    assertThat(run(command, true).lines()).containsExactly("new/deep/file", "new/deep/own");
    assertThat(folder.resolve("old/deep/file")).hasContent("kept");
  }

  @Test
  @Live(programs = "setpriv")
  void thePermissionsOfTheMachinesFilesHold() throws IOException {
    var _ = shell("cd %s; echo kept >file; chmod 755 . file".formatted(folder));
    String command =
        "cd %s; setpriv --reuid 65534 sh -c 'rm -f file; echo >file; mkdir new' 2>&1 | wc -l; cat file"
            .formatted(folder);

    assertThat(run(command, true).lines()).containsExactly("3", "kept");
  }

  @Test
  void aTreeMayBeDeeperThanTheLongestPath() throws IOException {
    String command =
        "cd %s; mkdir -p %s && find long -type d | wc -l && rm -r long"
            .formatted(folder, ("long/" + "g".repeat(200) + "/").repeat(25));

    assertThat(run(command, true)).isEqualTo("50\n");
  }

  @Test
  @Live(programs = "python3")
  void aListingOfTmpLeavesOutTheMachinesEntriesButPythonFindsItsModules() throws IOException {
    Files.writeString(folder.resolve("__init__.py"), "print('imported')");
    String command =
        "cd /tmp; touch %1$s-own; ls -A; /usr/bin/python3 -S -c 'import %1$s'"
            .formatted(folder.getFileName());

    assertThat(run(command, true).lines())
        .containsExactly(folder.getFileName() + "-own", "imported");
  }

  @Test
  void withoutNamespacesMkdirMakesItsParentsInTheServersOwnFolder() throws IOException {
    assertThat(commands.run("mkdir -p $TMPDIR/one/two; ls $TMPDIR/one", false)).isEqualTo("two\n");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void underTheFourthRevisionAFolderThatTheCommandNamesIsTheMachines(boolean hasNamespaces)
      throws IOException {
    String command = "sh -c 'echo seen >${0#*=}/log' --dir=" + folder;

    assertThat(commands.run(command, hasNamespaces, FOURTH)).isEmpty();
    assertThat(folder.resolve("log")).hasContent("seen");
  }

  @Test
  void underTheFourthRevisionTheWorkingDirectoryIsTheMachinesAlsoWithABlankInItsName()
      throws IOException {
    Path blank = Files.createDirectory(Path.of(folder + " b"));
    try {
      assertThat(commands.run("cd '%s'; exec".formatted(blank), "touch one", FOURTH)).isEmpty();
      assertThat(commands.run("touch '%s/two'".formatted(blank), true, FOURTH)).isEmpty();
      assertThat(blank.toFile().list()).containsExactlyInAnyOrder("one", "two");
    } finally {
      FileTrees.delete(blank);
    }
  }

  @Test
  void aChangeInAnotherFolderIsPrivateAndIsNamed() throws IOException {
    assertThat(commands.run("OUT=%s exec".formatted(folder), "touch $OUT/log", Revision.NEWEST))
        .startsWith(LibraryLines.PREFIX + LibraryLines.PRIVATE_CHANGE + "in " + folder);
    assertThat(folder.resolve("log")).doesNotExist();
  }

  @Test
  void theOptionToShareTmpHoldsOnlyForOlderLogs() throws IOException {
    String caller = "QUORATE_SHARED_TMP=yes OUT=%s exec".formatted(folder);

    var _ = commands.run(caller, "touch $OUT/old", FOURTH);
    assertThat(
            commands.run(caller, "test -w $OUT && touch $OUT/new && ls $OUT/new", Revision.NEWEST))
        .endsWith(folder + "/new\n");

    assertThat(folder.resolve("old")).exists();
    assertThat(folder.resolve("new")).doesNotExist();
  }

  @Test
  void theSecondRevisionSharesTheFolder() throws IOException {
    assertThat(commands.run("exec", "mkdir " + folder + "/made", Revision.SECOND)).isEmpty();
    assertThat(folder.resolve("made")).isDirectory();
  }
}
