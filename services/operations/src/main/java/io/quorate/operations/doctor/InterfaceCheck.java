package io.quorate.operations.doctor;

import io.quorate.ovs.mininet.Mininet;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.topology.NetworkInterface;
import io.quorate.ovs.topology.RunningFabric;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Checks the veth pairs of live fabrics and Mininet for checksum offload and unequal MTUs. */
record InterfaceCheck(Checkup checkup) {

  private record End(String place, Path namespace, NetworkInterface of) {

    String name() {
      return of.name();
    }

    boolean isPeerOf(End other) {
      return leadsTo(other) && other.leadsTo(this);
    }

    private boolean leadsTo(End other) {
      return namespace.equals(other.namespace)
          ? of.peerName().equals(other.name())
          : of.peerIndex() == other.of.index();
    }
  }

  void run(List<RunningFabric> runs) {
    List<End> ends = new ArrayList<>();
    for (RunningFabric run : runs) {
      for (String each : run.namespaces()) {
        Path file = NetworkNamespace.named(each);
        if (Files.exists(file)) {
          ends.addAll(ends(each, file));
        }
      }
    }
    List<End> foreign = new ArrayList<>();
    Map<String, Path> mininet = new TreeMap<>();
    Mininet.hostProcesses()
        .forEach((pid, name) -> mininet.put("mininet:" + name, NetworkNamespace.ofProcess(pid)));
    mininet.forEach((place, file) -> foreign.addAll(ends(place, file)));
    List<End> talking = new ArrayList<>(ends);
    // Of Mininet's interfaces only those that send packets of their own matter: the hosts'.
    foreign.stream().filter(each -> !each.of().ipv4().isEmpty()).forEach(talking::add);
    ends.addAll(foreign);
    if (checkup.has("ethtool")) {
      Map<Path, List<End>> byNamespace = new LinkedHashMap<>();
      talking.forEach(
          each -> byNamespace.computeIfAbsent(each.namespace(), _ -> new ArrayList<>()).add(each));
      byNamespace.forEach(this::offloads);
    }
    lengths(ends);
  }

  private List<End> ends(String place, Path namespace) {
    return NetworkInterface.all(checkup.shell(), namespace).stream()
        .filter(NetworkInterface::hasPeer)
        .map(each -> new End(place, namespace, each))
        .toList();
  }

  private void offloads(Path namespace, List<End> ends) {
    StringBuilder script = new StringBuilder();
    for (End each : ends) {
      script.append("ethtool -k ").append(each.name()).append(" | grep -q 'tx-checksumming: on'");
      script.append(" && echo ").append(each.name()).append('\n');
    }
    script.append("true\n");
    List<String> on =
        checkup.shell().attemptIn(namespace, script.toString(), "sh -s").output().lines().toList();
    for (End each : ends) {
      if (on.contains(each.name())) {
        checkup.error(
            "checksum-offload",
            each.place() + " " + each.name(),
            "checksum offload is on, but no network card computes the checksums: ping works, UDP"
                + " and TCP do not",
            "nsenter --net=" + namespace + " ethtool -K " + each.name() + " tx off");
      }
    }
  }

  private void lengths(List<End> ends) {
    for (int i = 0; i < ends.size(); i++) {
      End one = ends.get(i);
      List<End> peers = ends.stream().filter(one::isPeerOf).toList();
      if (peers.size() == 1
          && ends.indexOf(peers.getFirst()) > i
          && peers.getFirst().of().mtuBytes() != one.of().mtuBytes()) {
        End other = peers.getFirst();
        int larger = Math.max(one.of().mtuBytes(), other.of().mtuBytes());
        End smaller = one.of().mtuBytes() < other.of().mtuBytes() ? one : other;
        checkup.error(
            "mtu-unequal",
            one.place() + " " + one.name(),
            "its MTU is %s, but %s at the other end, %s %s: longer frames are lost"
                .formatted(one.of().mtuBytes(), other.of().mtuBytes(), other.place(), other.name()),
            "nsenter --net=%s ip link set %s mtu %s"
                .formatted(smaller.namespace(), smaller.name(), larger));
      }
    }
  }
}
