package io.quorate.control.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.control.access.Caller;
import io.quorate.control.inventory.ControllerRecord;
import io.quorate.trunk.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A controller's file. */
@Tag("real")
final class ControlFileTest {

  @TempDir private Path folder;

  private Path file(String text) throws IOException {
    return Files.writeString(folder.resolve("c1.yaml"), text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {name: c1}                                                  | give either data
          {data: d, store: {endpoints: [a:1]}}                        | give either data
          {store: {endpoints: ['127.0.0.1:1']}}                       | name
          {name: a/b, data: d}                                        | a name has
          {data: d, lisen: 9696}                                      | listen
          {name: c1, store: {endpoints: []}}                          | at least one address
          {name: c1, store: {kind: consul}}                           | use etcd, redis or zookeeper
          {name: c1, store: {endpoints: ['127.0.0.1:1'], prefix: /q}} | end with a slash
          {name: c1, store: {endpoints: ['127.0.0.1:1'], user: u}}    | password-file
          {data: d, jars: [missing.jar]}                              | cannot read
          {data: d, jars: [c1.yaml]}                                  | has no file META-INF
          {data: d, keystone: {url: 'http://keystone.example'}}       | without TLS only
          {data: d, tokens-file: missing}                             | missing
          """)
  void aMistakeIsNamedWithItsPlace(String text, String cause) throws IOException {
    Path file = file(text);

    assertThatThrownBy(() -> ControlConfig.read(file))
        .isInstanceOf(ConfigException.class)
        .hasMessageContainingAll("c1.yaml", cause)
        .message()
        .hasLineCount(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          listen: 0.0.0.0:0           | {openflow: 127.0.0.1:0, ovsdb: 127.0.0.1:0} | 2 | needs TLS and tokens
          listen: https://127.0.0.1:0 | {openflow: 127.0.0.1:0, ovsdb: 127.0.0.1:0} | 2 | asks for TLS
          listen: 127.0.0.1:0 | {openflow: 127.0.0.1:0, ovsdb: 127.0.0.1:0, tls: {certificate: c, key: k, trust: t}} | 3 | no such file
          """)
  void aMistakeThatShowsAtTheStartHasItsLineToo(
      String listen, String switches, int line, String cause) throws IOException {
    Path file = file("data: d\n" + listen + "\nswitches: " + switches);

    assertThatThrownBy(() -> ControlServer.open(ControlConfig.read(file)).close())
        .hasMessageContainingAll("c1.yaml:" + line + ":", cause);
  }

  @Test
  void tokensSurviveAnEditorOnWindows() throws IOException {
    Files.writeString(
        folder.resolve("tokens"),
        "\uFEFF# the team\r\nfirst \r\n\r\nsecond  # for the build\r\nthi#rd");

    assertThat(ControlConfig.read(file("data: d\ntokens-file: tokens\n")).settings().tokens)
        .containsOnlyKeys("first", "second", "thi#rd")
        .allSatisfy((_, caller) -> assertThat(caller).isEqualTo(Caller.ADMINISTRATOR));
  }

  @Test
  void aProjectAndARoleMayFollowAToken() throws IOException {
    Path file = file("data: d\ntokens-file: tokens\n");
    Files.writeString(folder.resolve("tokens"), "secret\tred  member # Ann\n");
    assertThat(ControlConfig.read(file).settings().tokens)
        .containsExactly(Map.entry("secret", new Caller("red", Caller.Role.MEMBER)));

    for (String wrong : List.of("secret red", "member red secret", "secret\nsecret red reader")) {
      Files.writeString(folder.resolve("tokens"), wrong);
      assertThatThrownBy(() -> ControlConfig.read(file))
          .hasMessageContainingAll("tokens:", "role")
          .hasMessageNotContaining("secret");
    }
  }

  @Test
  void aTokenThatNoHeaderCanHoldIsRefusedByItsLineAndNotShown() throws IOException {
    Files.writeString(folder.resolve("tokens"), "first\n\nsésame");
    Path file = file("data: d\ntokens-file: tokens\n");

    assertThatThrownBy(() -> ControlConfig.read(file))
        .hasMessageContainingAll("c1.yaml:2", "tokens:3: a token must be printable ASCII")
        .hasMessageNotContaining("sésame");
  }

  @Test
  void aNameMayHaveAccentsAndAnAddressMayBeAUrl() throws Exception {
    Path file =
        file(
            """
            name: zürich
            data: d
            listen: http://127.0.0.1:0/
            switches: {openflow: "tcp:127.0.0.1:0", ovsdb: "tcp://127.0.0.1:0"}
            """);
    try (ControlServer server = ControlServer.open(ControlConfig.read(file))) {
      server.ready().get();
      assertThat(server.transact(edit -> edit.get(ControllerRecord.key("zürich"))).get())
          .contains("zürich");
    }
  }

  @Test
  void recordsOutliveTheProcess() throws Exception {
    ControlConfig config = ControlConfig.of(folder.resolve("data"));
    try (ControlServer server = ControlServer.open(config)) {
      server
          .transact(edit -> {
            edit.put("things/a", Map.of("n", 1));
            return true;
          })
          .get();
      assertThatThrownBy(() -> ControlServer.open(config)).hasMessageContaining("data");
    }
    try (ControlServer server = ControlServer.open(config)) {
      assertThat(server.transact(edit -> edit.get("things/a")).get()).isEqualTo("{\"n\":1}");
    }
  }
}
