package io.quorate.operations.join;

import io.quorate.operations.OperationFailure;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.TopologyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Configures an Open vSwitch for the controller, in one transaction. Open vSwitch empties a bridge
 * that loses its last controller or changes its fail mode, so only what differs is written.
 *
 * <p>It sets:
 *
 * <ul>
 *   <li>{@code Open_vSwitch}: {@code external_ids}: {@code quorate-name} (without it the controller
 *       takes {@code system-id}), {@code quorate-bridge}, {@code quorate-tunnel-ip}; the TLS files.
 *   <li>The bridge: fail mode {@code secure}, so that it keeps forwarding without controllers; no
 *       in-band control; a fixed datapath id, which is new for each name.
 *   <li>Port {@code quorate-vxlan}: VXLAN on UDP port 4789, with endpoint and network chosen by
 *       flows.
 *   <li>Controllers and managers: one of each for every controller, redialled within 8 s. Managers
 *       of other programs stay.
 * </ul>
 */
public final class SwitchJoin {

  /** The switch as it is configured afterwards. */
  public record Joined(
      String name, String bridge, String tunnelIp, List<String> controllers, boolean changed) {}

  private static final String TUNNEL = "quorate-vxlan";
  private static final String NAME = "external_ids:quorate-name";
  private static final String BRIDGE = "external_ids:quorate-bridge";
  private static final String TUNNEL_IP = "external_ids:quorate-tunnel-ip";
  private static final String DATAPATH_ID = "other_config:datapath-id";

  /** A controller writes its store's id here. Any store may replace the value {@code any}. */
  private static final String STORE = "external_ids:quorate-store";

  /** The one flow of a bridge that has never had a controller. */
  private static final String LEARNING = "priority=0 actions=NORMAL";

  /** Tells our controllers and managers from those of other programs. */
  private static final String MARK = "external_ids:quorate=join";

  /** The longest pause between two attempts to connect is also the longest time for a handshake. */
  private static final String PATIENCE = "max_backoff=8000";

  private final Shell shell;
  private final List<String> prefix;
  private final Path socket;
  private final List<String> transaction = new ArrayList<>();

  private SwitchJoin(Shell shell, List<String> prefix, Path runDirectory) {
    this.shell = shell;
    this.prefix = prefix;
    this.socket = runDirectory.resolve("db.sock");
  }

  /**
   * Joins the Open vSwitch of a run directory; throws {@link TopologyException} if it cannot.
   *
   * @param prefix runs a command in the switch's network namespace; empty for this one
   */
  public static Joined run(
      Shell shell, List<String> prefix, Path runDirectory, JoinOptions options) {
    return new SwitchJoin(shell, prefix, runDirectory).run(options);
  }

  private Joined run(JoinOptions options) {
    if (!Files.exists(socket)) {
      throw new OperationFailure(
          "there is no " + socket + "; start Open vSwitch, or name another --ovs-rundir");
    }
    String name = first(options.name(), setting(NAME), run("uname", "-n").strip());
    String bridge = first(options.bridge(), setting(BRIDGE), "br-int");
    String tunnelIp = first(options.tunnelIp(), setting(TUNNEL_IP));
    String before = settings(bridge);
    boolean frees = options.acceptsLoss() && !get("Bridge", bridge, STORE).equals("any");
    String datapath = configureBridge(bridge, options.datapath(), !name.equals(setting(NAME)));
    if (options.acceptsLoss()) {
      add("set", "Bridge", bridge, STORE + "=any");
    } else {
      requireUnused(bridge);
    }
    add("set", "Open_vSwitch", ".", NAME + "=" + name, BRIDGE + "=" + bridge);
    if (!tunnelIp.isEmpty()) {
      checkUnderlay(tunnelIp, datapath);
      configureTunnel(bridge, tunnelIp);
    }
    configurePeers(bridge, options);
    vsctl(transaction.toArray(String[]::new));
    for (String each : List.of(bridge, TUNNEL)) {
      String error = get("Interface", each, "error");
      if (!error.isEmpty()
          || (each.equals(bridge) && get("Bridge", each, "datapath_id").isEmpty())) {
        throw new OperationFailure(
            "%s does not work: %s; see the log of ovs-vswitchd"
                .formatted(each, first(error, "there is no datapath " + datapath)));
      }
    }
    List<String> controllers = vsctl("get-controller", bridge).lines().toList();
    return new Joined(
        name, bridge, tunnelIp, controllers, frees || !before.equals(settings(bridge)));
  }

