package io.quorate.operations.doctor;

import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.topology.RunningFabric;
import io.quorate.ovs.topology.Shell;
import java.io.IOException;
import java.net.SocketException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks running switches for shadowed flows, missing collector sets and small socket buffers. */
record SwitchCheck(Checkup checkup) {

  private static final int BUFFER_BYTES_LEAST = 1 << 20;
  private static final Pattern COLLECTOR_SET = Pattern.compile("collector_set_id=([0-9]+)");
  private static final String VERSIONS = "OpenFlow10,OpenFlow13,OpenFlow14,OpenFlow15";
  private static final String MANAGEMENT = ".mgmt";
  private static final Pattern BUFFER =
      Pattern.compile("\\*:(\\S+) .*ovs-vswitchd.*[,(]rb([0-9]+)");

  void run(List<RunningFabric> runs, Path otherSwitch) {
    for (RunningFabric each : runs) {
      flows(each.directory().resolve("ovs"));
      if (each.ready() && checkup.has("ss")) {
        buffers(each);
      }
    }
    running(otherSwitch);
    flows(otherSwitch);
  }

  /** Live fabrics start daemons of their own; Mininet and {@code attach} need the system's. */
  private void running(Path directory) {
    if (!checkup.has("ovs-vswitchd")) {
      return; // Already reported as missing.
    }
    boolean database = answers(directory, "db.sock");
    boolean daemon = answers(directory, "ovs-vswitchd.*.ctl");
    if (database && daemon) {
      return;
    }
    String what =
        database
            ? "its database server is running, but ovs-vswitchd is not"
            : daemon
                ? "ovs-vswitchd is running, but its database server is not"
                : "it is not running";
    String where = "Open vSwitch in " + directory;
    String why = what + "; live fabrics start their own, but Mininet and attach need this one";
    String mend = "service openvswitch-switch start";
    if (database || daemon) {
      checkup.warning("switch-not-running", where, why, mend);
    } else {
      checkup.note("switch-not-running", where, why + ": " + mend);
    }
  }

  /** Connects to find out, because a dead daemon leaves its socket file behind. */
  private static boolean answers(Path directory, String sockets) {
    try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, sockets)) {
      for (Path each : found) {
        try (SocketChannel there = SocketChannel.open(UnixDomainSocketAddress.of(each))) {
          return there.isConnected();
        } catch (SocketException refused) {
          // Another may be of a daemon that lives.
        }
      }
      return false;
    } catch (IOException | DirectoryIteratorException unreadable) {
      return false;
    }
  }

  private void flows(Path directory) {
    if (!Files.isDirectory(directory) || !checkup.has("ovs-ofctl")) {
      return;
    }
    try (Stream<Path> sockets = Files.list(directory)) {
      sockets
          .filter(each -> each.getFileName().toString().endsWith(MANAGEMENT))
          .sorted()
          .forEach(this::bridge);
    } catch (IOException e) {
      checkup.warning("switch-sockets", directory.toString(), "it cannot be read", "run as root");
    }
  }

  private void bridge(Path socket) {
    String file = socket.getFileName().toString();
    String bridge = file.substring(0, file.length() - MANAGEMENT.length());
    Shell.Outcome dump =
        checkup
            .shell()
            .attempt(
                "",
                "ovs-ofctl",
                "-O",
                VERSIONS,
                "--no-stats",
                "--no-names",
                "dump-flows",
                "unix:" + socket);
    if (dump.exit() != 0) {
      return; // A socket of a switch that has gone; RunCheck tells of those that should be there.
    }
    collectorSets(socket, bridge, dump.output());
    for (ShadowedFlows.Shadow each : ShadowedFlows.of(dump.output().lines().toList())) {
      boolean byDefault = each.by().priority() == ShadowedFlows.DEFAULT_PRIORITY;
      checkup.warning(
          "shadowed-flow",
          "switch " + bridge,
          "no frame reaches \"%s\": \"%s\" matches them all first"
              .formatted(each.hidden().text(), each.by().text()),
          byDefault
              ? "give the second flow a priority below %s; the default is 32768"
                  .formatted(each.hidden().priority())
              : "delete one of them, or change their priorities");
    }
  }

  /** Open vSwitch accepts a sample action without its collector set, and then exports nothing. */
  private void collectorSets(Path socket, String bridge, String flows) {
    List<String> used =
        COLLECTOR_SET.matcher(flows).results().map(each -> each.group(1)).distinct().toList();
    if (used.isEmpty()) {
      return;
    }
    String exporters =
        checkup
            .shell()
            .attempt("", "ovs-ofctl", "-O", VERSIONS, "dump-ipfix-flow", "unix:" + socket)
            .output();
    for (String id : used) {
      if (!Pattern.compile("\\bid +" + id + ":").matcher(exporters).find()) {
        checkup.warning(
            "no-collector-set",
            "switch " + bridge,
            "sample() does nothing: the bridge has no IPFIX collector set " + id,
            "add sampling: to the fabric file and use collector_set_id=1, or create a"
                + " Flow_Sample_Collector_Set with ovs-vsctl");
      }
    }
  }

  private void buffers(RunningFabric run) {
    for (String namespace : run.namespaces()) {
      if (!namespace.endsWith("-sw")) {
        continue;
      }
      Shell.Outcome sockets =
          checkup.shell().attemptIn(NetworkNamespace.named(namespace), "", "ss -0 -nlmp");
      long small = 0;
      for (String line : sockets.output().lines().toList()) {
        Matcher matcher = BUFFER.matcher(line);
        if (matcher.find() && Long.parseLong(matcher.group(2)) < BUFFER_BYTES_LEAST) {
          small++;
        }
      }
      if (small > 0) {
        checkup.warning(
            "socket-buffers",
            run.directory().toString(),
            "the buffers of " + small + " of its switch ports hold only about 250 small frames",
            "rebuild it on Linux 5.6 or later; a container needs CAP_SYS_PTRACE, and a machine whose net.core.rmem_max is 2097152 or more");
      }
    }
  }
}
