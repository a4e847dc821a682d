package io.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FileDescriptor;
import io.quorate.fixture.Programs;
import io.quorate.store.Store;
import io.quorate.store.StoreConfig;
import io.quorate.store.StoreTransaction;
import io.quorate.store.StoreWatch;
import io.quorate.store.proto.AuthProto;
import io.quorate.store.proto.ClusterProto;
import io.quorate.store.proto.ElectionProto;
import io.quorate.store.proto.KvProto;
import io.quorate.store.proto.LeaseProto;
import io.quorate.store.proto.LockProto;
import io.quorate.store.proto.WatchProto;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the examples of docs/built-on/store.md, and checks the tables there and in
 * docs/built-on/etcd-api.md.
 */
final class StorePageTest {

  private static final String USUAL_ADDRESS = StoreConfig.USUAL_ADDRESS.toString();

  @TempDir private Path folder;

  private static String read(String file) throws IOException {
    return Files.readString(Invocation.ROOT.resolve(file));
  }

  private static String section(String heading) throws IOException {
    return read("docs/built-on/store.md")
        .split("\n## " + heading + "\n", 2)[1]
        .split("\n## ", 2)[0];
  }

  private static String block(String heading) throws IOException {
    return section(heading).split("```\\w*\n", -1)[1];
  }

  private static String inAProgram() throws Exception {
    try (Store store = Store.open(StoreConfig.temporary())) {
      long revision = store.put("/net/port1", "up".getBytes(UTF_8)).get();
      try (StoreWatch watch = store.watch("/net/", revision + 1)) {
        store
            .commit(new StoreTransaction().ifUnchanged("/net/port1", revision).delete("/net/port1"))
            .get();
        return watch.next().get().toString(); // [/net/port1 deleted at 3]
      }
    }
  }

  @Tag("real")
  @Test
  void theProgramIsTheOneThatRunsHere() throws Exception {
    assertThat(read("cli/src/test/java/io/quorate/cli/StorePageTest.java"))
        .containsIgnoringWhitespaces(block("In a program"));
    assertThat(block("In a program")).contains("// " + inAProgram());
  }

  @Test
  void everyKeyAndEveryCallIsListed() throws IOException {
    assertThat(read("docs/reference/keys.md"))
        .contains(StoreConfig.KEYS.stream().map(key -> "| `" + key + "` |").toList());
    Stream<FileDescriptor> files =
        Stream.of(
            KvProto.getDescriptor(),
            WatchProto.getDescriptor(),
            LeaseProto.getDescriptor(),
            LockProto.getDescriptor(),
            ElectionProto.getDescriptor(),
            ClusterProto.getDescriptor(),
            AuthProto.getDescriptor());
    assertThat(read("docs/built-on/etcd-api.md"))
        .contains(
            files
                .flatMap(file -> file.getServices().stream())
                .flatMap(service -> service.getMethods().stream())
                .map(method -> "`" + method.getName() + "`")
                .toList());
  }

  @Tag("long")
  @Tag("real")
  @Test
  void theCommandsWork() throws Exception {
    Programs.assumeOnPath("etcdctl", "curl");
    for (int id = 1; id <= 3; id++) {
      Files.writeString(
          folder.resolve("abc".charAt(id - 1) + ".yaml"),
          block("Three members")
              .replaceFirst("id: 1", "id: " + id)
              .replaceFirst(":7001", ":700" + id)
              .replace("data-1", "data-" + id));
    }
    try (Store store = Store.open(StoreConfig.temporary())) {
      assertThat(run("Start", store)).contains("/net/port1\nup\n", "\"value\":\"dXA=\"");
      assertThat(run("Memory", store)).contains("compacted revision 2");
      assertThat(run("Back up and restore", store))
          .contains("restored  [1]", "restored  [1, 2, 3]");
      assertThat(run("Import from etcd", store)).contains("keys      1");
      assertThat(run("Monitoring", store)).contains("\"health\":\"true\"").contains(meters());
      assertThat(run("Who may connect", store)).endsWith("Authentication Enabled\nOK\n");
    }
    try (Store restored = Store.open(StoreConfig.of(folder.resolve("restored")))) {
      assertThat(restored.get("/net/port1").get().orElseThrow().text()).isEqualTo("up");
    }
  }

  private static List<String> meters() throws IOException {
    return Pattern.compile("(etcd|grpc|quorate)_\\w+")
        .matcher(
            section("Monitoring")
                + read("services/paxos-store/src/main/java/io/quorate/store/package-info.java"))
        .results()
        .map(MatchResult::group)
        .map(name -> "# TYPE " + name + " ")
        .toList();
  }

  /** Runs a section's commands against a store that stands in for a plain {@code quorate store}. */
  private String run(String heading, Store store) throws IOException, InterruptedException {
    String address = store.endpoint().substring("http://".length());
    StringBuilder output = new StringBuilder();
    for (String line : section(heading).lines().filter(each -> each.startsWith("    ")).toList()) {
      String command = line.strip().replace(USUAL_ADDRESS, address);
      if (!command.equals("quorate store")) {
        // On a busy machine, checking a password takes longer than etcdctl waits by default. Its
        // put starts that timer before it reads the variables, so these are flags.
        String script =
            """
            etcdctl() { command etcdctl --dial-timeout=5m --command-timeout=5m --endpoints=%s "$@"; }
            %s
            """
                .formatted(address, command);
        Invocation done =
            command.startsWith("quorate ")
                ? quorate(command)
                : Invocation.of(folder, List.of("sh", "-c", script));
        assertThat(done.exitCode()).as("%s: %s", command, done).isZero();
        output.append(done.out());
      }
    }
    return output.toString();
  }

  private Invocation quorate(String command) {
    return Invocation.of(
        Stream.of(command.split(" ", -1))
            .skip(1)
            .map(word ->
                word.matches(".*[.](db|yaml)|restored|imported") ? folder.resolve(word) : word)
            .toArray());
  }
}
