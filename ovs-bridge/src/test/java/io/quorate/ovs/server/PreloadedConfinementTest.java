package io.quorate.ovs.server;

import static io.quorate.ovs.server.PreloadedServer.shell;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.OutsideTmp;
import io.quorate.hosts.step.Revision;
import io.quorate.ovs.Live;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A server can write only in its own folders, with and without namespaces. */
@Live(programs = {"cc", "unshare", "nsenter"})
final class PreloadedConfinementTest {

  private static final List<String> CHANGES =
      List.of(
          "echo more >>@journal",
          "echo >@new",
          "rm @journal",
          "mv @journal $SERVER_DIR",
          "mkdir @made",
          "rmdir @other",
          "chmod 600 @journal",
          "touch @journal",
          "ln -s journal @link",
          "ln -s $(realpath @.) $SERVER_DIR/disk && echo >$SERVER_DIR/disk/linked");

  @TempDir(factory = OutsideTmp.class)
  private Path machine;

  @TempDir private Path scratch;

  @BeforeAll
  static void needsItsMachine() {
    PreloadedServer.assumeNewestRevision();
  }

  private String run(String command, boolean hasNamespaces, int revision) throws IOException {
    return new PreloadedCommands(scratch)
        .run("cd " + machine + "; " + command, hasNamespaces, revision);
  }

  @ParameterizedTest
  @CsvSource({"true, true", "false, true", "true, false"})
  void everyChangeOutsideFailsAndIsNamed(boolean hasNamespaces, boolean isNewest)
      throws IOException {
    var _ = shell("cd %s; echo 75 >journal; mkdir empty other".formatted(machine));
    String listing = "find %s -printf '%%p %%m %%s %%C@\\n'".formatted(machine);
    String before = shell(listing);

    String changes = String.join(" && echo DONE; ", CHANGES) + " && echo DONE";

    String output =
        isNewest
            ? run(
                "cd empty; " + changes.replace("@", machine + "/"), hasNamespaces, Revision.NEWEST)
            : run(changes.replace("@", ""), hasNamespaces, Revision.FIFTH);

    assertThat(output)
        .doesNotContain("DONE")
        .contains("refused a write to " + machine + "/journal,", "/files/disk/linked,");
    assertThat(shell(listing)).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void changesInTheWorkingFolderAreOnlyTheServers(boolean hasNamespaces) throws IOException {
    var _ = shell("cd %s; echo 75 >journal; echo >old; mkdir empty full".formatted(machine));
    String listing = "find %s -printf '%%p %%m %%s %%C@\\n'".formatted(machine);
    String before = shell(listing);
    String command =
        """
        set -e; exec 2>/dev/null; test -w .
        echo 76 >>journal; echo draft >full/draft; mv full/draft dump; rm old; rmdir empty
        mkdir made; cd made; ln -s ../dump link; test $(/bin/pwd) = $OLDPWD/made; cd -P ..
        cat $PWD/journal made/link; find . | sort; ls -A $SERVER_DIR
        """;

    assertThat(run(command, hasNamespaces, Revision.NEWEST))
        .endsWith("75\n76\ndraft\n.\n./dump\n./full\n./journal\n./made\n./made/link\n");
    assertThat(shell(listing)).isEqualTo(before);
  }

  /** A systemd unit starts there. */
  @Test
  void inTheRootOnlyNewEntriesAreTheServers() throws IOException {
    String command =
        """
        cd /; echo 75 >quorate-draft; mkdir quorate-made; mv quorate-draft quorate-made/dump
        echo >%s/new; cat /quorate-made/dump; ls | grep -x -e usr -e 'quorate-.*'
        """
            .formatted(machine);

    assertThat(run(command, true, Revision.NEWEST))
        .contains("refused a write to " + machine + "/new")
        .endsWith("75\nquorate-made\nusr\n");
    assertThat(Path.of("/quorate-made")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void ownFoldersDevicesAndCallsThatChangeNothingWork(boolean hasNamespaces) throws IOException {
    String command =
        """
        set -e; mkdir -p $PWD; rm -f missing; echo >/dev/null
        for each in $SERVER_DIR $TMPDIR /tmp /dev/shm; do test -w $each; echo >$each/own-$$; rm $each/own-$$; done
        echo fine >>/dev/stderr
        """;

    assertThat(run(command, hasNamespaces, Revision.NEWEST)).isEqualTo("fine\n");
  }

  /** The library takes a dangling link for a new file in the server's folder. */
  @Test
  void theKernelRefusesWhatTheLibraryLetsPass() throws IOException {
    String command = "ln -s $PWD/new $SERVER_DIR/link; echo >$SERVER_DIR/link";

    assertThat(run(command, true, Revision.NEWEST)).contains("Read-only file system");
    assertThat(machine).isEmptyDirectory();
  }

  @Test
  void theReplayOfAnOlderLogStillWrites() throws IOException {
    assertThat(run("echo 75 >journal", true, Revision.THIRD)).isEmpty();
    assertThat(machine.resolve("journal")).hasContent("75");
  }

  /** Another kernel moves the stack, as the argument does here. */
  @Test
  void onlyUnderOlderRevisionsATemporaryNameDependsOnTheStack() throws IOException {
    Path source =
        Files.writeString(
            machine.resolve("name.c"),
            """
            #include <alloca.h>
            #include <dlfcn.h>
            #include <stdio.h>
            #include <stdlib.h>
            int main(int count, char **words) {
              char name[] = "/tmp/XXXXXX";
              int (*make[])(char *) = {mkstemp, dlsym(dlopen("libc.so.6", RTLD_NOW), "mkstemp")};
              *(volatile char *)alloca(16 + 64 * atoi(words[1])) = 0;
              return make[atoi(words[2])](name) < 0 || puts(name) < 0;
            }
            """);
    var _ = shell("cc -o %s/name %s".formatted(machine, source));

    assertThat(run("./name 1 0", true, Revision.NEWEST))
        .startsWith("/tmp/")
        .isEqualTo(run("./name 2 0", true, Revision.NEWEST));
    assertThat(run("./name 1 0", true, Revision.THIRD))
        .as("the name that the C library gives by itself")
        .isEqualTo(run("./name 1 1", true, Revision.THIRD))
        .isNotEqualTo(run("./name 2 0", true, Revision.THIRD));
  }
}
