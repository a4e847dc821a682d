package io.quorate.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.store.access.Token;
import io.quorate.store.flags.EtcdFlags;
import io.quorate.store.flags.EtcdMember;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Users and roles. The user app may read from a to z, and write from b to d by two permissions. */
@Timeout(120)
@Tag("real")
final class AuthTest {

  private static final String DENIED = "'message':'etcdserver: permission denied'";
  private static final String INVALID_TOKEN = "'message':'etcdserver: invalid auth token'";

  @TempDir private Path data = Path.of("");
  private Store store;
  private Gateway nobody;
  private Gateway root;
  private Gateway app;

  @BeforeEach
  void enable() {
    store = Store.open(StoreConfig.of(data).withPasswordCost(4));
    nobody = Gateway.of(store);
    assertThat(nobody.post("auth/enable", "")).contains("root user does not exist");
    succeed(nobody, "auth/user/add", "{'name':'root','password':'r'}");
    assertThat(nobody.post("auth/enable", "")).contains("root user does not have root role");
    succeed(nobody, "auth/user/grant", "{'user':'root','role':'root'}");
    succeed(nobody, "auth/user/add", "{'name':'app','password':'a'}");
    succeed(nobody, "auth/role/add", "{'name':'some'}");
    succeed(nobody, "auth/role/grant", "{'name':'some','perm':{'key':<a>,'range_end':<z>}}");
    succeed(
        nobody,
        "auth/role/grant",
        "{'name':'some','perm':{'permType':'WRITE','key':<b>,'range_end':<c>}}");
    succeed(
        nobody,
        "auth/role/grant",
        "{'name':'some','perm':{'permType':'READWRITE','key':<c>,'range_end':<d>}}");
    succeed(nobody, "auth/user/grant", "{'user':'app','role':'some'}");
    succeed(nobody, "auth/enable", "");
    root = logIn("root", "r");
    app = logIn("app", "a");
  }

  @AfterEach
  void close() {
    store.close();
  }

  private Gateway logIn(String name, String password) {
    String answer =
        nobody.post("auth/authenticate", "{'name':'%s','password':'%s'}".formatted(name, password));
    return nobody.with("Authorization", Gateway.field("token", answer));
  }

  private static void succeed(Gateway as, String path, String request) {
    assertThat(as.post(path, request)).startsWith("200 ");
  }

  @Test
  void etcdsFlagSetsHowLongATokenIsValid() {
    EtcdFlags flags = new EtcdFlags();
    flags.take(List.of("--auth-token-ttl=300"));
    store.close();
    store =
        Store.open(
            new EtcdMember(flags, _ -> {}, Duration.ZERO).withSettings(StoreConfig.of(data)));

    long before = Instant.now().getEpochSecond();
    String answer = Gateway.of(store).post("auth/authenticate", "{'name':'app','password':'a'}");

    Token token = Objects.requireNonNull(Token.parse(Gateway.field("token", answer)));
    assertThat(token.expiresAt() - 300).isBetween(before, Instant.now().getEpochSecond());
  }

