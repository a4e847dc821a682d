package io.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonText;
import io.quorate.fixture.ReservedPorts;
import io.quorate.node.Group;
import io.quorate.node.Node;
import io.quorate.node.NodeConfig;
import io.quorate.paxos.machine.KeyValueMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Carries out the tasks of docs/built-on/operations.md on real nodes, with the page's own commands.
 */
@Tag("real")
@Tag("long")
final class OperationsPageTest {

  @TempDir private Path folder;

  private final Map<Integer, Node> nodes = new TreeMap<>();
  private final Map<Integer, Group> groups = new TreeMap<>();

  private final int[] ports = IntStream.generate(ReservedPorts::take).limit(8).toArray();

  @BeforeEach
  void found() throws IOException {
    writeFiles();
    start(1, 2, 3);
    assertThat(ask(1, "put colour blue")).isEqualTo("ok");
  }

  private void writeFiles() throws IOException {
    for (int id = 1; id <= 4; id++) {
      Files.writeString(
          file(id),
          """
          id: %d
          listen: %s
          data: data-%d
          election-timeout: 250ms
          request-timeout: 60s
          founders: [1, 2, 3]
          peers: [{id: 1, address: "%s"}, {id: 2, address: "%s"}, {id: 3, address: "%s"}]
          """
              .formatted(id, address(id), id, address(1), address(2), address(3)));
    }
  }

  @AfterEach
  void stopAll() {
    nodes.values().forEach(Node::close);
  }

  private Path file(int id) {
    return folder.resolve("abcd".charAt(id - 1) + ".yaml");
  }

  private String address(int id) {
    return "127.0.0.1:" + ports[id - 1];
  }

  private void start(int... ids) {
    for (int id : ids) {
      Node node = Node.open(NodeConfig.read(file(id)));
      nodes.put(id, node);
      groups.put(id, node.join("map", new KeyValueMachine()));
    }
  }

  private void stop(int... ids) {
    IntStream.of(ids).forEach(id -> Objects.requireNonNull(nodes.remove(id)).close());
  }

  private void moveAway(int... ids) throws IOException {
    for (int id : ids) {
      Files.move(folder.resolve("data-" + id), folder.resolve("old-" + id));
    }
  }

  private Group group(int id) {
    return Objects.requireNonNull(groups.get(id));
  }

  private String ask(int id, String command) {
    return new String(group(id).propose(command.getBytes(UTF_8)).join(), UTF_8);
  }

  private Invocation node(String line) {
    return Invocation.of(
        Stream.of(("node " + line).split(" ", -1))
            .map(word ->
                word.matches(".*[.](yaml|backup)|data-.|old-.") ? folder.resolve(word) : word)
            .toArray());
  }

  /** Runs the commands of a section, which must all succeed. */
  private List<Invocation> run(String heading) throws IOException {
    String page = Files.readString(Invocation.ROOT.resolve("docs/built-on/operations.md"));
    String section = page.split("\n## " + heading + "\n", 2)[1].split("\n## ", 2)[0];
    List<Invocation> done = new ArrayList<>();
    for (String line : section.lines().filter(each -> each.matches(" +quorate node .*")).toList()) {
      String words = line.strip().substring("quorate node ".length());
      done.add(
          node(
              words.contains("TOKEN")
                  ? words.replace("TOKEN", done.getFirst().field("token"))
                  : words));
      assertThat(done.getLast().exitCode()).as("%s: %s", line, done.getLast()).isZero();
    }
    return done;
  }

  private void assertRefused(String line, String message) {
    Invocation refused = node(line);
    assertThat(refused.exitCode()).as(line).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(refused.err()).hasLineCount(1).contains(message);
  }

  @Test
  @Timeout(600)
  void checkANode() throws Exception {
    Invocation status = run("Check a node").getFirst();
    assertThat(status.field("cluster"))
        .isEqualTo("%08x".formatted(group(2).report().get().clusterId()));
    assertThat(status.out()).contains("3: ", address(3));

    stop(2, 3);
    while (group(1).status().problem().isEmpty()) {
      Thread.sleep(10);
    }
    Invocation alone = node("status data-1 --json");
    assertThat(alone.exitCode()).isEqualTo(ExitCode.VIOLATION);
    JsonObject map = JsonText.object(alone.out()).objects("groups").getFirst();
    assertThat(map.text("problem")).contains("[2, 3]");
    assertThat(map.objects("members"))
        .extracting(each -> each.flag("connected"))
        .containsExactly(true, false, false);
    assertThat(JsonText.object(node("status b.yaml --json").out()).flag("running")).isFalse();
  }

  @Test
  void backUpAndRestore() throws IOException {
    String cluster = run("Back up a group").getLast().field("cluster");
    ask(2, "put colour red");
    stop(1, 2, 3);
    moveAway(1, 2, 3);
    String restored = run("Restore a backup").getFirst().field("cluster");
    start(1, 2, 3);
    assertThat(ask(3, "get colour")).isEqualTo("ok blue");
    assertThat(restored)
        .isEqualTo(node("status c.yaml").field("cluster") + ", was " + cluster)
        .doesNotStartWith(cluster);
  }