  /** What a join writes, and no controller does. A controller may be changing other columns. */
  private String settings(String bridge) {
    return vsctl(
        """
        --columns=external_ids,manager_options,ssl list Open_vSwitch
        -- --if-exists --columns=controller,fail_mode,other_config,protocols list Bridge %s
        -- --if-exists --columns=type,options list Interface %s
        -- --columns=max_backoff list Controller
        -- --columns=max_backoff list Manager\
        """
            .formatted(bridge, TUNNEL)
            .split("\\s+", -1));
  }

  /** OVN programs its bridge through the management socket, so flows alone show a user too. */
  private void requireUnused(String bridge) {
    if (get("Bridge", bridge, "name").isEmpty()) {
      return;
    }
    Map<String, String> controllers = controllers(bridge);
    boolean isClaimed = !get("Bridge", bridge, STORE).isEmpty();
    controllers.forEach((target, uuid) -> {
      if (!isOurs(uuid)) {
        throw inUse(bridge, "another controller, " + target);
      }
    });
    if (controllers.isEmpty() && !isClaimed && hasFlows(bridge)) {
      throw inUse(bridge, "flows that another program may need");
    }
  }

  private static OperationFailure inUse(String bridge, String what) {
    return new OperationFailure(
        "bridge %s has %s; name another --bridge, or add --accept-loss to take it and delete its flows"
            .formatted(bridge, what));
  }

  private boolean isOurs(String controller) {
    return !get("Controller", controller, "external_ids:quorate").isEmpty();
  }

  private boolean hasFlows(String bridge) {
    Shell.Outcome dump =
        shell.attempt(
            "",
            "ovs-ofctl",
            "--timeout=20",
            "--protocols=OpenFlow10,OpenFlow11,OpenFlow12,OpenFlow13,OpenFlow14,OpenFlow15",
            "--no-stats",
            "dump-flows",
            "unix:" + socket.resolveSibling(bridge + ".mgmt"));
    if (dump.exit() != 0) {
      throw new OperationFailure(
          "the flows of bridge " + bridge + " cannot be read; is ovs-vswitchd running?");
    }
    return dump.output().lines().map(String::strip).anyMatch(each -> !each.equals(LEARNING));
  }

  /** The uuids of a bridge's controllers, by target. */
  private Map<String, String> controllers(String bridge) {
    Map<String, String> controllers = new LinkedHashMap<>();
    for (String uuid : get("Bridge", bridge, "controller").split(", ", -1)) {
      if (!uuid.isEmpty()) {
        controllers.put(get("Controller", uuid, "target"), uuid);
      }
    }
    return controllers;
  }

  /** Returns the bridge's datapath. */
  private String configureBridge(String bridge, String wanted, boolean renamed) {
    boolean exists = !get("Bridge", bridge, "name").isEmpty();
    String usual = Files.exists(Path.of("/sys/module/openvswitch")) ? "system" : "netdev";
    String datapath =
        exists ? first(get("Bridge", bridge, "datapath_type"), "system") : first(wanted, usual);
    if (!exists) {
      add("add-br", bridge);
      add("set", "Bridge", bridge, "datapath_type=" + datapath);
    } else if (!first(wanted, datapath).equals(datapath)) {
      throw new OperationFailure(
          "bridge %s has the datapath %s; leave out --datapath, or delete the bridge"
              .formatted(bridge, datapath));
    }
    // In-band control would add hidden flows, which let tenants' ARP and DHCP bypass ours.
    add("set", "Bridge", bridge, "fail_mode=secure", "other_config:disable-in-band=true");
    if (!get("Bridge", bridge, "protocols").isEmpty()) {
      add("add", "Bridge", bridge, "protocols", "OpenFlow13");
    }
    // Otherwise the id follows the ports' addresses. A cloned machine gets a new one with its name.
    if (renamed || get("Bridge", bridge, DATAPATH_ID).isEmpty()) {
      String id = HexFormat.of().toHexDigits(new SecureRandom().nextLong());
      add("set", "Bridge", bridge, DATAPATH_ID + "=" + id);
    }
    return datapath;
  }

