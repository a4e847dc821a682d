package io.quorate.store.flags;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixture.DummyAuthority;
import io.quorate.store.Gateway;
import io.quorate.store.LocalCluster;
import io.quorate.store.Store;
import io.quorate.store.StoreConfig;
import io.quorate.trunk.config.Address;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Members in this JVM that are started as etcd is. */
@Timeout(600)
@Tag("real")
@Tag("long")
final class EtcdFlagsTest {

  private static final String ANY = "http://127.0.0.1:0";

  @TempDir private Path folder;

  private final List<Address> ports = LocalCluster.freeAddresses(3);
  private final List<String> notes = new ArrayList<>();
  private final List<Store> opened = new ArrayList<>();

  @AfterEach
  void close() {
    opened.forEach(Store::close);
  }

  /** An @ stands for the folder. */
  private StoreConfig config(String line, Map<String, String> variables) {
    EtcdFlags flags = new EtcdFlags();
    List<String> words =
        line.strip().lines().flatMap(each -> List.of(each.split(" +", -1)).stream()).toList();
    assertThat(flags.take(words.stream().map(word -> word.replace("@", folder + "/")).toList()))
        .isEmpty();
    flags.addVariables(variables);
    return new EtcdMember(flags, notes::add, Duration.ZERO).config();
  }

  private Store open(String line, Map<String, String> variables) {
    opened.add(Store.open(config(line, variables)));
    return opened.getLast();
  }

  /** As Debian's unit starts it. Each name is a letter, and a port's number. */
  private Store member(String name, String state, String... members) {
    List<String> cluster = List.of(members).stream().map(each -> each + "=" + peer(each)).toList();
    return open(
        "--listen-client-urls " + ANY,
        Map.of(
            "ETCD_NAME",
            name,
            "ETCD_DATA_DIR",
            folder.resolve(name).toString(),
            "ETCD_LISTEN_PEER_URLS",
            peer(name),
            "ETCD_INITIAL_ADVERTISE_PEER_URLS",
            peer(name),
            "ETCD_INITIAL_CLUSTER",
            String.join(",", cluster),
            "ETCD_INITIAL_CLUSTER_STATE",
            state,
            "ETCD_ELECTION_TIMEOUT",
            "500",
            "ETCD_DISCOVERY",
            ""));
  }

  private String peer(String name) {
    return "http://" + ports.get(name.charAt(1) - '0');
  }

  private static String await(Supplier<String> answer, String part) throws InterruptedException {
    for (String text = answer.get(); ; text = answer.get()) {
      if (text.contains(part)) {
        return text;
      }
      Thread.sleep(20);
    }
  }

  private static void put(Store member, String key) throws InterruptedException {
    await(() -> Gateway.of(member).post("kv/put", "{'key':<" + key + ">}"), "200 {");
  }

  @Test
  void aTestHarnessGetsItsPortsItsLimitsAndALineOnWhatIsIgnored() throws InterruptedException {
    Store store =
        open(
            """
            --name=test --data-dir @data -log-level warn --unsafe-no-fsync --snapshot-count=10000
            --listen-client-urls=%s,http://%s --listen-peer-urls %1$s --enable-v2=false
            --listen-metrics-urls=http://%s --max-txn-ops=256 --quota-backend-bytes=1000000
            --auto-compaction-mode=periodic --auto-compaction-retention=200ms
            """
                .formatted(ANY, ports.get(0), ports.get(1)),
            Map.of("ETCD_VERSION", "3.6", "HOME", "/"));
    Gateway second = new Gateway("http://" + ports.get(0), List.of());
    Gateway probes = new Gateway("http://" + ports.get(1), List.of());

    assertThat(notes)
        .containsExactly(
            "these have no effect on the store: --log-level, --unsafe-no-fsync, --snapshot-count,"
                + " ETCD_VERSION");
    assertThat(second.post("cluster/member/list", "{}"))
        .contains("'name':'test'", store.endpoint(), second.endpoint());
    String reads = String.join(",", Collections.nCopies(256, "{'request_range':{'key':<a>}}"));
    assertThat(second.post("kv/txn", "{'success':[" + reads + "]}")).startsWith("200");
    for (String page : List.of("/health", "/livez", "/readyz")) {
      assertThat(probes.get(page)).startsWith("200");
    }
    assertThat(probes.get("/metrics")).contains("etcd_server_quota_backend_bytes 1000000.0");
    assertThat(probes.post("kv/range", "{'key':<a>}")).startsWith("404");

    put(store, "a");
    put(store, "a");
    await(() -> second.post("kv/range", "{'key':<a>,'revision':2}"), "has been compacted");
    assertThat(second.post("kv/range", "{'key':<a>,'revision':3}")).contains("'version':'2'");
  }

