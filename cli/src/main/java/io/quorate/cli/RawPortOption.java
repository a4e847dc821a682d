package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.ovs.port.PortKind;
import java.util.Locale;
import picocli.CommandLine.Option;

/** The option {@code --raw-port}, which chooses how switch processes send and receive frames. */
final class RawPortOption {

  @Option(
      names = "--raw-port",
      paramLabel = "ffm|pcap4j",
      description = "How switch processes read and write frames. Default: ffm.")
  private String name = "ffm";

  PortKind kind() {
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "ffm" -> PortKind.FFM;
      case "pcap4j" -> PortKind.PCAP4J;
      default -> throw BadFile.whole("--raw-port " + name, "unknown", "write ffm or pcap4j");
    };
  }
}
