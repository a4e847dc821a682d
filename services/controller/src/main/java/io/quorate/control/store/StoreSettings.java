package io.quorate.control.store;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.store.transfer.EtcdGateway;
import io.quorate.trunk.config.ConfigValue;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Reads the settings that kinds of stores have in common. */
public final class StoreSettings {

  private StoreSettings() {}

  /** The list under {@code endpoints}, which must not be empty. */
  public static List<String> endpoints(ConfigValue settings) {
    ConfigValue given = settings.get("endpoints");
    List<String> endpoints = given.list().stream().map(ConfigValue::text).toList();
    if (endpoints.isEmpty()) {
      throw given.error("give at least one address, like 127.0.0.1:2379");
    }
    return endpoints;
  }

  /** A client's TLS, from the PEM files {@code trust}, {@code certificate} and {@code key}. */
  public static SSLContext tls(ConfigValue files) {
    files.allowKeys(List.of("trust", "certificate", "key"));
    Function<String, @Nullable Path> file =
        key -> files.find(key).map(ConfigValue::path).orElse(null);
    return files.check(() -> {
      try {
        return new EtcdGateway.Tls(
                file.apply("trust"), file.apply("certificate"), file.apply("key"))
            .load();
      } catch (SSLException e) {
        throw new IllegalArgumentException(e.getMessage(), e);
      }
    });
  }

  /** The one line of a file. */
  public static String password(ConfigValue file) {
    List<String> lines = lines(file);
    if (lines.size() != 1) {
      throw file.error(file.path() + " must have one line, with the password");
    }
    return lines.getFirst();
  }

  /** The lines of a file that are not blank, without the spaces around them. */
  public static List<String> lines(ConfigValue file) {
    try {
      return TextFile.read(file.path())
          .text()
          .lines()
          .map(String::strip)
          .filter(line -> !line.isEmpty())
          .toList();
    } catch (BadFile e) {
      throw file.error(String.valueOf(e.getMessage()));
    }
  }
}
