package io.quorate.operations.agent;

import io.quorate.base.file.BadFile;
import io.quorate.base.json.JsonText;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Machine;
import io.quorate.fabric.Machines;
import io.quorate.fabric.auth.GroupKey;
import io.quorate.fabric.machines.MachineReport;
import io.quorate.fabric.machines.Part;
import io.quorate.hosts.driver.RequestId;
import io.quorate.operations.machine.MachineKeys;
import io.quorate.operations.server.FirstEnvironment;
import io.quorate.operations.server.FirstFiles;
import io.quorate.ovs.record.InputHeader;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.AgentFiles;
import io.quorate.ovs.topology.OuterEnds;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.UpOptions;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What an agent is started with.
 *
 * @param up how its part is built; the root is one that outlasts a reboot
 * @param keys null for neither TLS nor authenticated frames
 * @param metrics where to serve metrics and health; null for nowhere
 * @param version that of this program
 */
public record AgentOptions(
    Fabric fabric,
    Part part,
    UpOptions up,
    LaunchOptions launch,
    @Nullable MachineKeys keys,
    @Nullable InetSocketAddress metrics,
    String version) {
  private static final String DETERMINISTIC = " --deterministic";

  /** The part of the machine that has its address in the fabric file. */
  public static Part partOfThisMachine(Machines machines, String file) {
    List<String> own =
        machines.all().stream().filter(AgentOptions::isThisMachine).map(Machine::name).toList();
    if (own.size() != 1) {
      throw BadFile.whole(
          file,
          own.isEmpty()
              ? "this machine has none of the addresses under \"machines\""
              : "this machine has the addresses of " + String.join(" and ", own),
          "give each machine one of its own; `ip address` lists them");
    }
    return new Part(machines, own.getFirst());
  }

  private static boolean isThisMachine(Machine machine) {
    try {
      return java.net.NetworkInterface.getByInetAddress(InetAddress.ofLiteral(machine.address()))
          != null;
    } catch (SocketException noInterfaces) {
      return false;
    }
  }

  /** True if the part in this run directory was begun outside deterministic mode. */
  public static boolean hasPlainLog(Path runDirectory) {
    // Releases up to 0.8.0 leave the mode out of the setup. Only that mode stores an environment.
    return StoredState.ofFounded(new AgentFiles(runDirectory))
            .filter(each -> !each.setup().options().contains(DETERMINISTIC))
            .isPresent()
        && !new FirstEnvironment(runDirectory).isStored();
  }

  AgentFiles files() {
    return new AgentFiles(up.runDirectory(fabric.name()));
  }

  OuterEnds outerEnds() {
    return new OuterEnds(fabric, part, new Shell(files().runDirectory()));
  }

  MachineReport.Setup setup() {
    String files = new FirstFiles(files().runDirectory(), launch.hosts().files()).digest();
    return new MachineReport.Setup(
        version,
        InputHeader.digestOf(FabricFile.shared(fabric) + JsonText.write(part.machines())),
        "--links %s --request-id %s%s%s%s%s%s, %s"
            .formatted(
                up.links().name().toLowerCase(Locale.ROOT),
                Objects.requireNonNullElse(launch.hosts().requestId(), "none"),
                launch.hosts().isDeterministic() ? DETERMINISTIC : " --no-deterministic",
                launch.hosts().hasStreams() ? " --tcp" : "",
                launch.hosts().criu() == null ? "" : " --criu",
                launch.hosts().start().ignoresSeccomp() ? " --ignore-seccomp" : "",
                files.isEmpty() ? "" : " --files with the checksum " + files,
                keys == null
                    ? "no key"
                    : "group key " + GroupKey.read(keys.groupKey()).fingerprint()));
  }

  /** {@code requestId} is one that a workload implies, or empty. */
  LaunchOptions launch(String requestId) {
    return new LaunchOptions(
        launch.port(),
        launch.seed(),
        launch.record(),
        keys == null ? null : keys.groupKey(),
        launch.segmentBytes(),
        launch.capacityBytes(),
        launch.server(),
        launch.hosts().orRequestId(requestId.isEmpty() ? null : RequestId.parse(requestId)),
        launch.fastPath(),
        launch.listen(),
        launch.limits());
  }
}
