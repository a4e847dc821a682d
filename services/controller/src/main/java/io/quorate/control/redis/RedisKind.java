package io.quorate.control.redis;

import io.quorate.control.store.ControlStore;
import io.quorate.control.store.ControlStoreKind;
import io.quorate.control.store.StoreSettings;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.ConfigException;
import io.quorate.trunk.config.ConfigValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLParameters;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.SslOptions;
import redis.clients.jedis.exceptions.JedisException;

/** One Redis server, by Jedis. */
public final class RedisKind implements ControlStoreKind {

  private static final int TIMEOUT_MS = 2_000;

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
    Optional<ConfigValue> tls = settings.find("tls");
    if (tls.filter(RedisKind::namesFiles).isPresent()) {
      useFiles(client, tls.get());
    } else if (tls.map(ConfigValue::bool).orElse(false)) {
      client.sslOptions(SslOptions.builder().build());
    }
    return () ->
        checked(
            new RedisStore(
                RedisClient.builder()
                    .hostAndPort(new HostAndPort(address.host(), address.port()))
                    .clientConfig(client.build())
                    .build(),
                prefix),
            settings);
  }

  private static RedisStore checked(RedisStore store, ConfigValue settings) {
    Optional<String> risk;
    try {
      risk = store.risk();
    } catch (JedisException _) {
      return store; // A controller waits for its store, and each commit checks again.
    }
    if (risk.isPresent()) {
      store.close();
      throw settings.error(risk.get());
    }
    return store;
  }

  private static boolean namesFiles(ConfigValue tls) {
    try {
      return !tls.map().isEmpty();
    } catch (ConfigException _) {
      return false;
    }
  }

  @SuppressWarnings("deprecation") // Its successor takes only key stores, not PEM files.
  private static void useFiles(DefaultJedisClientConfig.Builder client, ConfigValue files) {
    SSLParameters checked = new SSLParameters();
    checked.setEndpointIdentificationAlgorithm("HTTPS");
    client
        .ssl(true)
        .sslSocketFactory(StoreSettings.tls(files).getSocketFactory())
        .sslParameters(checked);
  }
}
