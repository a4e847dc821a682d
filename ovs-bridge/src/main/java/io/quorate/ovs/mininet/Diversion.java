package io.quorate.ovs.mininet;

import io.quorate.ovs.topology.NetworkInterface;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.TopologyException;
import java.nio.file.Path;

/**
 * Leads what an interface sends through a veth pair, at whose far end a relay reads the frames and
 * writes them back. They then leave by the interface, so its queueing discipline still applies, and
 * neither the bridge nor its controller sees a change.
 *
 * @param host whose namespace has the interface; empty for that of the switches
 * @param index the interface's, which makes the veth's name unique in the namespace
 * @param ownsHook true if the interface had no {@code clsact} discipline before
 */
public record Diversion(String host, String device, int index, int mtuBytes, boolean ownsHook) {

  /** Of our filters, which come before most others. */
  private static final int PRIORITY = 81;

  static Diversion of(Shell shell, Path namespace, AttachedLinks.End end) {
    NetworkInterface device = end.device();
    String shown = shell.run(Shell.in(namespace, "tc qdisc show dev " + device.name()));
    if (shown.contains("qdisc ingress")) {
      throw new TopologyException(
          "%s has an ingress filter, beside which its frames cannot be harmed; run tc qdisc del dev %1$s ingress, or leave the link's faults out"
              .formatted(device.name()));
    }
    return new Diversion(
        end.host(),
        device.name(),
        device.index(),
        device.mtuBytes(),
        !shown.contains("qdisc clsact"));
  }

  String nearEnd() {
    return "q-f" + index;
  }

  /** Where the relay reads and writes. */
  public String farEnd() {
    return nearEnd() + "p";
  }

  /**
   * Makes all but the filter that diverts. Frames that return from the relay pass, and so do those
   * of the spanning tree: without them it would open a loop.
   */
  void create(Shell shell, Path namespace) {
    shell.feed(
        AttachedPorts.vethScript(nearEnd(), farEnd(), mtuBytes)
            + (ownsHook ? "tc qdisc add dev %s clsact\n".formatted(device) : "")
            + """
            tc qdisc add dev %2$s clsact
            tc filter add dev %2$s ingress u32 match u32 0 0 action mirred egress redirect dev %1$s
            tc filter add dev %1$s egress prio %3$s u32 match u32 0 0 indev %2$s classid 1:1
            tc filter add dev %1$s egress prio %3$s u32 match ether dst 01:80:c2:00:00:00 classid 1:1
            """
                .formatted(device, nearEnd(), PRIORITY),
        Shell.in(namespace, "sh -e -s"));
  }

  /** Fails silently, like all below: the user may have deleted the link meanwhile. */
  void set(Shell shell, Path namespace, boolean on) {
    String filter = " dev %s egress prio %s".formatted(device, PRIORITY + 1);
    String action = " u32 match u32 0 0 action mirred egress redirect dev " + nearEnd();
    var _ =
        shell.attemptIn(
            namespace, "", on ? "tc filter add" + filter + action : "tc filter del" + filter);
  }

  void remove(Shell shell, Path namespace) {
    String script =
        """
        tc filter del dev %1$s egress prio %2$s
        tc filter del dev %1$s egress prio %3$s
        %4$s
        ip link del %5$s
        """
            .formatted(
                device,
                PRIORITY + 1,
                PRIORITY,
                ownsHook ? "tc qdisc del dev " + device + " clsact" : "",
                nearEnd());
    var _ = shell.attemptIn(namespace, script, "sh -s");
  }
}
