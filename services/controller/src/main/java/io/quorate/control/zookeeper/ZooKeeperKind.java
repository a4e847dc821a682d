package io.quorate.control.zookeeper;

import io.quorate.control.store.ControlStore;
import io.quorate.control.store.ControlStoreKind;
import io.quorate.control.store.StoreSettings;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.ConfigValue;
import java.util.List;
import java.util.function.Supplier;

/** A ZooKeeper ensemble, by its own client. */
public final class ZooKeeperKind implements ControlStoreKind {

  @Override
  public Supplier<ControlStore> configure(ConfigValue settings) {
    settings.allowKeys(List.of("kind", "endpoints", "prefix", "user", "password-file"));
    List<String> endpoints = StoreSettings.endpoints(settings);
    endpoints.forEach(each -> settings.get("endpoints").check(() -> Address.parse(each)));
    String root = settings.find("prefix").map(ConfigValue::text).orElse("/quorate");
    if (!root.matches("/\\w[\\w.-]*")) {
      throw settings.get("prefix").error("give a node below the root, like /quorate");
    }
    String login =
        settings.find("user").isPresent() || settings.find("password-file").isPresent()
            ? settings.get("user").text()
                + ":"
                + StoreSettings.password(settings.get("password-file"))
            : null;
    return () -> new ZooKeeperStore(new ZooKeeperSession(String.join(",", endpoints), login), root);
  }
}
