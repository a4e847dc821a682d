package io.quorate.operations.doctor;

import io.quorate.hosts.process.AppArmor;
import io.quorate.operations.server.ImageScript;
import io.quorate.ovs.edge.KernelSupport;
import io.quorate.ovs.port.VerifierLog;
import io.quorate.ovs.topology.DatapathKind;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.SystemPrograms;
import io.quorate.ovs.xdp.KernelProgram;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Checks the programs, devices and privileges that live fabrics need. */
record MachineCheck(Checkup checkup) {

  private static final List<String> NEEDED =
      List.of(
          "ip",
          "nsenter",
          "ethtool",
          "ovsdb-tool",
          "ovsdb-server",
          "ovs-vswitchd",
          "ovs-vsctl",
          "ovs-ofctl");
  private static final String DEBIAN_PYTHON = "/usr/bin/python3";
  private static final Path TUN = Path.of("/dev/net/tun");

  void run() {
    programs();
    tun();
    capabilities();
    nativeAccess();
    kernelDatapath();
    bpfPrograms();
    appArmor();
    netem();
    tcpEdge();
    criu();
    mininet();
    if (!checkup.has("udhcpc")) {
      checkup.note(
          "dhcp-client", "udhcpc", "it is not installed; only hosts with ip: dhcp need it");
    }
  }

  private void programs() {
    for (String each : NEEDED) {
      if (!checkup.has(each)) {
        checkup.error(
            "program-missing",
            each,
            "this program is not in " + checkup.programs().path(),
            "apt-get install " + SystemPrograms.packageOf(each));
      }
    }
  }

  private void tun() {
    if (!Files.exists(TUN)) {
      checkup.error(
          "tun-missing",
          TUN.toString(),
          "it does not exist, and the userspace datapath needs it for each bridge",
          "modprobe tun; in a container, add the device (--device /dev/net/tun)");
      return;
    }
    try {
      FileChannel.open(TUN, StandardOpenOption.READ, StandardOpenOption.WRITE).close();
    } catch (IOException e) {
      checkup.error(
          "tun-missing",
          TUN.toString(),
          "it cannot be opened (" + e.getMessage() + ")",
          "run as root; in a container, allow the device");
    }
  }

  private void capabilities() {
    Map<Integer, String> needed =
        new TreeMap<>(Map.of(12, "CAP_NET_ADMIN", 13, "CAP_NET_RAW", 21, "CAP_SYS_ADMIN"));
    long effective = effective();
    List<String> lacking = new ArrayList<>();
    needed.forEach((bit, name) -> {
      if ((effective >>> bit & 1) == 0) {
        lacking.add(name);
      }
    });
    if (!lacking.isEmpty()) {
      checkup.error(
          "capabilities",
          "this process",
          "it lacks " + String.join(", ", lacking),
          "run as root (sudo), or give the container these capabilities");
    }
  }

  private static long effective() {
    try {
      return Files.readAllLines(Path.of("/proc/self/status")).stream()
          .filter(each -> each.startsWith("CapEff:"))
          .mapToLong(each -> Long.parseUnsignedLong(each.substring(7).strip(), 16))
          .findFirst()
          .orElse(0);
    } catch (IOException e) {
      return 0;
    }
  }

  private void nativeAccess() {
    if (!Doctor.class.getModule().isNativeAccessEnabled()) {
      checkup.warning(
          "native-access",
          "Java",
          "it was started without native access, which raw ports need",
          "start with ./quorate, or java --enable-native-access=ALL-UNNAMED");
    }
  }

  private void kernelDatapath() {
    if (!DatapathKind.KERNEL.obstacle().isEmpty()) {
      checkup.note(
          "kernel-datapath",
          "openvswitch",
          "the kernel module is not loaded; live fabrics use the userspace datapath, and so"
              + " must Mininet: mn --switch ovs,datapath=user,failMode=standalone --controller none");
    }
  }

  private void bpfPrograms() {
    bpfProgram(
        "xdp-cache",
        DatapathKind.XDP.obstacle(),
        "live fabrics will send every frame through ovs-vswitchd, which is several times slower");
    bpfProgram(
        "fast-path",
        KernelProgram.obstacle(),
        "without the fast path, the switches' processes will handle every request, which is slower");
  }

  private void bpfProgram(String kind, String obstacle, String effect) {
    if (VerifierLog.isQuotedIn(obstacle)) {
      checkup.warning(
          kind,
          "kernel",
          obstacle + "; " + effect,
          "report this as a bug of Quorate on Linux " + System.getProperty("os.version"));
    } else if (!obstacle.isEmpty()) {
      checkup.note(kind, "kernel", obstacle + "; " + effect);
    }
  }

  private void appArmor() {
    for (AppArmor.Confined each : AppArmor.ofThisMachine().knownServers()) {
      checkup.warning("apparmor", each.program().toString(), each.problem(), each.remedy());
    }
  }

  /** Probes in a temporary network namespace. */
  private void netem() {
    if (!checkup.has("tc") || !checkup.has("unshare")) {
      return;
    }
    Shell.Outcome tried =
        checkup
            .shell()
            .attempt("", "unshare -n tc qdisc add dev lo root netem delay 1ms".split(" ", -1));
    if (tried.exit() != 0 && tried.output().toLowerCase(Locale.ROOT).contains("unknown")) {
      checkup.note(
          "netem",
          "tc",
          "the kernel has no netem; live fabrics emulate their own links, but Mininet's TCLink"
              + " will run without delay or loss");
    }
  }

  private void tcpEdge() {
    if (checkup.has("ip") && checkup.has("unshare")) {
      KernelSupport.missingModule(checkup.shell())
          .ifPresent(module ->
              checkup.note(
                  "tcp-edge", module, "the kernel lacks this module; only --tcp needs it"));
    }
  }

  private void criu() {
    String failure =
        checkup.programs().find("criu").map(ImageScript::check).orElse("it is not installed");
    if (!failure.isEmpty()) {
      checkup.note(
          "criu",
          "criu",
          failure + "; only images of servers need it (docs/run/operate.md#images)");
    }
  }

  /** Debian's Mininet is importable under Debian's Python alone. */
  private void mininet() {
    if (!checkup.has("mn")) {
      checkup.note("mininet", "mn", "Mininet is not installed; only attach --mininet needs it");
      return;
    }
    Optional<Path> first = checkup.programs().find("python3");
    if (first.isEmpty()) {
      checkup.warning(
          "mininet-python",
          "python3",
          "it is not installed, and Mininet needs it",
          "apt-get install mininet");
    } else if (!imports(first.get().toString())) {
      boolean debian = imports(DEBIAN_PYTHON);
      checkup.warning(
          "mininet-python",
          first.get().toString(),
          "this python3, the first in PATH, cannot import mininet",
          debian
              ? "put /usr/bin first: PATH=/usr/bin:$PATH mn …, and likewise for python3 scripts"
              : "apt-get install mininet");
    }
  }

  private boolean imports(String python) {
    return checkup.shell().attempt("", python, "-c", "import mininet").exit() == 0;
  }
}
