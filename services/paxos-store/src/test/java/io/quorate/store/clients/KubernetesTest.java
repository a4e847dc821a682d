package io.quorate.store.clients;

import static io.quorate.store.clients.Eventually.eventually;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.store.Gateway;
import io.quorate.store.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Kubernetes' API server keeps its objects in the store. */
@Tag("long")
class KubernetesTest {
  /** Where {@code build/kubernetes} installs them. */
  private static final Path PROGRAMS =
      Path.of(
          Objects.requireNonNullElse(
              System.getenv("XDG_CACHE_HOME"), System.getenv("HOME") + "/.cache"),
          "quorate/kubernetes-1.34.3/bin");

  /**
   * Watches end after three election timeouts without a leader, even if the machine is to blame.
   */
  private static final String SETTINGS = "request-timeout: 60s\nelection-timeout: 7s";

  private static final int ROUNDS = 3;
  private static final int OBJECTS_PER_ROUND = 5;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private final int port = LocalCluster.freeAddresses(1).getFirst().port();

  /**
   * It has no cache for secrets, so their watches and the pages of their lists reach the store. It
   * does not compact: by its timer, it could pass a quiet watch, which must then end.
   */
  private Program apiServer(StoreProcesses store) throws Exception {
    Program.start(folder, "openssl genrsa -out accounts.key 2048").succeeds();
    Files.writeString(folder.resolve("tokens.csv"), "secret,admin,admin,system:masters\n");
    return Program.start(
        folder,
        PROGRAMS.resolve("kube-apiserver"),
        """
        --etcd-servers=%s --etcd-compaction-interval=0 --watch-cache-sizes=secrets#0
        --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --secure-port=%d --cert-dir=certs
        --endpoint-reconciler-type=none --service-cluster-ip-range=10.0.0.0/24
        --token-auth-file=tokens.csv --service-account-issuer=test
        --service-account-key-file=accounts.key --service-account-signing-key-file=accounts.key
        """
            .formatted(store.endpoints(), port));
  }

  private Program kubectl(String command) throws IOException {
    String options = " --certificate-authority=certs/apiserver.crt --token=secret ";
    return Program.start(
        folder,
        PROGRAMS.resolve("kubectl"),
        "--server=https://127.0.0.1:" + port + options + command);
  }

  @Test
  void watchesMissNothingWhileLeadersAreKilledAndHistoryIsCompacted() throws Exception {
    assumeTrue(
        Files.isExecutable(PROGRAMS.resolve("kube-apiserver")),
        "kube-apiserver is not installed; build/kubernetes needs micromamba for that");
    Program.assumeInstalled("openssl");
    try (StoreProcesses store = new StoreProcesses(folder, 3, SETTINGS);
        Program _ = apiServer(store)) {
      eventually(() -> kubectl("get --raw /readyz").succeeds());
      kubectl("create namespace test").succeeds();
      List<String> expected = new ArrayList<>(create(0));
      String watch =
          "-n test --watch --output-watch-events --no-headers -o custom-columns=TYPE:.type,NAME:.object.metadata.name";
      try (Program cached = kubectl("get configmaps " + watch);
          Program direct = kubectl("get secrets " + watch)) {
        awaitEvents(expected, cached, direct);
        for (int round = 1; round <= ROUNDS; round++) {
          int leader = store.leader();
          store.kill(leader);
          expected.addAll(create(round));
          expected.addAll(change("label --overwrite %s changed=yes", "MODIFIED", round - 1));
          Gateway gateway = new Gateway(store.endpoint(store.leader()), List.of());
          String revision = Gateway.field("revision", gateway.post("kv/range", "{'key':</>}"));
          expected.addAll(change("delete --wait=false %s", "DELETED", round - 1));
          store.start(leader);
          awaitEvents(expected, cached, direct);
          assertThat(gateway.post("kv/compaction", "{'revision':" + revision + "}"))
              .startsWith("200");
        }
      }
      assertThat(
              kubectl("get secrets,configmaps -n test --chunk-size=2 -o name").succeeds().lines())
          .hasSize(2 * OBJECTS_PER_ROUND)
          .doesNotHaveDuplicates();
    }
  }

  private static void awaitEvents(List<String> expected, Program... watches) throws Exception {
    for (Program watch : watches) {
      eventually(
          () ->
              assertThat(byObject(watch.output().lines()))
                  .as(watch.errors())
                  .isEqualTo(byObject(expected.stream())));
    }
  }

  /** A command that is repeated takes its objects in another order, so only each one's counts. */
  private static Map<String, List<String>> byObject(Stream<String> events) {
    return events
        .map(event -> event.replaceAll(" +", " "))
        .collect(groupingBy(event -> event.substring(event.indexOf(' ') + 1)));
  }

  /** Runs a command on a round's objects, and returns the events that it causes. */
  private List<String> change(String command, String event, int round) throws Exception {
    String objects = "configmaps,secrets -n test -l round=r" + round;
    eventually(() -> kubectl(command.formatted(objects)).succeeds());
    return events(event, round);
  }

  /** A command may fail with the member that it has reached; repeating it changes nothing twice. */
  private List<String> create(int round) throws Exception {
    StringBuilder objects = new StringBuilder();
    for (String kind : List.of("ConfigMap", "Secret")) {
      names(round)
          .forEach(
              name ->
                  objects.append(
                      "---\n{apiVersion: v1, kind: %s, metadata: {name: %s, labels: {round: r%d}}}\n"
                          .formatted(kind, name, round)));
    }
    eventually(
        () ->
            kubectl("apply -n test --validate=false -f -").reading(objects.toString()).succeeds());
    return events("ADDED", round);
  }

  private static Stream<String> names(int round) {
    return IntStream.range(0, OBJECTS_PER_ROUND).mapToObj(i -> "r" + round + "-" + i);
  }

  private static List<String> events(String type, int round) {
    return names(round).map(name -> type + " " + name).toList();
  }
}