  @Test
  void theBackupOfAStoppedMemberThatVotesAloneHasEveryWrite() {
    group(1).transferLeadership(1).join();
    group(1).remove(3).join();
    group(1).remove(2).join();
    start(4);
    group(1).addLearner(4, address(4)).join();
    ask(4, "put colour red");
    stop(4, 1);

    assertThat(node("backup a.yaml map.backup").exitCode()).isZero();
    assertRefused("backup d.yaml late.backup", "--accept-loss");
  }

  @Test
  void theBackupOfAStoppedMemberNeedsAcceptLoss() {
    stop(3);
    ask(1, "put colour red");

    assertRefused("backup c.yaml map.backup", "--accept-loss");
    assertThat(folder.resolve("map.backup")).doesNotExist();
    assertThat(node("backup c.yaml map.backup --accept-loss").exitCode()).isZero();
  }

  @Test
  void replaceALostDisk() throws IOException {
    stop(3);
    moveAway(3);
    start(3);
    group(1).add(3, address(3)).join();
    stop(1);
    assertThat(ask(3, "get colour")).isEqualTo("ok blue");
    stop(3);
    assertThat(run("Replace a lost disk").getFirst().field("problem")).isEqualTo("none");
  }

  @Test
  void replaceAMember() {
    start(4);
    group(1).addLearner(4, address(4)).join();
    group(1).promote(4).join();
    stop(2);
    group(1).remove(2).join();
    assertThat(ask(4, "get colour")).isEqualTo("ok blue");
    assertThat(node("status d.yaml").out())
        .contains("member    4: ")
        .doesNotContain("member    2: ");
  }

  @Test
  void moveAGroup() throws IOException {
    IntStream.of(1, 2, 3).forEach(id -> group(1).add(id, address(id)).join());
    stop(1, 2, 3);
    System.arraycopy(ports, 4, ports, 0, 4);
    writeFiles();
    start(1, 2, 3);
    IntStream.of(1, 2, 3).forEach(id -> group(1).add(id, address(id)).join());
    assertThat(ask(3, "get colour")).isEqualTo("ok blue");
    assertThat(node("status c.yaml").out()).contains(address(1), address(2));
  }

  @Test
  void recoverFromALostQuorumWhileOldMembersReturn() throws IOException {
    stop(1, 2, 3);
    assertRefused("recover a.yaml", "nothing was changed; add --accept-loss");
    assertThat(run("Recover from a lost quorum").getLast().field("WARNING")).contains("are lost");
    start(1, 2, 3);
    assertThat(ask(2, "put colour old")).isEqualTo("ok");
    assertThat(ask(1, "append colour -green")).isEqualTo("ok blue-green");
    stop(2, 3);
    moveAway(2, 3);
    start(2, 3);
    group(1).add(2, address(2)).join();
    group(1).add(3, address(3)).join();
    stop(1);
    assertThat(ask(3, "get colour")).isEqualTo("ok blue-green");
  }

  @Test
  void mistakesGetOneLine() throws IOException {
    run("Back up a group");
    byte[] backup = Files.readAllBytes(folder.resolve("map.backup"));
    Files.write(folder.resolve("cut.backup"), Arrays.copyOf(backup, backup.length - 1));
    Files.writeString(folder.resolve("bad.yaml"), "id: 1\nlisten: 127.0.0.1:0\ndta: x\n");
    assertRefused("status data-9", "it is not a node's data directory");
    assertRefused("status map.backup", "it is not a node's data directory");
    assertRefused("status bad.yaml", "bad.yaml:3");
    assertRefused("inspect none.backup", "no such file");
    assertRefused("inspect cut.backup", "the backup is incomplete");
    assertRefused("backup a.yaml b.yaml", "it exists and is not a backup");
    assertRefused("backup a.yaml none/map.backup", "it cannot be written");
    assertRefused("backup a.yaml map.backup --group other", "has not joined a group other");
    assertRefused("restore a.yaml a.yaml", "it is not a Quorate backup");
    assertRefused("restore map.backup a.yaml", "the log is open in");
    assertRefused("restore map.backup a.yaml a.yaml", "a founder is listed twice");
    assertRefused("restore map.backup b.yaml", "restore node 1 first");
    assertRefused("restore map.backup b.yaml --token 12", "the token is malformed");
    assertRefused("restore map.backup d.yaml", "node 4 is not among the founders");
    assertRefused("recover a.yaml --accept-loss", "the log is open in");
    Objects.requireNonNull(nodes.get(1)).join("second", new KeyValueMachine());
    assertRefused(
        "backup a.yaml map.backup", "it has the groups [map, second]; choose one with --group");
  }
}
