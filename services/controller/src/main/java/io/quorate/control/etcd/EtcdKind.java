package io.quorate.control.etcd;

import io.quorate.control.store.ControlStore;
import io.quorate.control.store.ControlStoreKind;
import io.quorate.control.store.StoreSettings;
import io.quorate.store.transfer.EtcdGateway;
import io.quorate.trunk.config.ConfigValue;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Quorate's store or etcd, in other processes. Others may need its history, so it is never
 * compacted.
 */
public final class EtcdKind implements ControlStoreKind {

  private static final List<String> KEYS =
      List.of("kind", "endpoints", "prefix", "tls", "user", "password-file");

  @Override
  public Supplier<ControlStore> configure(ConfigValue settings) {
    settings.allowKeys(KEYS);
    List<String> endpoints = StoreSettings.endpoints(settings);
    EtcdLayout layout =
        settings
            .find("prefix")
            .map(prefix -> prefix.check(() -> new EtcdLayout(prefix.text())))
            .orElse(EtcdLayout.USUAL);
    Optional<ConfigValue> files =
        settings.find("tls").map(tls -> tls.allowKeys(List.of("trust", "certificate", "key")));
    EtcdGateway.Tls tls =
        new EtcdGateway.Tls(file(files, "trust"), file(files, "certificate"), file(files, "key"));
    RemoteEtcd.Login login =
        settings.find("user").isPresent() || settings.find("password-file").isPresent()
            ? new RemoteEtcd.Login(
                settings.get("user").text(), StoreSettings.password(settings.get("password-file")))
            : null;
    return () ->
        new EtcdStore(settings.check(() -> new RemoteEtcd(endpoints, tls, login)), layout, 0);
  }

  private static @Nullable Path file(Optional<ConfigValue> files, String key) {
    return files.flatMap(each -> each.find(key)).map(ConfigValue::path).orElse(null);
  }
}
