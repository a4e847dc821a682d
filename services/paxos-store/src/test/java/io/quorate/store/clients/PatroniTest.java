package io.quorate.store.clients;

import static io.quorate.store.clients.Eventually.eventually;
import static io.quorate.store.clients.Jetcd.bytes;
import static io.quorate.store.clients.Jetcd.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.etcd.jetcd.Client;
import io.quorate.fixture.Programs;
import io.quorate.store.LocalCluster;
import io.quorate.trunk.config.Address;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Patroni chooses PostgreSQL's primary by a lease in the store, which it reaches by JSON. */
@Tag("long")
@Tag("real")
class PatroniTest {
  private static final Path VERSIONS = Path.of("/usr/lib/postgresql");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private final List<Address> addresses = LocalCluster.freeAddresses(4);

  @Test
  void theReplicaTakesOverWhenThePrimaryDiesTogetherWithTheStoresLeader() throws Exception {
    Programs.assumeOnPath("patroni", "psql", "setpriv");
    assumeTrue(postgres().isPresent(), "the PostgreSQL server is not installed");
    try (StoreProcesses store = new StoreProcesses(folder, 3, "request-timeout: 60s");
        Patroni first = start(0, store)) {
      eventually(() -> sql(0, "create table if not exists ports as select 'one' as name"));
      try (Patroni _ = start(1, store)) {
        eventually(() ->
            assertThat(sql(1, "select name, pg_is_in_recovery() from ports")).isEqualTo("one|t"));
        assertThat(primary(store)).isEqualTo("node0");

        first.kill();
        store.kill(store.leader());

        eventually(() -> sql(1, "insert into ports values ('two')"));
        assertThat(sql(1, "select name from ports order by name")).isEqualTo("one\ntwo");
        assertThat(primary(store)).isEqualTo("node1");
      }
    }
  }

  private static Optional<Path> postgres() throws IOException {
    if (!Files.isDirectory(VERSIONS)) {
      return Optional.empty();
    }
    try (Stream<Path> versions = Files.list(VERSIONS)) {
      return versions
          .map(each -> each.resolve("bin"))
          .filter(each -> Files.exists(each.resolve("initdb")))
          .max(Comparator.naturalOrder());
    }
  }

  /** Closing it kills Patroni, and the server that Patroni has detached from itself. */
  private record Patroni(Program program, Path data) implements AutoCloseable {
    @Override
    public void close() throws IOException {
      kill();
    }

    void kill() throws IOException {
      program.close();
      Path pidFile = data.resolve("postmaster.pid");
      if (Files.exists(pidFile)) {
        long pid = Long.parseLong(Files.readAllLines(pidFile).getFirst().replace("-", ""));
        ProcessHandle.of(pid).ifPresent(Program::kill);
        Files.deleteIfExists(pidFile);
      }
    }
  }

  private Patroni start(int node, StoreProcesses store) throws IOException {
    Path home = Files.createDirectory(folder.resolve("node" + node));
    Files.writeString(
        home.resolve("patroni.yaml"),
        """
        scope: test
        name: node%1$d
        watchdog: {mode: "off"}
        etcd3: {hosts: "%2$s"}
        restapi: {listen: "%3$s", connect_address: "%3$s"}
        bootstrap:
          dcs: {ttl: 20, loop_wait: 1, retry_timeout: 9}
          initdb: [no-sync, auth: trust]
        postgresql:
          listen: "%4$s"
          connect_address: "%4$s"
          data_dir: "%5$s/data"
          pgpass: "%5$s/pgpass"
          bin_dir: "%6$s"
          basebackup: [no-sync, checkpoint: fast]
          parameters: {unix_socket_directories: "", fsync: "off", shared_buffers: 8MB, dynamic_shared_memory_type: mmap}
          authentication:
            superuser: {username: postgres}
            replication: {username: replicator, password: secret}
        """
            .formatted(
                node,
                store.endpoints().replace("http://", ""),
                addresses.get(2 + node),
                addresses.get(node),
                home,
                postgres().orElseThrow()));
    String asUser = "";
    if (Program.isRoot()) { // PostgreSQL refuses to run as root.
      Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx--x--x"));
      Files.setOwner(
          home,
          home.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("postgres"));
      asUser = "setpriv --reuid=postgres --regid=postgres --clear-groups ";
    }
    return new Patroni(Program.start(home, asUser + "patroni patroni.yaml"), home.resolve("data"));
  }

  private String sql(int node, String statement) throws Exception {
    String psql =
        "psql -XAt -v ON_ERROR_STOP=1 -U postgres -h 127.0.0.1 -p " + addresses.get(node).port();
    return Program.start(folder, psql).reading(statement).succeeds();
  }

  private static String primary(StoreProcesses store) throws Exception {
    try (Client client = Jetcd.connect(store.endpoint(store.leader()))) {
      return text(
          client
              .getKVClient()
              .get(bytes("/service/test/leader"))
              .get()
              .getKvs()
              .getFirst()
              .getValue());
    }
  }
}
