package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.Node;
import io.quorate.node.NodeConfig;
import io.quorate.node.engine.EmptyMachine;
import io.quorate.node.engine.GroupName;
import io.quorate.store.Store;
import io.quorate.store.StoreConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StoreVerbTest {

  private static final String MEMBER =
      "id: 1\nlisten: 127.0.0.1:0\ndata: data\nclients: 127.0.0.1:0\n";

  @TempDir private Path folder;

  @BeforeEach
  void writeFiles() throws IOException {
    Files.writeString(
        folder.resolve("a.yaml"),
        MEMBER.replace("s: 127", "s: http://127")
            + "name: zürich-1\nfounders: 1\nwatches: 100,000\nhistory: 10,000 revisions");
    Files.writeString(
        folder.resolve("half.yaml"), MEMBER + "peers: [{id: 2, address: '127.0.0.1:1'}]");
    Files.writeString(folder.resolve("typo.yaml"), MEMBER + "memroy: 1GiB");
    Files.writeString(folder.resolve("huge.yaml"), MEMBER + "memory: 1000000GiB");
    Files.writeString(folder.resolve("open.yaml"), MEMBER.replace("s: 127.0.0.1", "s: 0.0.0.0"));
    Files.writeString(folder.resolve("https.yaml"), MEMBER.replace("s: 127", "s: https://127"));
    Files.writeString(folder.resolve("zero.yaml"), MEMBER + "watches: 0");
    Files.writeString(
        folder.resolve("tls.yaml"), MEMBER + "client-tls: {certificate: c.pem, key: k.pem}");
  }

  /** A word that begins with @ is a path in the folder. */
  private Invocation call(String line) {
    return Invocation.of(
        Stream.of(line.split(" ", -1))
            .map(word -> word.startsWith("@") ? folder.resolve(word.substring(1)) : word)
            .toArray());
  }

  private void assertRefused(String line, String message) {
    Invocation refused = call(line);
    assertThat(refused.err()).as(line).hasLineCount(1).contains(message);
    assertThat(refused.exitCode()).as(line).isEqualTo(ExitCode.BAD_INPUT);
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          store @none.yaml                                    | none.yaml
          store @typo.yaml                                    | typo.yaml:5
          store @zero.yaml                                    | zero.yaml:5
          store @huge.yaml                                    | huge.yaml:5:9: a store of 1024000000 MiB does not fit
          store @tls.yaml                                     | tls.yaml:5:13:
          store @open.yaml                                    | open.yaml:4:10: refusing to serve clients
          store @https.yaml                                   | https.yaml:4:10: https://127.0.0.1:0 asks for TLS
          store @a.yaml --name b                              | and so does --name
          store @a.yaml --wal-dir @wal                        | --wal-dir: the store does not support this
          store --data @data --data-dir @other                | --data is set too
          store --data-dir                                    | --data-dir needs a value
          store --data-dri @data                              | --data-dri
          store @a.yaml --data @data                          | leave out --data
          store @a.yaml --listen nowhere                      | nowhere
          store @a.yaml --listen 0.0.0.0:0 --duration 1ms     | without TLS
          store --data @a.yaml --listen 127.0.0.1:0           | a.yaml
          store restore                                       | BACKUP
          store restore @none.db @a.yaml                      | no such file
          store restore @a.yaml @a.yaml                       | it is not a Quorate backup
          store restore @none.db @a.yaml --data @data         | leave out --data
          store import nowhere @a.yaml                        | nowhere
          store import 127.0.0.1:1 @half.yaml                 | the files of all founders [1, 2]
          store import 127.0.0.1:1 @a.yaml --out @new.backup  | --out creates no store
          store import 127.0.0.1:1 --out @a.yaml              | it exists
          store import 127.0.0.1:1 @a.yaml --user root        | --user needs NAME:PASSWORD
          store import 127.0.0.1:1 @a.yaml --cert @c.pem      | a client certificate and its key go together
          store import http://127.0.0.1:1 @a.yaml --key @k    | begins with https://
          """)
  void badInputGetsOneLineAndLeavesNoData(String line, String message) {
    assertRefused(line, message);
    assertThat(folder.resolve("data")).doesNotExist();
  }

  @Tag("real")
  @Test
  void theToolsOfNodesTakeAMembersFileAndWhatIsInUseIsRefused() {
    String address;
    try (Store store = Store.open(StoreConfig.read(folder.resolve("a.yaml")))) {
      address = store.endpoint().substring("http://".length());
      store.put("a", new byte[1]).join();
      assertThat(call("node status @a.yaml").field("group")).isEqualTo("store");
      assertThat(call("node backup @a.yaml @a.backup").exitCode()).isZero();
      assertRefused("store @a.yaml", "the log is open in");
      assertRefused("store restore @a.backup @a.yaml", "the log is open in");
      assertRefused("store --data @other --listen " + address, address);
    }
    assertThat(call("node inspect @a.yaml").field("problem")).isEqualTo("none");
    assertRefused("store restore @a.backup @a.yaml", "it already has a group store");
    assertRefused("node restore @a.backup @half.yaml", "use `quorate store restore`");
    assertRefused("node recover @a.yaml --accept-loss", "it is a member of a store");
    assertRefused("store import " + address + " --data @other", "no connection");
    assertThat(call("store restore @a.backup --data @other").field("keys")).isEqualTo("1");
    assertThat(call("store --data @other --listen 127.0.0.1:0 --duration 1ms"))
        .matches(done -> done.exitCode() == 0 && done.out().startsWith("serving clients on"));
  }

  @Tag("real")
  @Test
  void aProgramsOwnGroupMayHaveTheStoresName() throws IOException {
    Files.writeString(folder.resolve("own.yaml"), "id: 1\nlisten: 127.0.0.1:0\ndata: own");
    try (Node node = Node.open(NodeConfig.read(folder.resolve("own.yaml")))) {
      node.join("store", new EmptyMachine()).propose(new byte[] {42}).join();
    }
    assertThat(call("node backup @own @own.backup").exitCode()).isZero();
    assertThat(call("node recover @own --accept-loss").exitCode()).isZero();
    Files.move(folder.resolve("own"), folder.resolve("former"));
    assertThat(call("node restore @own.backup @own.yaml").exitCode()).isZero();
  }

  @Tag("real")
  @Test
  void theProcessLogsAndExitsWhenItsDiskIsLost() throws Exception {
    FutureTask<Invocation> process =
        new FutureTask<>(() ->
            Invocation.inFreshJvm(
                folder, Invocation.BRIEF, "store", "a.yaml", "--duration", "5min"));
    Thread.startVirtualThread(process);
    while (!process.isDone() && !call("node status @a.yaml").out().contains("leader    1")) {
      Thread.sleep(50);
    }
    Files.move(folder.resolve("data"), folder.resolve("elsewhere"));

    Invocation ended = process.get();
    assertThat(ended.err())
        .containsPattern("(?m)^\\d{4}-\\S+Z INFO  .*the leader is node 1$")
        .contains("quorate: the member has stopped: ", "the log cannot be written")
        .doesNotContain("SLF4J");
    assertThat(ended.exitCode()).isEqualTo(ExitCode.VIOLATION);
  }

  /** Serves for a moment, with the folder as the working directory. */
  private Invocation withVariable(String variable) throws Exception {
    List<String> command =
        new ArrayList<>(List.of("env", variable, "ETCD_LISTEN_PEER_URLS=http://127.0.0.1:0"));
    command.addAll(
        Invocation.javaCommand(
            Invocation.BRIEF, "store", "--listen", "127.0.0.1:0", "--duration", "1ms"));
    return Invocation.of(folder, command);
  }

  @Test
  @Tag("real")
  @Tag("long")
  void aVariableOfEtcdDoesNotReplaceTheUsualStoreByAnEmptyOne() throws Exception {
    Store.open(StoreConfig.of(folder.resolve("store"))).close();

    Invocation kept = withVariable("ETCD_NAME=north");
    assertThat(kept.err()).contains("ETCD_NAME: the data stays in ./store");
    assertThat(kept.exitCode()).isZero();
    Invocation refused = withVariable("ETCD_DATA_DIR=north.etcd");
    assertThat(refused.err()).hasLineCount(1).contains("ETCD_DATA_DIR", "./store has a store");
    assertThat(refused.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(folder.resolve("north.etcd")).doesNotExist();
  }

  @Tag("real")
  @Test
  void anImportThatLacksWritesNeedsAcceptLoss() {
    try (Store source = Store.open(StoreConfig.temporary())) {
      AtomicBoolean isWriting = new AtomicBoolean(true);
      CompletableFuture<Void> writer =
          CompletableFuture.runAsync(
              () -> {
                while (isWriting.get()) {
                  source.put("a", new byte[1]).join();
                }
              },
              Thread::startVirtualThread);
      String line = "store import " + source.endpoint() + " --out @";
      int attempt = 0;
      Invocation done;
      do {
        done = call(line + ++attempt);
      } while (done.exitCode() == ExitCode.FINE && !done.out().contains("the copy lacks"));
      assertThat(done.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
      assertThat(done.err()).contains("--accept-loss");
      assertThat(folder.resolve(Integer.toString(attempt))).doesNotExist();

      assertThat(call(line + "accepted --accept-loss").exitCode()).isZero();
      isWriting.set(false);
      writer.join();
    }
  }

  @Tag("real")
  @Test
  void aMemberWhoseStateHasDifferedNeitherStartsNorGivesABackup() throws IOException {
    Store.open(StoreConfig.read(folder.resolve("a.yaml"))).close();
    Files.createFile(
        folder.resolve("data").resolve(GroupName.of("store").fileName() + ".differs.snapshot"));

    assertRefused("store @a.yaml --duration 1ms", "differed from the majority's");
    assertRefused("node backup @a.yaml @a.backup --accept-loss", "differed from the majority's");
    assertThat(call("node inspect @a.yaml").exitCode()).isEqualTo(ExitCode.VIOLATION);
  }
}
