package io.quorate.store.clients;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static io.quorate.store.clients.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.base.json.JsonText;
import io.quorate.fixture.Programs;
import io.quorate.store.Gateway;
import io.quorate.store.Store;
import io.quorate.store.StoreConfig;
import io.quorate.store.proto.LeaseId;
import io.quorate.store.proto.LeaseResponse;
import io.quorate.store.proto.LockRequest;
import io.quorate.store.proto.PutRequest;
import io.quorate.store.proto.RangeResponse;
import io.quorate.store.proto.TxnResponse;
import io.quorate.store.proto.WatchCreateRequest;
import io.quorate.store.proto.WatchRequest;
import io.quorate.store.proto.WatchResponse;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * gRPC's own libraries against our framing. The scripts for Python and Node read a call from each
 * line, and print its status and then either its answers in base64 or the error's text.
 */
@Tag("long")
@Tag("real")
final class GrpcClientsTest {

  private static final int PATIENCE_MS = 120_000;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @AutoClose private final Store store = Store.open(StoreConfig.temporary());

  /**
   * One line for a script.
   *
   * @param answers 0 for a unary call; otherwise it takes so many at most, and then cancels
   */
  private static String call(
      String path, int answers, int timeoutMs, boolean gzip, Message... requests) {
    List<String> encoded =
        Stream.of(requests)
            .map(each -> Base64.getEncoder().encodeToString(each.toByteArray()))
            .toList();
    return JsonText.write(
        Map.of(
            "path",
            path,
            "answers",
            answers,
            "timeoutMs",
            timeoutMs,
            "gzip",
            gzip,
            "requests",
            encoded));
  }

  private static String call(String method, int answers, Message... requests) {
    return call("/etcdserverpb." + method, answers, PATIENCE_MS, false, requests);
  }

  private static List<byte[]> answers(String line) {
    assertThat(line.split(" ", 2)[0]).as("%.200s", line).isEqualTo("0");
    return Stream.of(line.split(" ")).skip(1).map(Base64.getDecoder()::decode).toList();
  }

  private String script(String name) throws Exception {
    try (InputStream text = Objects.requireNonNull(getClass().getResourceAsStream(name))) {
      Files.copy(text, folder.resolve(name));
    }
    return name;
  }

  private String address() {
    return store.endpoint().substring("http://".length());
  }

  @Test
  void python() throws Exception {
    assumeTrue(
        Files.exists(Path.of("/usr/lib/python3/dist-packages/grpc")),
        "python3-grpcio is not installed");
    check(List.of("/usr/bin/python3", script("grpc_calls.py"), address()));
  }

  @Test
  void node() throws Exception {
    Programs.assumeOnPath("node");
    Path library =
        Path.of(System.getProperty("quorate.root"), "build/node-clients").toAbsolutePath();
    assumeTrue(
        Files.exists(library.resolve("node_modules/@grpc/grpc-js")),
        "@grpc/grpc-js is not installed; ./test --long --install does that");
    check(List.of("node", script("grpc-calls.mjs"), address(), library.toString()));
  }

  private void check(List<String> client) throws Exception {
    byte[] noise = new byte[1_400 << 10];
    new Random(49).nextBytes(noise);
    ByteString value = ByteString.copyFrom(noise);
    PutRequest put = PutRequest.newBuilder().setKey(copyFromUtf8("/k/1")).setValue(value).build();
    long holder = store.grant(Duration.ofHours(1)).get();
    LeaseId waiter = LeaseId.newBuilder().setID(store.grant(Duration.ofHours(1)).get()).build();
    Gateway.of(store).post("lock/lock", "{'name':</lock>,'lease':" + holder + "}");
    LockRequest lock =
        LockRequest.newBuilder().setName(copyFromUtf8("/lock")).setLease(waiter.getID()).build();
    WatchCreateRequest.Builder watch =
        WatchCreateRequest.newBuilder().setKey(put.getKey()).setStartRevision(1);
    List<String> calls =
        List.of(
            call("KV/Put", 0, put),
            call("KV/Put", 0, put.toBuilder().setKey(copyFromUtf8("/k/2")).build()),
            call("KV/Range", 0, Nuisances.range("/k/").build()),
            call("KV/Txn", 0, Nuisances.writingAndReading("/k/")),
            call("Watch/Watch", 2, WatchRequest.newBuilder().setCreateRequest(watch).build()),
            call("Lease/LeaseKeepAlive", 9, waiter, waiter, waiter),
            call("KV/Range", 0, Nuisances.range("/k/").setRevision(99).build()),
            call("KV/Put", 0, Nuisances.put("/k/3", 3 << 20)),
            call("KV/Other", 0, put),
            call("/etcdserverpb.KV/Put", 0, PATIENCE_MS, true, Nuisances.put("/k/3", 10_000)),
            call("/v3lockpb.Lock/Lock", 0, 500, false, lock),
            call("KV/Range", 0, Nuisances.range("/k/").setCountOnly(true).build()));

    Iterator<String> lines =
        new Program(folder, client).reading(String.join("\n", calls)).succeeds().lines().iterator();

    assertThat(answers(lines.next())).hasSize(1);
    assertThat(answers(lines.next())).hasSize(1);
    RangeResponse range = RangeResponse.parseFrom(answers(lines.next()).getFirst());
    assertThat(range.getKvsList()).hasSize(2).allMatch(each -> each.getValue().equals(value));
    TxnResponse txn = TxnResponse.parseFrom(answers(lines.next()).getFirst());
    assertThat(txn.getResponses(1).getResponseRange().getKvsList().equals(range.getKvsList()))
        .isTrue();
    WatchResponse events = WatchResponse.parseFrom(answers(lines.next()).get(1));
    assertThat(events.getEvents(0).getKv().equals(range.getKvs(0))).isTrue();
    List<byte[]> renewals = answers(lines.next());
    assertThat(renewals).hasSize(3);
    assertThat(LeaseResponse.parseFrom(renewals.getLast()).getTTL()).isEqualTo(3_600);
    assertThat(lines.next())
        .isEqualTo("11 etcdserver: mvcc: required revision is a future revision");
    assertThat(lines.next()).startsWith("8 grpc: received message larger than max");
    assertThat(lines.next()).startsWith("12 unknown method");
    assertThat(lines.next()).startsWith("12 grpc: compressed messages are not supported");
    assertThat(lines.next()).startsWith("4 ");
    assertThat(RangeResponse.parseFrom(answers(lines.next()).getFirst()).getCount()).isEqualTo(2);
    eventually(() -> assertThat(store.list("/lock/").get().entries()).hasSize(1));
  }

  /** The other tests with etcdctl have short messages. */
  @Test
  void go() throws Exception {
    Programs.assumeOnPath("etcdctl");
    Etcdctl etcdctl = Etcdctl.of(folder, store.endpoint());
    String value =
        new Random(49)
            .ints(1_400 << 10, 'a', 'z')
            .mapToObj(Character::toString)
            .collect(Collectors.joining());

    etcdctl.start("put /k").reading(value).succeeds();

    assertThat(etcdctl.run("get /k --print-value-only").equals(value)).isTrue();
    assertThat(etcdctl.run("put /k short --prev-kv").endsWith(value)).isTrue();
    assertThat(etcdctl.start("put /k").reading("v".repeat(1_600 << 10)).fails())
        .contains("request is too large");
    try (Program watch = etcdctl.start("watch /k --rev=1")) {
      eventually(() -> assertThat(watch.output().endsWith(value + "\nPUT\n/k\nshort")).isTrue());
    }
  }
}
