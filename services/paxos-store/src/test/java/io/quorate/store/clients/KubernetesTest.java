package io.quorate.store.clients;

import static io.quorate.store.clients.Eventually.eventually;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.fixture.Programs;
import io.quorate.fixture.ReservedPorts;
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

/** Kubernetes' API server keeps its objects in the store, and compacts it by its own timer. */
@Tag("long")
@Tag("real")
class KubernetesTest {
  /** Where {@code build/kubernetes} installs them. */
  private static final Path PROGRAMS =
      Path.of(
          Objects.requireNonNullElse(
              System.getenv("XDG_CACHE_HOME"), System.getenv("HOME") + "/.cache"),
          "quorate/kubernetes-1.34.3/bin");

  private static final String COMPACTED = "etcd_debugging_mvcc_compact_revision";
  private static final int OBJECTS_PER_ROUND = 5;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private final int port = ReservedPorts.take();

  /** It has no cache for secrets, so their watches and the pages of their lists reach the store. */
  private Program apiServer(ControlPlane store) throws Exception {
    Program.start(folder, "openssl genrsa -out accounts.key 2048").succeeds();
    Files.writeString(folder.resolve("tokens.csv"), "secret,admin,admin,system:masters\n");
    return Program.start(
        folder,
        PROGRAMS.resolve("kube-apiserver"),
        """
        --etcd-servers=%s --etcd-compaction-interval=15s --watch-cache-sizes=secrets#0
        --etcd-cafile=ca.crt --etcd-certfile=client.crt --etcd-keyfile=client.key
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

  /** Something that happens to the store. */
  private interface Step {
    void run() throws Exception;
  }

  @Test
  void watchesMissNothingThroughAKillARollingRestartAndAReplacement() throws Exception {
    assumeTrue(
        Files.isExecutable(PROGRAMS.resolve("kube-apiserver")),
        "kube-apiserver is not installed; build/kubernetes needs micromamba for that");
    Programs.assumeOnPath("openssl", "etcdctl");
    try (ControlPlane store = new ControlPlane(folder)) {
      store.found();
      try (Program _ = apiServer(store)) {
        eventually(() -> kubectl("get --raw /readyz").succeeds());
        kubectl("create namespace test").succeeds();
        create(0);
        int leader = store.leader();
        watchThrough(store, 1, () -> store.stop(leader, "KILL"), () -> store.start(leader));
        watchThrough(store, 2, () -> store.stop(1, "TERM"), () -> restartAllButTheFirst(store));
        watchThrough(store, 3, () -> store.remove(1), () -> store.add(1));
        eventually(() -> assertThat(store.meter(1, COMPACTED)).isPositive());
        assertThat(
                kubectl("get secrets,configmaps -n test --chunk-size=2 -o name").succeeds().lines())
            .hasSize(2 * OBJECTS_PER_ROUND)
            .doesNotHaveDuplicates();
      }
    }
  }

  private static void restartAllButTheFirst(ControlPlane store) throws Exception {
    store.start(1);
    for (int host : List.of(2, 3)) {
      store.stop(host, "TERM");
      store.start(host);
    }
  }

  /** Changes objects while a member is away, and again after it is back. */
  private void watchThrough(ControlPlane store, int round, Step away, Step back) throws Exception {
    long revision = store.meter(2, "etcd_debugging_mvcc_current_revision");
    String watch =
        "-n test --watch --output-watch-events --no-headers -o custom-columns=TYPE:.type,NAME:.object.metadata.name";
    try (Program cached = kubectl("get configmaps " + watch);
        Program direct = kubectl("get secrets " + watch)) {
      List<String> expected = new ArrayList<>(events("ADDED", round - 1));
      for (Program each : List.of(cached, direct)) {
        each.awaitOutput(names(round - 1).toList().getLast());
      }
      away.run();
      expected.addAll(create(round));
      expected.addAll(change("label --overwrite %s changed=yes", "MODIFIED", round - 1));
      back.run();
      expected.addAll(change("delete --wait=false %s", "DELETED", round - 1));
      for (Program each : List.of(cached, direct)) {
        eventually(() -> assertEvents(expected, each, store.meter(2, COMPACTED) >= revision));
      }
    }
  }

  /** The timer may compact past a quiet watch, as in etcd. It must then end, and skip nothing. */
  private static void assertEvents(List<String> expected, Program watch, boolean mayHaveEnded)
      throws IOException {
    boolean hasEnded = !watch.isRunning();
    Map<String, List<String>> all = byObject(expected.stream());
    Map<String, List<String>> seen =
        byObject(watch.output().lines().filter(line -> !line.startsWith("ERROR")));
    if (hasEnded && mayHaveEnded) {
      System.out.println("a watch has ended after a compaction: " + watch.errors());
      seen.forEach(
          (name, events) -> assertThat(all.get(name)).startsWith(events.toArray(String[]::new)));
    } else {
      assertThat(seen).as(watch.errors()).isEqualTo(all);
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
          .forEach(name ->
              objects.append(
                  "---\n{apiVersion: v1, kind: %s, metadata: {name: %s, labels: {round: r%d}}}\n"
                      .formatted(kind, name, round)));
    }
    eventually(() ->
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
