package io.quorate.control.redis;

import io.quorate.control.store.ControlStore;
import io.quorate.control.store.ControlStoreKind;
import io.quorate.control.store.StoreSettings;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.ConfigValue;
import java.util.List;
import java.util.function.Supplier;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.SslOptions;

/** One Redis server, by Jedis. */
public final class RedisKind implements ControlStoreKind {

  private static final int TIMEOUT_MS = 2_000;

  @Override
  public String name() {
    return "redis";
  }

  @Override
  public Supplier<ControlStore> configure(ConfigValue settings) {
    settings.allowKeys(List.of("kind", "endpoints", "prefix", "tls", "user", "password-file"));
    List<String> endpoints = StoreSettings.endpoints(settings);
    if (endpoints.size() > 1) {
      throw settings.get("endpoints").error("give only the primary; a replica may lack commits");
    }
    Address address = settings.get("endpoints").check(() -> Address.parse(endpoints.getFirst()));
    String prefix = settings.find("prefix").map(ConfigValue::text).orElse("quorate:");
    DefaultJedisClientConfig.Builder client =
        DefaultJedisClientConfig.builder()
            .resp2()
            .timeoutMillis(TIMEOUT_MS)
            .blockingSocketTimeoutMillis(RedisStore.BLOCK_MS + TIMEOUT_MS);
    settings.find("user").map(ConfigValue::text).ifPresent(client::user);
    settings.find("password-file").map(StoreSettings::password).ifPresent(client::password);
    if (settings.find("tls").map(ConfigValue::bool).orElse(false)) {
      client.sslOptions(SslOptions.builder().build());
    }
    return () ->
        new RedisStore(
            RedisClient.builder()
                .hostAndPort(new HostAndPort(address.host(), address.port()))
                .clientConfig(client.build())
                .build(),
            prefix);
  }
}