  @ParameterizedTest
  @CsvSource({"true, 200 OK", "false, user name is empty"})
  void aCertificateNamesItsUserOnlyIfThatIsAskedFor(boolean isAsked, String answer)
      throws Exception {
    DummyAuthority files = DummyAuthority.create(folder);
    open(
        """
        --data-dir=@data --listen-peer-urls=%s --listen-client-urls=http://%s,https://%s
        --cert-file=@certificate.pem --key-file=@key.pem --trusted-ca-file=@trust.pem
        --client-cert-auth=%s
        """
            .formatted(ANY, ports.get(0), ports.get(1), isAsked),
        Map.of());
    Gateway plain = new Gateway("http://" + ports.get(0), List.of());
    for (String user : List.of("root", "holder")) {
      plain.post("auth/user/add", "{'name':'" + user + "','options':{'no_password':true}}");
      plain.post("auth/user/grant", "{'user':'" + user + "','role':'root'}");
    }
    assertThat(plain.post("auth/enable", "{}")).startsWith("200");

    try (Socket client =
        files.trusting(files).getSocketFactory().createSocket("127.0.0.1", ports.get(1).port())) {
      String request = "POST /v3/auth/user/list HTTP/1.1\r\nConnection: close\r\n\r\n";
      client.getOutputStream().write(request.getBytes(UTF_8));
      assertThat(new String(client.getInputStream().readAllBytes(), UTF_8)).contains(answer);
    }
  }

  @Test
  void etcdsFileReplacesFlagsAndVariablesAndItsMistakesHaveTheirLine() throws IOException {
    String file =
        """
        name: zürich
        data-dir: %s
        wal-dir:
        listen-client-urls: %s
        listen-peer-urls: %2$s
        log-outputs: [stderr]
        quota-backend-bytes: 900000000000000
        client-transport-security:
          auto-tls: false
        """
            .formatted(folder.resolve("data"), ANY);
    Files.writeString(folder.resolve("etcd.yaml"), file);
    Store store = open("--config-file @etcd.yaml", Map.of("ETCD_NAME", "other"));
    assertThat(Gateway.of(store).post("cluster/member/list", "{}")).contains("'name':'zürich'");
    assertThat(String.join("\n", notes)).contains("ETCD_NAME", "half of Java's heap");

    Files.writeString(
        folder.resolve("etcd.yaml"), file + "peer-transport-security: {allowed-cn: a}");
    assertThatThrownBy(() -> config("--config-file @etcd.yaml", Map.of()))
        .hasMessageContaining("etcd.yaml:10:39: peer-allowed-cn: the store does not support this");
  }

  /** Each is the harmless neighbour of a refusal below. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "--bcrypt-cost=0",
        "--bcrypt-cost=4",
        "--bcrypt-cost=31",
        "--auth-token-ttl=0",
        "--cert-file= --peer-cert-file=",
        "--cert-file=@a.pem --key-file=@a.key --listen-client-urls=http://127.0.0.1:1,https://127.0.0.1:2",
        "--cert-file=@a.pem --key-file=@a.key --listen-metrics-urls=https://127.0.0.1:1",
        "--peer-cert-file=@a.pem --peer-key-file=@a.key --peer-trusted-ca-file=@a.pem --listen-peer-urls=https://127.0.0.1:1"
      })
  void securityFlagsThatTheStoreObeysAreAccepted(String flags) {
    assertThat(config("--data-dir=@data " + flags, Map.of()).servesClients()).isTrue();
    assertThat(notes).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --force-new-cluster                          | --force-new-cluster: the store does not support this
          --peer-cert-allowed-cn=a                     | --peer-cert-allowed-cn: the store does not support this
          --auth-token jwt,pub-key=a                   | or set it to simple
          --auth-token-ttl=soon                        | --auth-token-ttl: expected a whole number
          --bcrypt-cost=32                             | expected a cost from 4 to 31
          --cert-file=a.pem                            | --cert-file: it would not be used
          --peer-cert-file=a.pem                       | --peer-cert-file: it would not be used
          --name=b                                     | --name: ETCD_NAME is set too
          --auto-tls=maybe                             | expected true or false
          --max-txn-ops=0                              | --max-txn-ops: expected a whole number of at least 1
          --auto-compaction-mode=daily                 | expected periodic or revision
          --auto-compaction-retention=soon             | --auto-compaction-retention: "soon"
          --listen-client-urls=unix://a:1              | --listen-client-urls: expected host:port
          --listen-client-urls=https://127.0.0.1:1     | TLS needs --cert-file
          --listen-peer-urls=https://127.0.0.1:1       | TLS needs --peer-cert-file
          --initial-cluster=b=http://127.0.0.1:1       | it has no member a
          --initial-cluster=a=https://127.0.0.1:1      | all peers must use TLS, or none
          --initial-cluster=a=127.0.0.1:1,a=127.0.0.1:2 | only one peer URL
          --initial-cluster=a=127.0.0.1:1 --initial-advertise-peer-urls=127.0.0.1:2 | but that member advertises
          --initial-cluster-state=old                  | expected new or existing
          --initial-cluster-state=existing             | --initial-cluster must name its members
          --data-dir=@etcd                             | has etcd's own data
          """)
  void whatTheStoreLacksOrCannotMeanStopsTheStart(String flags, String message) throws IOException {
    Files.createDirectories(folder.resolve("etcd/member/wal"));

    assertThatThrownBy(() -> config("--data-dir=@data " + flags, Map.of("ETCD_NAME", "a")))
        .hasMessageContaining(message)
        .message()
        .hasLineCount(1);
  }

  /** No value has a host's name, which would be looked up. */
  @Test
  void anyValuesGiveAConfigurationOrOneLine() {
    List<String> names =
        List.of(
            "name",
            "election-timeout",
            "listen-client-urls",
            "advertise-client-urls",
            "listen-peer-urls",
            "initial-advertise-peer-urls",
            "initial-cluster",
            "listen-metrics-urls",
            "max-txn-ops",
            "quota-backend-bytes",
            "auto-compaction-retention",
            "watch-progress-notify-interval");
    List<String> values =
        List.of(
            "",
            ",",
            "=",
            "0",
            "-1",
            "999999999999999999",
            "1ns",
            "1e99h",
            "\033",
            ANY,
            "default=" + ANY,
            "=" + ANY,
            ANY + "," + ANY,
            "https://[::1]:1",
            "http://:");
    Random random = new Random(1);
    for (int i = 0; i < 1_000; i++) {
      StringBuilder line = new StringBuilder("--data-dir=@data");
      for (int flag = random.nextInt(3); flag >= 0; flag--) {
        line.append(" --").append(names.get(random.nextInt(names.size())));
        line.append('=').append(values.get(random.nextInt(values.size())));
      }
      try {
        assertThat(config(line.toString(), Map.of()).node()).isPresent();
      } catch (IllegalArgumentException e) {
        assertThat(e.getMessage()).as("%s", line).matches("(--|with these)\\P{C}+");
      }
    }
  }

