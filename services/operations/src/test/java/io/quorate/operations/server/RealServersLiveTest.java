package io.quorate.operations.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Patience;
import io.quorate.fixture.Programs;
import io.quorate.operations.server.RecipeFabric.Connection;
import io.quorate.operations.server.RecipeFabric.Outcome;
import io.quorate.ovs.Live;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The recipes' servers do in deterministic mode what they do on one machine. A mistake here would
 * be the same on all hosts, so only a client can notice the mistake.
 */
@Tag("long")
@Live(openVSwitch = true, programs = "curl")
final class RealServersLiveTest {

  private static final String REDIS = "redis-cli -h 10.0.0.100 ";
  private static final String PSQL = "env PGPASSWORD=example psql -h 10.0.0.100 -U postgres -XAt ";
  private static final String CURL = "curl --insecure --silent --show-error ";
  private static final String PAGE = "https://10.0.0.100/timetable ";

  /** V8 starts to collect garbage in other threads after about eight seconds. */
  private static final int NODE_SECONDS = 20;

  @TempDir private Path folder;

  @BeforeAll
  static void needsTheNewestRevision() {
    RecipeFabric.assumeNewestRevision();
  }

  @Test
  void redisShowsItsFolderRewritesItsJournalAndEndsAnEndlessScript() throws IOException {
    var _ = Programs.require("redis-server", "redis-server");
    try (RecipeFabric redis = new RecipeFabric("redis")) {
      assertThat(redis.sh(REDIS + "config get dir")).endsWith("\n/run/quorate-server/files");
      assertJournalIsRewritten(redis);
      assertEndlessScriptIsKilled(redis);
      redis.crash("h2");
      assertThat(redis.sh(REDIS + "get tide")).isEqualTo("high");
      redis.assertAllHostsAgree();
    }
  }

  /** A child writes the new journal, and the parent finds that file by the child's process id. */
  private static void assertJournalIsRewritten(RecipeFabric redis) {
    assertThat(redis.sh(REDIS + "set tide high")).isEqualTo("OK");
    assertThat(redis.sh(REDIS + "config set appendonly yes")).isEqualTo("OK");
    Patience.until(
        "the rewrite does not end",
        () -> redis.sh(REDIS + "info persistence").contains("aof_rewrite_in_progress:0"));
    assertThat(redis.sh(REDIS + "info persistence"))
        .contains("aof_rewrites:1", "aof_last_bgrewrite_status:ok");
  }

  private static void assertEndlessScriptIsKilled(RecipeFabric redis) throws IOException {
    try (Connection looping = redis.connect();
        Connection other = redis.connect()) {
      assertThat(other.ask("CONFIG SET busy-reply-threshold 200")).isEqualTo("+OK");
      looping.send("EVAL 'repeat until false' 0");
      Patience.until("Redis is not busy", () -> redis.sh(REDIS + "ping").startsWith("BUSY"));
      assertThat(other.ask("SCRIPT KILL")).isEqualTo("+OK");
      assertThat(looping.lines().readLine()).contains("Script killed");
    }
  }

  /** The client names the backend by its process id, and the postmaster signals that process. */
  @Test
  void ctrlCInPsqlUndoesAStatement() throws IOException {
    var _ = Programs.require("pg_ctlcluster", "postgresql");
    Path pid = folder.resolve("pid");
    String update = "-c 'update stock set count = 0 returning pg_sleep(200)'";
    String sleepers = "-c \"select count(*) from pg_stat_activity where wait_event = 'PgSleep'\"";
    try (RecipeFabric postgres = new RecipeFabric("postgresql")) {
      String create = PSQL + "-c 'create table stock as select 12 as count'";
      Patience.until("PostgreSQL does not start", () -> postgres.attempt("c1", create).isSuccess());
      CompletableFuture<Outcome> psql =
          CompletableFuture.supplyAsync(
              () -> postgres.attempt("c2", "echo $$ >%s; exec %s".formatted(pid, PSQL + update)),
              Thread.ofPlatform()::start);
      Patience.until("no statement sleeps", () -> postgres.sh(PSQL + sleepers).equals("1"));

      var _ = postgres.sh("kill -INT " + Files.readString(pid));

      assertThat(psql.join().printed()).contains("canceling statement due to user request");
      assertThat(postgres.sh(PSQL + "-c 'table stock'")).isEqualTo("12");
      postgres.assertAllHostsAgree();
    }
  }

  /**
   * An ETag of nginx is the file's length and time. With the option KTLS, nginx leaves encryption
   * to a kernel that accepts the keys, so curl gets a page only if the library has refused them.
   */
  @Test
  void nginxServesAReplacedFileAndEncryptsItDespiteKernelTls() throws IOException {
    var _ = Programs.require("nginx", "nginx-light");
    String configuration = Files.readString(RecipeFabric.file("nginx", "nginx.conf"));
    Files.writeString(
        folder.resolve("nginx.conf"),
        configuration.replace("server {", "server { ssl_conf_command Options KTLS;"));
    Path serve = Files.copy(RecipeFabric.file("nginx", "serve"), folder.resolve("serve"));
    String ifChanged = CURL + PAGE + "-w %{http_code} --etag-compare " + folder.resolve("etag");
    try (RecipeFabric nginx = new RecipeFabric("nginx", serve.toString())) {
      var _ = nginx.sh("echo 08:15 | " + CURL + PAGE + "-T -");
      assertThat(nginx.sh(CURL + PAGE + "--etag-save " + folder.resolve("etag")))
          .isEqualTo("08:15");
      awaitServerSeconds(nginx, PAGE, 1);
      assertThat(nginx.sh(ifChanged)).isEqualTo("304");

      var _ = nginx.sh("echo 09:40 | " + CURL + PAGE + "-T -");

      assertThat(nginx.sh(ifChanged)).isEqualTo("09:40\n200");
      nginx.assertAllHostsAgree();
    }
  }

  @Test
  void nodeOutlivesItsGarbageCollectionsAndACrash() throws IOException {
    var _ = Programs.require("node", "nodejs");
    String client = RecipeFabric.file("node", "client").toString();
    try (RecipeFabric node = new RecipeFabric("node")) {
      String note = node.sh(client + " put");
      awaitServerSeconds(node, "http://10.0.0.100:8080/", NODE_SECONDS);
      node.crash("h3");
      assertThat(node.sh(client + " get")).isEqualTo(note);
      node.assertAllHostsAgree();
    }
  }

  /** Asks a web server again and again, until its own clock has advanced so far. */
  private static void awaitServerSeconds(RecipeFabric on, String url, int seconds) {
    Instant end = date(on, url).plusSeconds(seconds);
    Patience.until("the server's clock stands still", () -> !date(on, url).isBefore(end));
  }

  private static Instant date(RecipeFabric on, String url) {
    String header = on.sh(CURL + "-o /dev/null -w '%header{date}' " + url);
    return DateTimeFormatter.RFC_1123_DATE_TIME.parse(header, Instant::from);
  }
}
