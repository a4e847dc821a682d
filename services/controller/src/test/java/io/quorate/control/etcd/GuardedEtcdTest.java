package io.quorate.control.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.json.JsonText;
import io.quorate.control.server.ControlConfig;
import io.quorate.control.server.ControlServer;
import io.quorate.control.store.ServerProcess;
import io.quorate.fixture.Programs;
import io.quorate.fixture.ReservedPorts;
import io.quorate.store.Store;
import io.quorate.store.StoreConfig;
import io.quorate.store.StoreWatch;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.ConfigValue;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Controllers on stores that have users, certificates or little room. */
@Timeout(600)
@Tag("real")
final class GuardedEtcdTest {

  private final List<AutoCloseable> opened = new ArrayList<>();
  private final List<String> log = new CopyOnWriteArrayList<>();
  private final String address = ReservedPorts.takeAddress();
  private final HttpClient http = HttpClient.newHttpClient();
  @TempDir private Path folder;

  @AfterEach
  void close() throws Exception {
    http.shutdownNow();
    for (AutoCloseable each : opened.reversed()) {
      each.close();
    }
  }

  private void startEtcd(String scheme, String options) {
    String peers = "http://" + ReservedPorts.takeAddress();
    String command =
        "%1$s --data-dir=%2$s --listen-client-urls=%3$s --advertise-client-urls=%3$s --listen-peer-urls=%4$s --initial-advertise-peer-urls=%4$s --initial-cluster=default=%4$s %5$s"
            .formatted(
                Programs.require("etcd", "etcd-server"),
                folder.resolve("data"),
                scheme + address,
                peers,
                options);
    opened.add(new ServerProcess(folder, List.of(command.split(" +", -1))));
  }

  /** Repeats a command until it succeeds, since the server may be starting. */
  private void run(String command) throws Exception {
    while (new ProcessBuilder(command.split(" +", -1))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("tool.log").toFile())
            .start()
            .waitFor()
        != 0) {
      Thread.sleep(200);
    }
  }

  /** The user net may read and write the prefix, and no more. */
  private void addUsers(String connection) throws Exception {
    for (String words :
        List.of(
            "user add root:r",
            "user grant-role root root",
            "user add net:secret",
            "role add net",
            "role grant-permission net --prefix readwrite /quorate/",
            "user grant-role net net",
            "auth enable")) {
      run(
          Programs.require("etcdctl", "etcd-client")
              + " --command-timeout=60s "
              + connection
              + " "
              + words);
    }
  }

  private ControlServer start(ControlConfig config) throws Exception {
    ControlServer server = ControlServer.open(config.withLog(log::add));
    opened.add(server);
    server.ready().get();
    return server;
  }

  private ControlServer start(String settings) throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("store.yaml"), "{endpoints: ['" + address + "']" + settings + "}");
    return start(ControlConfig.of(new EtcdKind().configure(ConfigValue.read(file))));
  }

  /** A store that does not answer in time is asked again. */
  private HttpResponse<String> call(ControlServer server, String method, String path, String body)
      throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(server.endpoint() + path))
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
    return answer.body().contains("has not answered") ? call(server, method, path, body) : answer;
  }

  private HttpResponse<String> createRouters(ControlServer server, int count) throws Exception {
    String router = "{\"description\":\"" + "d".repeat(255) + "\"}";
    return call(
        server,
        "POST",
        "/v2.0/routers",
        "{\"routers\":" + Collections.nCopies(count, router) + "}");
  }

  /** Returns the paths of the routers that have filled the store. */
  private List<String> fill(ControlServer server) throws Exception {
    for (int count : List.of(100, 10, 1)) {
      HttpResponse<String> answer;
      do {
        answer = createRouters(server, count);
      } while (answer.statusCode() == 201);
      assertThat(answer.body()).contains("the store refuses the change");
    }
    assertThat(log).anyMatch(line -> line.matches("the store refuses changes: .*space exceeded"));
    return JsonText.object(call(server, "GET", "/v2.0/routers?fields=id", "").body())
        .objects("routers")
        .stream()
        .map(each -> "/v2.0/routers/" + each.text("id"))
        .toList();
  }

  private void assertDeletes(ControlServer server, List<String> paths) throws Exception {
    for (String path : paths) {
      assertThat(call(server, "GET", path, "").statusCode()).isEqualTo(200);
      assertThat(call(server, "DELETE", path, "").statusCode()).isEqualTo(204);
      assertThat(call(server, "GET", path, "").statusCode()).isEqualTo(404);
    }
  }

  @Test
  void onItsOwnFullStoreARestartedControllerJoinsAndDeletionsMakeRoom() throws Exception {
    ControlConfig config =
        ControlConfig.of(StoreConfig.of(folder).withoutClients().withMemoryBytes(400_000));
    ControlServer first = start(config);
    List<String> routers = fill(first);
    first.close();

    ControlServer second = start(config.withName("second"));
    assertThat(call(second, "GET", "/v2.0/controllers", "").body()).contains("second");
    assertDeletes(second, routers.subList(0, 30));

    assertThat(createRouters(second, 1).statusCode()).isEqualTo(201);
  }

  @Test
  @Tag("long")
  void whileEtcdsAlarmIsOnReadsAndDeletionsWorkAlsoAfterARestart() throws Exception {
    startEtcd("http://", "--quota-backend-bytes=1000000");
    ControlServer first = start("");
    List<String> routers = fill(first);
    assertDeletes(first, routers.subList(0, 3));
    first.close();

    ControlServer second = start("");

    assertDeletes(second, routers.subList(3, 6));
    assertThat(call(second, "GET", routers.getFirst(), "").statusCode()).isEqualTo(404);
    assertThat(call(second, "GET", "/v2.0/security-groups", "").statusCode()).isEqualTo(200);
    assertThat(call(second, "GET", "/healthcheck", "").body()).contains("STORE_REFUSES");
  }

  @Test
  void aSharedStoreKeepsTheHistoryOfItsOtherUsersEvenWhenItIsFull() throws Exception {
    Store store =
        Store.open(
            StoreConfig.of(folder.resolve("data"))
                .withListen(Address.parse(address))
                .withMemoryBytes(400_000));
    opened.add(store);
    long first = store.put("/other", new byte[1]).get();

    var _ = fill(start(""));

    try (StoreWatch watch = store.watch("/other", first)) {
      assertThat(watch.next().get()).hasSize(1);
    }
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(booleans = {true, false})
  void aCertificateIsTheUserWithOrWithoutEtcdsGateway(boolean hasGateway) throws Exception {
    run(
        Programs.require("openssl", "openssl")
            + " req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout net.key -out net.pem -subj /CN=net -addext subjectAltName=IP:127.0.0.1");
    startEtcd(
        "https://",
        "--client-cert-auth --cert-file=%1$s.pem --trusted-ca-file=%1$s.pem --key-file=%1$s.key --enable-grpc-gateway=%2$s"
            .formatted(folder.resolve("net"), hasGateway));
    addUsers("--endpoints=https://" + address + " --cacert=net.pem --cert=net.pem --key=net.key");

    ControlServer server = start(", tls: {trust: net.pem, certificate: net.pem, key: net.key}");

    assertThat(createRouters(server, 1).statusCode()).isEqualTo(201);
  }
}
