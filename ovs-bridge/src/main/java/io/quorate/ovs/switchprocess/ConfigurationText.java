package io.quorate.ovs.switchprocess;

import io.quorate.paxos.Configuration;
import io.quorate.paxos.ConfigurationFormat;
import java.util.HexFormat;

/** A group's configuration as control sockets carry it: the bytes of the wire format, in hex. */
public final class ConfigurationText {

  private ConfigurationText() {}

  public static String of(Configuration configuration) {
    return HexFormat.of().formatHex(ConfigurationFormat.of(configuration));
  }

  public static Configuration read(String text) {
    Configuration read = ConfigurationFormat.read(HexFormat.of().parseHex(text));
    if (read == null) {
      throw new IllegalArgumentException("\"" + text + "\" is not a configuration");
    }
    return read;
  }
}
