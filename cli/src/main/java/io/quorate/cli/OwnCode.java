package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricSetting;
import io.quorate.fabric.UserClass;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.switchprogram.ProtocolCode;
import io.quorate.spi.Feature;
import java.util.List;

/** The options and checks for a fabric with a protocol or service of the user's. */
final class OwnCode {

  static final String PROTOCOL = "--protocol";
  static final String PROTOCOL_TEXT =
      "Your own OrderingProtocol, like raft.jar:com.example.Raft (docs/test/protocols.md). Short"
          + " for --set paxos.protocol. Default: that of the fabric, or Paxos.";

  private OwnCode() {}

  /** The setting for which {@code --protocol} stands. */
  static FabricSetting protocol(String text) {
    return FabricSetting.ofText("paxos.protocol", UserClass.parse("protocol", text).text());
  }

  /** Loads the classes before anything is built. These features need all members in one process. */
  static void requireLive(Fabric fabric) {
    for (Feature each : List.of(Feature.SNAPSHOTS, Feature.CHANGES)) {
      if (ProtocolCode.features(fabric).contains(each)) {
        throw BadFile.whole(
            "protocol " + fabric.classes().getFirst().name(),
            "the feature " + each + " is not supported on live fabrics",
            "leave it out of features(), or use the simulator");
      }
    }
    if (fabric.ownService() != null) {
      var _ = Application.of(fabric, Workload.DEFAULT);
    }
  }

  /** Refuses a fabric that names classes. */
  static void requireNone(Fabric fabric, String where) {
    if (!fabric.classes().isEmpty()) {
      throw BadFile.whole(
          fabric.classes().getFirst().name(),
          "a protocol or service class of your own is not supported " + where,
          "use `live run` on one machine, or remove paxos.protocol and service.class");
    }
  }
}
