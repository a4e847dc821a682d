package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Programs;
import io.quorate.fixture.ReservedPorts;
import io.quorate.store.Store;
import io.quorate.store.StoreConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies Debian's etcd. */
@Tag("real")
final class StoreImportTest {

  @TempDir private Path folder;

  private String endpoint = "";
  private Runnable stopEtcd = () -> {};

  @BeforeEach
  void needPrograms() {
    Programs.assumeOnPath("etcd", "etcdctl", "openssl");
  }

  @AfterEach
  void stop() {
    stopEtcd.run();
  }

  private void startEtcd(String scheme, String options, String clientOptions) throws Exception {
    endpoint = scheme + "://" + ReservedPorts.takeAddress();
    String line =
        "exec etcd --data-dir etcd --heartbeat-interval 10 --election-timeout 100 --listen-peer-urls http://127.0.0.1:0 --listen-client-urls %1$s --advertise-client-urls %1$s %2$s >etcd.log 2>&1"
            .formatted(endpoint, options);
    Process etcd = new ProcessBuilder("sh", "-c", line).directory(folder.toFile()).start();
    stopEtcd = () -> etcd.destroyForcibly().onExit().join();
    while (shell("etcdctl --dial-timeout 200ms get a " + clientOptions).exitCode() != 0) {
      assertThat(etcd.isAlive()).as(Files.readString(folder.resolve("etcd.log"))).isTrue();
    }
  }

  private Invocation shell(String script) throws IOException, InterruptedException {
    return Invocation.of(
        folder, List.of("sh", "-ec", "export ETCDCTL_ENDPOINTS=" + endpoint + "\n" + script));
  }

  private String run(String script) throws IOException, InterruptedException {
    Invocation done = shell(script);
    assertThat(done.exitCode()).as(done.err()).isZero();
    return done.out();
  }

  private Invocation importing(Object... options) {
    return Invocation.of(
        Stream.concat(Stream.of("store", "import", endpoint), Stream.of(options)).toArray());
  }

  private String allKeys() throws IOException, InterruptedException {
    return run("etcdctl get --prefix '' -w json").replaceFirst("\"header\":\\{[^}]*}", "");
  }

  @Test
  void keysOfSeveralPagesKeepTheirRevisionsVersionsAndLeases() throws Exception {
    startEtcd("http", "", "");
    String lease = run("etcdctl lease grant 3600").split(" ", -1)[1];
    run(
        """
        { echo; seq 100 | sed 's/.*/put key-& value-&/'; echo; echo; } | etcdctl txn
        etcdctl put key-7 again
        etcdctl put "$(printf '\\377\\376')" ''
        head -c 1000000 /dev/zero | etcdctl put large
        etcdctl put leased up --lease %s
        etcdctl del key-9
        etcdctl snapshot save etcd.db
        """
            .formatted(lease));
    String original = allKeys();
    Path data = folder.resolve("imported");

    assertThat(Invocation.of("store", "restore", folder.resolve("etcd.db"), "--data", data).err())
        .hasLineCount(1)
        .contains("it is a snapshot of etcd", "quorate store import");
    Invocation imported = importing("--data", data);
    assertThat(imported.field("keys")).isEqualTo("102");
    assertThat(imported.out()).contains("are not copied");
    try (Store store = Store.open(StoreConfig.of(data))) {
      endpoint = store.endpoint();
      assertThat(allKeys()).isEqualTo(original);
      assertThat(run("etcdctl lease timetolive --keys " + lease))
          .contains("TTL(3600s)", "[leased]");
      assertThat(shell("etcdctl watch key-7 --rev 8").err()).contains("compacted");
    }
  }

  @Test
  void anEtcdWithTlsAndUsersIsCopiedToABackup() throws Exception {
    // With users, etcd's gateway refuses a client certificate that has a common name.
    run(
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem -out cert.pem -subj /O=test -addext subjectAltName=IP:127.0.0.1 2>&1");
    String tls = "--cacert cert.pem --cert cert.pem --key key.pem";
    startEtcd(
        "https",
        "--cert-file cert.pem --key-file key.pem --trusted-ca-file cert.pem --client-cert-auth",
        tls);
    run(
        "for call in 'put a 1' 'user add root:se:cret' 'auth enable'; do etcdctl $call %s; done"
            .formatted(tls));
    Path cert = folder.resolve("cert.pem");
    Path backup = folder.resolve("etcd.backup");
    Path password = Files.writeString(folder.resolve("password"), "se:cret\n");
    List<Object> secure =
        List.of(
            "--out", backup, "--cacert", cert, "--cert", cert, "--key", folder.resolve("key.pem"));

    assertThat(importing("--out", backup).err()).hasLineCount(1).contains("TLS has failed");
    assertThat(importing(secure.toArray()).err()).hasLineCount(1).contains("with --user");
    assertThat(importing(with(secure, "--user", "root:wrong")).err())
        .hasLineCount(1)
        .contains("authentication failed");
    assertThat(importing(with(secure, "--user", "root", "--password-file", password)).field("keys"))
        .isEqualTo("1");
    assertThat(
            Invocation.of("store", "restore", backup, "--data", folder.resolve("new"))
                .field("keys"))
        .isEqualTo("1");
  }

  @Test
  void authenticationStaysOnWithTheImportingUserAsRoot() throws Exception {
    startEtcd("http", "--bcrypt-cost 4", "");
    run(
        """
        etcdctl put secret hunter2
        etcdctl user add root:former
        etcdctl user add copier:its-own
        etcdctl role add all
        etcdctl role grant-permission all --prefix read ''
        etcdctl user grant-role copier all
        etcdctl auth enable
        """);
    Path data = folder.resolve("imported");

    assertThat(importing("--data", data, "--user", "copier:its-own").exitCode()).isZero();

    try (Store store = Store.open(StoreConfig.of(data))) {
      endpoint = store.endpoint();
      assertThat(shell("etcdctl get secret").err()).contains("user name is empty");
      String patient = "etcdctl --dial-timeout 5m --command-timeout 5m --user ";
      assertThat(shell(patient + "root:former get secret").err()).contains("authentication failed");
      assertThat(run(patient + "root:its-own get secret")).contains("hunter2");
      assertThat(run(patient + "copier:its-own user list")).isEqualTo("copier\nroot\n");
    }
  }

  @Test
  void aStoreThatKnowsItsUserByACertificateNeedsAPasswordForTheNewRoot() throws Exception {
    run(
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem -out cert.pem -subj /CN=root -addext subjectAltName=IP:127.0.0.1 2>&1");
    Path cert = folder.resolve("cert.pem");
    Path key = folder.resolve("key.pem");
    Path data = folder.resolve("imported");
    try (Store source = Store.open(StoreConfig.temporary().withTls(cert, key, cert))) {
      endpoint = source.endpoint();
      run(
          "for call in 'user add root:r' 'auth enable'; do etcdctl $call --cacert cert.pem --cert cert.pem --key key.pem; done");

      Invocation refused =
          importing("--data", data, "--cacert", cert, "--cert", cert, "--key", key);

      assertThat(refused.err()).contains("authentication is on", "--user");
      assertThat(refused.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
      assertThat(data).doesNotExist();
    }
  }

  private static Object[] with(List<Object> options, Object... more) {
    return Stream.concat(options.stream(), Stream.of(more)).toArray();
  }
}