  private void checkUnderlay(String address, String datapath) {
    if (datapath.equals("dummy")) {
      return;
    }
    String[] words = run("ip", "-o", "-4", "address", "show", "to", address).split("\\s+", -1);
    if (words.length < 2) {
      throw new OperationFailure(
          "no interface has the address "
              + address
              + "; give --tunnel-ip an address of this machine");
    }
    if (datapath.equals("system")) {
      return;
    }
    String device = words[1];
    if (!get("Interface", device, "type").equals("internal")) {
      throw new OperationFailure(
          ("the userspace datapath cannot send tunnels from %s; add it to a bridge of its own, and"
                  + " move %s to that bridge (docs/built-on/controller-switches.md)")
              .formatted(device, address));
    }
    String underlay =
        get("Bridge", device, "name").isEmpty() ? vsctl("iface-to-br", device) : device;
    for (String each : vsctl("list-ifaces", underlay).lines().toList()) {
      if (get("Interface", each, "type").isEmpty() && answersForOthers(each)) {
        throw new OperationFailure(
            "%s answers ARP for %s too; run ip link set %1$s arp off".formatted(each, address));
      }
    }
  }

  /** Whether the kernel answers ARP on a device for the addresses of its other devices. */
  private boolean answersForOthers(String device) {
    String setting = "/proc/sys/net/ipv4/conf/%s/arp_ignore";
    int mode =
        run("cat", setting.formatted("all"), setting.formatted(device))
            .lines()
            .mapToInt(Integer::parseInt)
            .max()
            .orElse(0);
    return !List.of(1, 2, 8).contains(mode)
        && !run("ip", "-o", "link", "show", device).contains("NOARP");
  }

  /** It requests no number, because that would take the number from another port. */
  private void configureTunnel(String bridge, String address) {
    add("set", "Open_vSwitch", ".", TUNNEL_IP + "=" + address);
    add("--may-exist", "add-port", bridge, TUNNEL);
    add(
        "set",
        "Interface",
        TUNNEL,
        "type=vxlan",
        "options:remote_ip=flow",
        "options:key=flow",
        "options:local_ip=" + address);
  }

  private void configurePeers(String bridge, JoinOptions options) {
    JoinOptions.KeyFiles files = options.tls();
    if (files != null) {
      configureTls(files);
    }
    Map<String, String> controllers = new LinkedHashMap<>();
    controllers(bridge)
        .forEach((target, uuid) -> {
          if (isOurs(uuid)) {
            controllers.put(target, uuid);
          } else {
            add("remove", "Bridge", bridge, "controller", uuid);
          }
        });
    Map<String, String> managers = managers(MARK);
    // Earlier releases allowed a second.
    for (String table : List.of("Controller", "Manager")) {
      vsctl("--bare", "--columns=_uuid", "find", table, MARK, "max_backoff=1000")
          .lines()
          .filter(uuid -> !uuid.isEmpty())
          .forEach(uuid -> add("set", table, uuid, PATIENCE));
    }
    List<JoinOptions.Peer> peers = options.peers();
    if (peers.isEmpty() && !managers.isEmpty() && !controllers.isEmpty()) {
      return;
    }
    peers = peers.isEmpty() ? List.of(JoinOptions.Peer.parse("127.0.0.1", false)) : peers;
    boolean tls =
        files != null || managers.keySet().stream().anyMatch(each -> each.contains("ssl:"));
    for (JoinOptions.Peer each : peers) {
      if (!tls && !each.host().isLoopbackAddress()) {
        throw new OperationFailure(
            each.host().getHostAddress()
                + " is not a loopback address, so it needs TLS; give --certificate, --key and"
                + " --trust");
      }
    }
    List<String> bridges =
        peers.stream().map(each -> each.target(each.openFlowPort(), tls)).toList();
    replace(List.of("Bridge", bridge, "controller"), "Controller", controllers, bridges);
    List<String> databases =
        new ArrayList<>(peers.stream().map(each -> each.target(each.ovsdbPort(), tls)).toList());
    Map<String, String> all = managers();
    databases.removeIf(each -> all.containsKey(each) && !managers.containsKey(each));
    replace(List.of("Open_vSwitch", ".", "manager_options"), "Manager", managers, databases);
  }

