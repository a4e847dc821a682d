package io.quorate.control.server;

import io.quorate.control.ControlModule;
import io.quorate.trunk.config.ConfigValue;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;

/** The modules that the class path and a file's jars offer. */
final class Plugins {

  private final Optional<ConfigValue> jars;

  /** It stays open, because a module may load further classes at any time. */
  private final ClassLoader loader;

  Plugins(Optional<ConfigValue> jars) {
    this.jars = jars;
    URL[] urls =
        jars.stream().flatMap(all -> all.list().stream()).map(Plugins::url).toArray(URL[]::new);
    this.loader = new URLClassLoader(urls, Plugins.class.getClassLoader());
  }

  private static URL url(ConfigValue jar) {
    if (!Files.isReadable(jar.path())) {
      throw jar.error("cannot read " + jar.path());
    }
    try {
      URL url = jar.path().toUri().toURL();
      try (URLClassLoader alone = new URLClassLoader(new URL[] {url}, null)) {
        if (alone.findResource(services(ControlModule.class)) == null) {
          throw jar.error(jar.path() + " has no file " + services(ControlModule.class));
        }
      }
      return url;
    } catch (IOException e) {
      throw jar.error("cannot read " + jar.path() + ": " + e.getMessage());
    }
  }

  private static String services(Class<?> type) {
    return "META-INF/services/" + type.getName();
  }

  <T> List<T> load(Class<T> type) {
    try {
      return ServiceLoader.load(type, loader).stream().map(ServiceLoader.Provider::get).toList();
    } catch (ServiceConfigurationError | LinkageError e) {
      throw jars.orElseThrow(() -> e).error("a class cannot be loaded: " + e.getMessage());
    }
  }
}
