package io.quorate.store.clients;

import static io.quorate.store.clients.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** {@code etcdctl} with users, roles and certificates. */
@Tag("long")
@Tag("real")
class EtcdctlAccessTest {
  private static final String DENIED = "etcdserver: permission denied";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @BeforeAll
  static void needsEtcdctl() {
    Programs.assumeOnPath("etcdctl");
  }

  /** Anna may write under /net/, and read /shared. */
  private static void enableAuth(Etcdctl etcdctl, String annasOptions) throws Exception {
    assertThat(etcdctl.error("auth enable")).contains("root user does not exist");
    etcdctl.run("user add root:secret");
    etcdctl.run("user add " + annasOptions);
    etcdctl.run("role add net");
    etcdctl.run("role grant-permission net --prefix readwrite /net/");
    etcdctl.run("role grant-permission net read /shared");
    etcdctl.run("user grant-role anna net");
    assertThat(etcdctl.run("auth enable")).isEqualTo("Authentication Enabled");
  }

  @Test
  void usersHaveTheRightsOfTheirRoles() throws Exception {
    try (StoreProcesses store = new StoreProcesses(folder, 1, "request-timeout: 60s")) {
      Etcdctl nobody = Etcdctl.of(folder, store.endpoint(1));
      Etcdctl root = nobody.with("--user=root:secret");
      Etcdctl anna = nobody.with("--user=anna:word");
      enableAuth(nobody, "anna:word");

      assertThat(root.run("user list")).isEqualTo("anna\nroot");
      assertThat(root.run("role get net")).contains("[/net/, /net0) (prefix /net/)", "/shared");
      assertThat(anna.run("user get anna")).isEqualTo("User: anna\nRoles: net");
      assertThat(anna.run("lock /net/lock --ttl=600 echo mine")).isEqualTo("mine");
      assertThat(anna.run("get /shared")).isEmpty();
      for (String command :
          List.of("put /shared 1", "get --prefix /", "user list", "member remove 1", "defrag")) {
        assertThat(anna.error(command)).as(command).contains(DENIED);
      }
      assertThat(anna.error("snapshot save stolen.db")).contains(DENIED);
      assertThat(anna.error("watch /other")).contains(DENIED);
      assertThat(nobody.error("get /shared")).contains("etcdserver: user name is empty");
      assertThat(nobody.error("--user=anna:guess get /shared")).contains("authentication failed");

      root.run("role revoke-permission net /shared");
      assertThat(anna.error("get /shared")).contains(DENIED);
      root.run("user delete anna");
      assertThat(anna.error("get /net/a")).contains("authentication failed");
    }
  }

  /**
   * etcd has lost users in a restart (etcd-io/etcd#14355), ended watches whose token it forgot
   * (#11954) or no longer needed (#13577), and kept leases after root's password changed (#13975).
   */
  @Test
  void watchesAndLeasesOutlastRestartsAndChangesOfAuth() throws Exception {
    try (StoreProcesses store = new StoreProcesses(folder, 1, "request-timeout: 60s")) {
      Etcdctl nobody = Etcdctl.of(folder, store.endpoint(1));
      Etcdctl anna = nobody.with("--user=anna:word");
      enableAuth(nobody, "anna:word");
      try (Program watch = anna.start("watch --prefix /net/ --rev=1")) {
        anna.run("put /net/a first");
        watch.awaitOutput("first");
        store.restartAll();
        anna.run("put /net/a second");
        watch.awaitOutput("second");

        nobody
            .start("--user=root:secret user passwd root --interactive=false")
            .reading("new\n")
            .succeeds();
        eventually(() -> anna.run("put /net/leased 1 --lease=" + anna.grant(3)));
        watch.awaitOutput("DELETE\n/net/leased");

        nobody.run("--user=root:new auth disable");
        store.restartAll();
        nobody.run("put /net/a third");
        watch.awaitOutput("third");
      }
    }
  }

  @Test
  void certificatesAdmitAndNameClientsAndAreRenewedWithoutARestart() throws Exception {
    Programs.assumeOnPath("openssl");
    issueAll("old");
    issueAll("new");
    install("old");
    String tls = "client-tls: {certificate: server.pem, key: server.key, trust: ca.pem}";
    try (StoreProcesses store = new StoreProcesses(folder, 1, "request-timeout: 60s\n" + tls)) {
      Etcdctl etcdctl = Etcdctl.of(folder, "https://" + store.address(1));
      Etcdctl anna = etcdctl.with("--cacert=old/ca.pem --cert=old/anna.pem --key=old/anna.key");
      enableAuth(anna, "anna --no-password");

      assertThat(anna.run("put /net/a first")).isEqualTo("OK");
      assertThat(anna.error("put /other 1")).contains(DENIED);
      assertThat(anna.run("--user=root:secret put /other 1")).isEqualTo("OK");
      assertThat(anna.run("member list")).contains("https://" + store.address(1));
      assertRefused(etcdctl.with("--cacert=old/ca.pem"));
      assertRefused(etcdctl.with("--cacert=old/ca.pem --cert=new/anna.pem --key=new/anna.key"));
      assertRefused(Etcdctl.of(folder, store.endpoint(1)));

      try (Program watch = anna.start("watch /net/a --rev=1")) {
        watch.awaitOutput("first");
        install("new");
        etcdctl.run("--cacert=new/ca.pem --cert=new/anna.pem --key=new/anna.key put /net/a second");
        watch.awaitOutput("second");
      }
      assertRefused(etcdctl.with("--cacert=new/ca.pem --cert=old/anna.pem --key=old/anna.key"));
    }
  }

  /** The client keeps trying to connect until its deadline. */
  private static void assertRefused(Etcdctl etcdctl) throws Exception {
    assertThat(etcdctl.error("--command-timeout=1s member list")).contains("deadline exceeded");
  }

  /** An authority, and its certificates for the server and for Anna. */
  private void issueAll(String name) throws Exception {
    Path place = Files.createDirectory(folder.resolve(name));
    String request =
        "openssl req -x509 -noenc -newkey ec -pkeyopt ec_paramgen_curve:P-256 -keyout %1$s.key -out %1$s.pem -subj /O=%2$s/CN=%1$s";
    String signed =
        " -CA ca.pem -CAkey ca.key -addext basicConstraints=CA:FALSE -addext subjectAltName=IP:127.0.0.1";
    Program.start(place, request.formatted("ca", name)).succeeds();
    Program.start(place, request.formatted("server", name) + signed).succeeds();
    Program.start(place, request.formatted("anna", name) + signed).succeeds();
  }

  private void install(String name) throws Exception {
    for (String file : List.of("ca.pem", "server.pem", "server.key")) {
      Files.copy(
          folder.resolve(name).resolve(file),
          folder.resolve(file),
          StandardCopyOption.REPLACE_EXISTING);
    }
  }
}