  private void configureTls(JoinOptions.KeyFiles files) {
    List<String> paths = new ArrayList<>();
    for (Path each : List.of(files.key(), files.certificate(), files.trust())) {
      if (!Files.isRegularFile(each)) {
        throw new OperationFailure(each + " is not a file; name one in PEM format");
      }
      paths.add(each.toAbsolutePath().normalize().toString());
    }
    String now = vsctl("--bare", "--columns=private_key,certificate,ca_cert", "list", "SSL");
    if (!now.lines().toList().equals(paths)) {
      add("set-ssl", paths.get(0), paths.get(1), paths.get(2));
    }
  }

  /** Brings a column to the wanted targets, and leaves the rows that it has for them. */
  private void replace(
      List<String> column, String table, Map<String, String> have, List<String> wanted) {
    have.forEach((target, uuid) -> {
      if (!wanted.contains(target)) {
        add("remove", column.get(0), column.get(1), column.get(2), uuid);
      }
    });
    for (String target :
        wanted.stream().distinct().filter(each -> !have.containsKey(each)).toList()) {
      String id = "@row" + transaction.size();
      add("--id=" + id, "create", table, "target=\"" + target + "\"", PATIENCE, MARK);
      add("add", column.get(0), column.get(1), column.get(2), id);
    }
  }

  /** The uuids of managers, by target. */
  private Map<String, String> managers(String... conditions) {
    List<String> query = new ArrayList<>(List.of("--format=csv", "--data=bare", "--no-headings"));
    query.addAll(List.of("--columns=_uuid,target", "find", "Manager"));
    query.addAll(List.of(conditions));
    Map<String, String> rows = new LinkedHashMap<>();
    vsctl(query.toArray(String[]::new))
        .lines()
        .map(line -> line.split(",", 2))
        .forEach(row -> rows.put(row[1], row[0]));
    return rows;
  }

  private void add(String... command) {
    transaction.add("--");
    transaction.addAll(List.of(command));
  }

  private String setting(String column) {
    return get("Open_vSwitch", ".", column);
  }

  /** Empty if there is no such row, key or value. */
  private String get(String table, String row, String column) {
    return vsctl("--if-exists", "get", table, row, column).replaceAll("^[\"\\[]|[\"\\]]$", "");
  }

  private String vsctl(String... arguments) {
    List<String> command =
        new ArrayList<>(List.of("ovs-vsctl", "--db=unix:" + socket, "--timeout=20"));
    command.addAll(List.of(arguments));
    Shell.Outcome outcome = shell.attempt("", command.toArray(String[]::new));
    if (outcome.exit() != 0) {
      throw new OperationFailure(
          outcome.output().contains("Alarm clock")
              ? "Open vSwitch has not answered within 20 s; is ovs-vswitchd running?"
              : outcome.output().lines().findFirst().orElse("ovs-vsctl has failed"));
    }
    return outcome.output().strip();
  }

  private String run(String... command) {
    return shell.run(Stream.concat(prefix.stream(), Stream.of(command)).toArray(String[]::new));
  }

  private static String first(String... texts) {
    return Stream.of(texts).filter(each -> !each.isEmpty()).findFirst().orElse("");
  }
}
