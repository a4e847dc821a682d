package io.quorate.operations.lab;

import io.quorate.operations.join.JoinOptions;
import io.quorate.operations.join.SwitchJoin;
import io.quorate.ovs.topology.NamespaceGroup;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.RunningProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** One machine of a {@link SwitchLab}. Its bridge {@code br-phy} has the tunnel address. */
public final class LabSwitch {

  /** The device that leads to the outside network. It is in no bridge until the switch joins. */
  public static final String OUTSIDE_DEVICE = "outside";

  private static final String DAEMON = "--pidfile --detach --no-chdir -vconsole:off -vsyslog:off";

  private static final String DATABASE =
      """
      ovsdb-server "$OVS_DBDIR/conf.db" --remote="punix:$OVS_RUNDIR/db.sock" \
        --remote=db:Open_vSwitch,Open_vSwitch,manager_options \
        --private-key=db:Open_vSwitch,SSL,private_key --certificate=db:Open_vSwitch,SSL,certificate \
        --ca-cert=db:Open_vSwitch,SSL,ca_cert\
      """;

  private final NamespaceGroup group;
  private final int number;
  private final String namespace;
  private final boolean dummyPorts;
  private final String datapathType;

  LabSwitch(NamespaceGroup group, String hub, int number, boolean dummyPorts, String datapathType) {
    this.group = group;
    this.number = number;
    this.dummyPorts = dummyPorts;
    this.datapathType = datapathType;
    this.namespace = group.add(name());
    wire(hub);
    run("mkdir -p \"$OVS_RUNDIR\"; ovsdb-tool create \"$OVS_DBDIR/conf.db\"");
    startDatabase();
    run("ovs-vsctl --no-wait init");
    startSwitchDaemon();
    addUnderlayBridge();
  }

  /** The userspace datapath does not finish the checksums that the kernel leaves to a device. */
  private void wire(String hub) {
    group.run(
        hub,
        """
        for network in underlay control outside; do
          ip link add %1$s-$network master $network up type veth peer name $network netns %2$s
          ip -n %2$s link set $network up
        done
        ethtool -K %1$s-outside tx off
        ip -n %2$s link set underlay arp off
        ip -n %2$s address add 192.168.76.%3$s/24 dev control
        """
            .formatted(name(), namespace, number));
  }

  /** With a MAC address of its own, the kernel does not see the tunnels' frames on the device. */
  private void addUnderlayBridge() {
    run(
        String.format(
            Locale.ROOT,
            """
            ovs-vsctl add-br br-phy -- set bridge br-phy datapath_type=%s \
              other_config:hwaddr=02:00:00:00:77:%02x -- add-port br-phy underlay
            ip address add %s/24 dev br-phy
            ip link set br-phy up
            """,
            datapathType,
            number,
            tunnelIp()));
  }

  boolean isInUserspace() {
    return datapathType.equals(SwitchLab.USERSPACE);
  }

  public String name() {
    return "s" + number;
  }

  public String namespace() {
    return namespace;
  }

  public String tunnelIp() {
    return "192.168.77." + number;
  }

  /** Its {@code OVS_RUNDIR}, with {@code db.sock} and the files of the daemons' process ids. */
  public Path runDirectory() {
    return RunFile.OVS.in(group.directory()).resolve(name());
  }

  /** Runs shell lines on this machine, where Open vSwitch's commands find its daemons. */
  public String run(String script) {
    return group.run(
        namespace,
        "export OVS_RUNDIR=\"$OVS_RUNDIR/%s\"\nexport OVS_DBDIR=\"$OVS_RUNDIR\"\n%s"
            .formatted(name(), script));
  }

  /** The running {@code ovsdb-server} or {@code ovs-vswitchd}. */
  public RunningProcess daemon(String program) {
    return RunningProcess.of(
        program, Long.parseLong(run("cat \"$OVS_RUNDIR/" + program + ".pid\"").strip()));
  }

  /** Starts ovsdb-server, also after it has been ended. */
  public void startDatabase() {
    start(DATABASE, "ovsdb-server");
  }

  /** Starts ovs-vswitchd, also after it has been ended. */
  public void startSwitchDaemon() {
    start("ovs-vswitchd" + (dummyPorts ? " --enable-dummy" : ""), "ovs-vswitchd");
  }

  private void start(String command, String program) {
    run("%s %s --log-file=\"$OVS_LOGDIR/%s-%s.log\"".formatted(command, DAEMON, name(), program));
  }

  /** As {@code quorate control join}; then the outside network gets a port in {@code br-int}. */
  public void join(List<JoinOptions.Peer> peers, JoinOptions.@Nullable KeyFiles tls) {
    List<String> inside = List.of("ip", "netns", "exec", namespace);
    JoinOptions options = new JoinOptions(name(), "", datapathType, tunnelIp(), peers, tls, false);
    var _ = SwitchJoin.run(group.shell(), inside, runDirectory(), options);
    run("ovs-vsctl --may-exist add-port br-int " + OUTSIDE_DEVICE);
  }
}
