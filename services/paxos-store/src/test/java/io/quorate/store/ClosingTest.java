package io.quorate.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.util.concurrent.EventExecutor;
import io.quorate.store.proto.WatchCreateRequest;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of open calls when a member stops. */
@Timeout(120)
@Tag("real")
final class ClosingTest {

  @TempDir private Path folder;

  @Test
  void aLeaderThatClosesEndsItsStreamsFinishesOpenCallsAndHandsOver() throws Exception {
    try (LocalCluster cluster = new LocalCluster(folder)) {
      int leader = cluster.leader();
      URI endpoint = URI.create(cluster.member(leader).endpoint());
      Iterator<String> watch =
          Gateway.of(cluster.member(leader)).stream("watch", "{'create_request':{'key':</quiet>}}");
      assertThat(watch.next()).contains("'created':true");
      try (Socket client = new Socket(endpoint.getHost(), endpoint.getPort())) {
        String head =
            "POST /v3/kv/put HTTP/1.1\r\nExpect: 100-continue\r\nContent-Length: 14\r\n\r\n";
        client.getOutputStream().write(head.getBytes(ISO_8859_1));
        assertThat(new String(client.getInputStream().readNBytes(12), ISO_8859_1)).endsWith("100");

        CompletableFuture<?> closed =
            CompletableFuture.runAsync(() -> cluster.close(leader), Thread::startVirtualThread);
        assertThat(watch.next()).contains("'code':14", "server stopped");
        client.getOutputStream().write("{\"key\":\"YQ==\"}".getBytes(ISO_8859_1));

        assertThat(new String(client.getInputStream().readAllBytes(), ISO_8859_1))
            .contains("200 OK", "connection: close", "\"revision\":\"2\"");
        closed.get();
      }
      assertThat(cluster.member(cluster.leader()).get("a").get()).isPresent();
    }
  }

  @Test
  void aDirectWatchEndsWhenItsMemberFails() throws Exception {
    RunningStore member = new RunningStore(StoreConfig.temporary());
    try {
      CompletableFuture<List<StoreEntry>> waiting = watch(member).next();

      member.services().backend().failure().complete("the disk has failed");

      assertThatThrownBy(waiting::get).hasMessageContaining("server stopped");
      assertThatThrownBy(watch(member).next()::get).hasMessageContaining("server stopped");
    } finally {
      member.close();
    }
  }

  /** Returns when it is in place. */
  private static StoreWatch watch(RunningStore member) {
    EventExecutor loop = member.server().loops().next();
    StoreWatch watch =
        new StoreWatch(member.services().watches(), loop, WatchCreateRequest.getDefaultInstance());
    loop.submit(() -> {}).syncUninterruptibly();
    return watch;
  }
}
