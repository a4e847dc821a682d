package io.quorate.fabric.reach;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Expectation;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.TransportPort;
import io.quorate.fabric.packet.Ipv4Address;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One test of reachability. It succeeds if an answer comes from the address and port that it was
 * sent to: an echo reply, a TCP handshake, or the UDP datagram echoed.
 *
 * @param from a host name
 * @param to a host name, or a dotted IPv4 address
 * @param port null for ICMP echo
 */
public record ReachProbe(String from, String to, @Nullable TransportPort port) {

  /** Most probes of one fabric: enough for 256 hosts, of which half listen on a port. */
  public static final int COUNT_MAX = 100_000;

  private record Target(String to, @Nullable TransportPort port) {}

  /**
   * From every host: a ping to every other host, a probe of every listening port, and one of every
   * address in {@code expect}.
   *
   * @throws BadFile if these are more than {@link #COUNT_MAX}
   */
  public static List<ReachProbe> all(Fabric fabric) {
    List<Host> hosts = fabric.networkHosts();
    Set<Target> targets = new LinkedHashSet<>();
    hosts.forEach(host -> targets.add(new Target(host.name(), null)));
    for (Host host : hosts) {
      host.listens().forEach(port -> targets.add(new Target(host.name(), port)));
    }
    for (Expectation rule : fabric.expect()) {
      rule.to().stream()
          .filter(ReachProbe::isAddress)
          .forEach(to -> targets.add(new Target(to, rule.port())));
    }
    if ((long) targets.size() * hosts.size() > COUNT_MAX) {
      throw BadFile.whole(
          fabric.name(),
          "%s hosts and %s destinations make more than %s probes"
              .formatted(hosts.size(), targets.size(), COUNT_MAX),
          "keep a few hosts of each kind");
    }
    List<ReachProbe> probes = new ArrayList<>();
    for (Target target : targets) {
      for (Host host : hosts) {
        if (!target.to().equals(host.name()) && !isOwn(host, target.to())) {
          probes.add(new ReachProbe(host.name(), target.to(), target.port()));
        }
      }
    }
    return probes;
  }

  private static boolean isOwn(Host host, String to) {
    return to.equals(host.ip())
        || (isAddress(to) && host.aliases().contains(Ipv4Address.parse(to)));
  }

  /** A name may begin with a digit too. */
  private static boolean isAddress(String destination) {
    return destination.matches("\\d+(\\.\\d+){3}");
  }

  /** Empty if the destination is a host name. */
  public OptionalInt toAddress() {
    return isAddress(to) ? OptionalInt.of(Ipv4Address.parse(to)) : OptionalInt.empty();
  }

  /** Like {@code web} or {@code web on tcp/80}. */
  public String destination() {
    return port == null ? to : to + " on " + port;
  }

  /** This probe and its result, as the members of a JSON object. */
  public Map<String, Object> document(boolean reached) {
    Map<String, Object> object = new LinkedHashMap<>();
    object.put("from", from);
    object.put("to", to);
    object.put("port", Objects.toString(port, "icmp"));
    object.put("reached", reached);
    return object;
  }

  boolean isCoveredBy(Expectation rule) {
    return Objects.equals(port, rule.port())
        && (rule.from().contains(from) || rule.from().contains(Expectation.ALL))
        && (rule.to().contains(to) || (rule.to().contains(Expectation.ALL) && !isAddress(to)));
  }
}
