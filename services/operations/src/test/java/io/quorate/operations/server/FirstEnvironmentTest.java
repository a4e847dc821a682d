package io.quorate.operations.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.ovs.topology.RunFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a later start is given, but the replay of a log would ignore. */
final class FirstEnvironmentTest {
  @TempDir private Path data;
  @TempDir private Path former;
  @TempDir private Path present;

  @BeforeEach
  void aServerHasRun() throws IOException {
    String stored =
        """
        {"folder": "%s", "wasFolderEmpty": false,
         "variables": {"SECRET": "old", "SERVER_USER": "root", "HOME": "/root"}}
        """
            .formatted(former);
    first().adopt(new FirstEnvironment.Offer(stored, false));
    Files.createFile(Files.createDirectories(RunFile.SWITCHES.in(data)).resolve("replies1-0"));
  }

  private FirstEnvironment first() {
    return new FirstEnvironment(data);
  }

  @Test
  void aNamedVariableCountsUnlessEveryLoginSetsIt() {
    Map<String, String> now =
        Map.of("SECRET", "new", "SERVER_USER", "redis", "HOME", "/home/ann", "OTHER", "1");

    assertThat(first().changedVariables("serve $SECRET ${SERVER_USER} $HOME $SERVER_DIR", now))
        .containsExactly("SECRET", "SERVER_USER");
  }

  @Test
  void aPasswordMustBeThatOfTheOtherMachinesOnlyIfTheServerUsesIt() throws IOException {
    Files.writeString(former.resolve("database"), "exec postgres --password \"$PGPASSWORD\"\n");
    Map<String, String> own = Map.of("PGPASSWORD", "mine");

    first().requireOwnPasswords("memcached", own);
    assertThatThrownBy(() -> first().requireOwnPasswords("./database", own))
        .hasMessageContaining("$PGPASSWORD differs");
  }

  @Test
  void aScriptIsReadInTheServersFolderAndNotInTheCallers() throws IOException {
    Files.writeString(former.resolve("serve"), "#!/bin/sh\nexec ./server.py $SUDO_USER\n");
    Files.writeString(
        former.resolve("server.py"), "#!/usr/bin/python3\nserve(os.environ['SECRET'])\n");

    assertThat(first().changedVariables("./serve", Map.of("SECRET", "new", "SUDO_USER", "ann")))
        .containsExactly("SECRET");
    assertThat(first().changedVariables("./serve", Map.of("SECRET", "old"))).isEmpty();
    assertThat(first().changedVariables("./serve", Map.of())).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '`',
      textBlock =
          """
          sh      # app      # serve $SERVER_PASSWORD
          python3 # app.py   # serve(os.environ["SERVER_PASSWORD"])
          python3 # app.py   # serve(os.environ.get('SERVER_PASSWORD'))
          node    # app.mjs  # serve(process.env.SERVER_PASSWORD)
          ruby    # app.rb   # serve(ENV.fetch("SERVER_PASSWORD"))
          java    # App.java # serve(System.getenv("SERVER_PASSWORD"));
          """)
  void aScriptOfAnInterpreterNamesVariablesToo(String interpreter, String file, String text)
      throws IOException {
    Files.writeString(former.resolve(file), text);
    Map<String, String> now = Map.of("SERVER_PASSWORD", "new", "EDITOR", "vi");

    assertThat(first().changedVariables(interpreter + " " + file, now))
        .containsExactly("SERVER_PASSWORD");
  }

  @Test
  void aRelativeFileCountsIfTheNewFolderHasAnotherVersion() throws IOException {
    Files.writeString(former.resolve("serve"), "the same");
    Files.writeString(present.resolve("serve"), "the same");
    Files.writeString(former.resolve("redis.conf"), "requirepass leaked");
    Files.writeString(present.resolve("redis.conf"), "requirepass renewed");

    assertThat(first().shadowedFiles("./serve --config=redis.conf", present))
        .containsExactly("redis.conf");
    assertThat(first().shadowedFiles("./serve --config=redis.conf", former)).isEmpty();
  }
}
