package io.quorate.control.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/** A client that is made anew when its session has expired. */
final class ZooKeeperSession {

  private static final int SESSION_MS = 6_000;

  private final String endpoints;
  private final @Nullable String login;
  private @Nullable ZooKeeper client;
  private boolean isClosed;

  /** With a login of the form {@code USER:PASSWORD}, only that user may use the nodes it makes. */
  ZooKeeperSession(String endpoints, @Nullable String login) {
    this.endpoints = endpoints;
    this.login = login;
  }

  List<ACL> access() {
    return login == null ? ZooDefs.Ids.OPEN_ACL_UNSAFE : ZooDefs.Ids.CREATOR_ALL_ACL;
  }

  synchronized ZooKeeper client() throws IOException {
    if (isClosed) {
      throw new IOException("the store is closed");
    }
    if (client == null || !client.getState().isAlive()) {
      ZKClientConfig config = new ZKClientConfig();
      config.setProperty(ZKClientConfig.ZOOKEEPER_REQUEST_TIMEOUT, Integer.toString(SESSION_MS));
      client = new ZooKeeper(endpoints, SESSION_MS, _ -> {}, config);
      if (login != null) {
        client.addAuthInfo("digest", login.getBytes(UTF_8));
      }
    }
    return client;
  }

  synchronized void close() {
    isClosed = true;
    try {
      if (client != null) {
        client.close();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
