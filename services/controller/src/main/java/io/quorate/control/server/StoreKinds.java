package io.quorate.control.server;

import io.quorate.control.etcd.EtcdKind;
import io.quorate.control.redis.RedisKind;
import io.quorate.control.store.ControlStore;
import io.quorate.control.zookeeper.ZooKeeperKind;
import io.quorate.trunk.config.ConfigValue;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/** The kinds of store that a file can name. Only the named kind needs its client library. */
final class StoreKinds {

  private StoreKinds() {}

  /** Checks a file's {@code store}, without connecting yet. */
  static Supplier<ControlStore> configure(ConfigValue settings) {
    Optional<ConfigValue> kind = settings.find("kind");
    String name = kind.map(ConfigValue::text).orElse("etcd");
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "etcd" -> new EtcdKind().configure(settings);
      case "redis" -> new RedisKind().configure(settings);
      case "zookeeper" -> new ZooKeeperKind().configure(settings);
      default ->
          throw kind.orElseThrow()
              .error("no store is called " + name + "; use etcd, redis or zookeeper");
    };
  }
}