  @Test
  void aFounderLivesWhileAnotherIsMissingAndNamesIt() throws InterruptedException {
    Store early = member("a0", "new", "a0", "b1");

    assertThat(Gateway.of(early).get("/livez")).startsWith("200 ok");
    assertThat(Gateway.of(early).get("/health?serializable=true")).startsWith("200");
    assertThat(Gateway.of(early).get("/readyz")).startsWith("503");
    await(() -> early.status().problem().orElse(""), "founders [2] (b1 at " + ports.get(1) + ")");
  }

  @Test
  void foundersWaitForEachOtherIgnoreTheirListAfterwardsAndSurviveALostDisk() throws Exception {
    Store last = member("z0", "new", "z0", "a1", "b2");
    assertThat(Gateway.of(last).get("/readyz")).startsWith("503");
    last.close();

    last = member("z0", "new", "z0", "a1", "b2");
    Store first = member("a1", "new", "b2", "a1", "z0");
    member("b2", "new", "a1", "b2", "z0");
    put(last, "before");
    last.close();

    // kubeadm's upgrade leaves only the member itself in the list.
    last = member("z0", "new", "z0");
    put(last, "after");
    assertThat(last.status().self()).isEqualTo(3);
    assertThat(first.list("").join().entries()).hasSize(2);

    last.close();
    Files.move(folder.resolve("z0"), folder.resolve("lost"));
    Gateway again = Gateway.of(member("z0", "new", "z0", "a1", "b2"));
    await(() -> again.post("kv/range", "{'key':<after>}"), "'count':'1'");
  }

  @Test
  void aMemberJoinsAfterItWasAddedAndStopsWhenItIsRemoved() throws InterruptedException {
    Store first = member("a0", "new", "a0");
    Gateway operator = Gateway.of(first);
    put(first, "old");
    assertThatThrownBy(() -> member("b1", "existing", "a0", "b1"))
        .hasMessageContaining("run `etcdctl member add` first");
    Store second = join(first, "b1", "a0", "b1");
    Store third = join(first, "c2", "a0", "b1", "c2");

    third.close();
    await(() -> operator.post("cluster/member/remove", "{'ID':3}"), "member not found");
    third = member("c2", "existing", "a0", "b1", "c2");
    assertThat(third.failure().join()).startsWith("it was removed");
    third.close();

    Store successor = join(first, "d2", "a0", "b1", "d2");
    assertThat(successor.status().self()).isEqualTo(4);
    await(() -> operator.post("cluster/member/remove", "{'ID':2}"), "member not found");
    assertThat(second.failure().join()).startsWith("it was removed");
    assertThat(second.isRemoved()).isTrue();
    second.close();
    assertThat(member("b1", "existing", "a0", "b1").failure().join()).startsWith("it was removed");
    assertThat(List.of(first, successor)).noneMatch(each -> each.failure().isDone());
  }

  private Store join(Store member, String name, String... members) throws InterruptedException {
    String request = "{'peerURLs':['" + peer(name) + "']}";
    await(() -> Gateway.of(member).post("cluster/member/add", request), "already exist");
    Store joined = member(name, "existing", members);
    await(() -> Gateway.of(joined).post("kv/range", "{'key':<old>}"), "'count':'1'");
    await(() -> "voter " + joined.status().voters().contains(joined.status().self()), "true");
    return joined;
  }
}
