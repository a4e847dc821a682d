package io.quorate.paxos.wire;

import io.quorate.paxos.Configuration;
import io.quorate.paxos.ConfigurationFormat;
import org.jspecify.annotations.Nullable;

/** {@link ConfigurationFormat} under the name that commit 8906a56 offered. */
public final class ConfigurationBytes {

  private ConfigurationBytes() {}

  public static byte[] of(Configuration configuration) {
    return ConfigurationFormat.of(configuration);
  }

  /** Returns null if the bytes are not a valid configuration. */
  public static @Nullable Configuration read(byte[] bytes) {
    return ConfigurationFormat.read(bytes);
  }
}