  @Test
  void aUserReachesOnlyWhatItsRolesCover() {
    succeed(app, "kv/put", "{'key':<b1>}");
    succeed(app, "kv/range", "{'key':<a>,'range_end':<z>}");
    succeed(app, "kv/deleterange", "{'key':<b5>,'range_end':<c5>}");
    succeed(app, "auth/user/get", "{'name':'app'}");
    succeed(app, "auth/role/get", "{'role':'some'}");
    succeed(root, "lease/grant", "{'ID':5,'TTL':600}");
    succeed(root, "kv/put", "{'key':<zz>,'lease':5}");
    succeed(app, "lease/grant", "{'ID':6,'TTL':600}");

    String[][] denied = {
      {"kv/put", "{'key':<d>}"},
      {"kv/put", "{'key':<b>,'lease':5}"},
      {"kv/range", "{'key':<a>,'range_end':<\0>}"},
      {"kv/range", "{'key':<z>,'serializable':true}"},
      {"kv/deleterange", "{'key':<b>,'range_end':<d1>}"},
      {"kv/txn", "{'compare':[{'key':<zz>}]}"},
      {"kv/txn", "{'failure':[{'request_txn':{'failure':[{'request_put':{'key':<a>}}]}}]}"},
      {"kv/txn", "{'success':[{'request_txn':{'success':[{'request_range':{'key':<zz>}}]}}]}"},
      {"kv/compaction", "{'revision':2}"},
      {"lease/revoke", "{'ID':5}"},
      {"lease/keepalive", "{'ID':5}"},
      {"lease/timetolive", "{'ID':5,'keys':true}"},
      {"lock/lock", "{'name':<a>,'lease':6}"},
      {"election/leader", "{'name':<zz>}"},
      {"election/observe", "{'name':<zz>}"},
      {"auth/user/get", "{'name':'root'}"},
      {"auth/user/list", ""},
      {"auth/user/grant", "{'user':'app','role':'root'}"},
      {"auth/disable", ""},
      {"cluster/member/add", "{'peerURLs':['http://127.0.0.1:1']}"},
      {"cluster/member/remove", "{'ID':1}"},
      {"maintenance/snapshot", ""},
      {"maintenance/hash", ""},
      {"maintenance/alarm", "{'action':'ACTIVATE','alarm':'NOSPACE'}"},
      {"maintenance/transfer-leadership", "{'targetID':1}"},
    };
    for (String[] call : denied) {
      assertThat(app.post(call[0], call[1])).as(call[0] + call[1]).contains(DENIED);
      assertThat(nobody.post(call[0], call[1]))
          .as(call[0] + call[1])
          .contains("user name is empty");
    }
    assertThat(app.stream("watch", "{'create_request':{'key':<y>,'range_end':<\0>}}").next())
        .contains("'canceled':true", "PermissionDenied desc", "etcdserver: permission denied");
    assertThat(app.stream("watch", "{'create_request':{'key':<y>}}").next())
        .doesNotContain("canceled");
    assertThat(store.get("zz").join()).isPresent();

    succeed(root, "auth/role/delete", "{'role':'some'}");
    assertThat(app.post("kv/range", "{'key':<b>}")).contains(DENIED);
  }

  @Tag("long")
  @Test
  void aTokenOutlivesARestartButNotItsPasswordOrUser() {
    assertThat(nobody.post("auth/authenticate", "{'name':'app','password':'r'}"))
        .contains("authentication failed");
    assertThat(nobody.post("auth/authenticate", "{'name':'none'}"))
        .contains("authentication failed");
    assertThat(root.post("auth/user/delete", "{'name':'root'}"))
        .contains("invalid auth management");
    String slot = Gateway.field("raftIndex", nobody.post("maintenance/status", ""));
    for (int i = 0; i < 20; i++) {
      assertThat(nobody.post("kv/put", "{'key':<a>}")).contains("user name is empty");
    }
    assertThat(Long.parseLong(Gateway.field("raftIndex", nobody.post("maintenance/status", ""))))
        .as("the slots, which strangers do not fill")
        .isLessThan(Long.parseLong(slot) + 10);
    String[] parts = app.headers().getLast().split("\\.", 2);
    assertThat(nobody.with("Authorization", "cm9vdA." + parts[1]).post("kv/put", "{'key':<a>}"))
        .contains(INVALID_TOKEN);

    store.close();
    store = Store.open(StoreConfig.of(data));
    nobody = Gateway.of(store);
    root = new Gateway(store.endpoint(), root.headers());
    app = new Gateway(store.endpoint(), app.headers());
    succeed(app, "kv/put", "{'key':<b>}");

    assertThat(root.post("auth/user/changepw", "{'name':'app','hashedPassword':'x'}"))
        .startsWith("400");
    succeed(root, "auth/user/changepw", "{'name':'app','password':'a'}");
    assertThat(app.post("kv/put", "{'key':<b>}")).contains(INVALID_TOKEN);
    app = logIn("app", "a");
    succeed(root, "auth/user/delete", "{'name':'app'}");
    succeed(root, "auth/user/add", "{'name':'app','options':{'no_password':true}}");
    assertThat(app.post("kv/range", "{'key':<b>}")).contains(INVALID_TOKEN);
    assertThat(nobody.post("auth/authenticate", "{'name':'app'}"))
        .contains("authentication failed");

    succeed(root, "auth/disable", "");
    succeed(app, "kv/put", "{'key':<zz>}");
  }
}
