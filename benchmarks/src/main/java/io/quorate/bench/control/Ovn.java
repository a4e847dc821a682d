package io.quorate.bench.control;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.bench.Command;
import io.quorate.bench.control.Cloud.Vm;
import io.quorate.operations.lab.LabSwitch;
import io.quorate.operations.lab.SwitchLab;
import io.quorate.ovs.topology.RunningProcess;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The OVN on the search path, with its defaults. Ports have port security, and there are no ACLs.
 */
final class Ovn implements NetworkController {

  private static final String DAEMON = "--detach --no-chdir -vconsole:off -vsyslog:off";

  private final SwitchLab lab;
  private final Path central;

  Ovn(SwitchLab lab) {
    this.lab = lab;
    this.central = lab.switches().getFirst().runDirectory();
  }

  static String version() {
    return Command.run("ovn-northd --version").split("\\s", -1)[1];
  }

  private static void run(LabSwitch machine, String script) {
    machine.run("export OVN_RUNDIR=$OVS_RUNDIR OVN_LOGDIR=$OVS_RUNDIR; cd $OVS_RUNDIR\n" + script);
  }

  private void runCentral(String script) {
    run(lab.switches().getFirst(), script);
  }

  private void startDatabase(String name) {
    runCentral(
        "ovsdb-server $PWD/%s.db --remote=punix:ovn%<s_db.sock --pidfile=%<s.pid %s"
            .formatted(name, DAEMON));
  }

  @Override
  public void prepare(Cloud cloud) throws IOException {
    for (LabSwitch each : lab.switches()) {
      each.run(
          """
          ovs-vsctl add-br br-int -- set bridge br-int datapath_type=netdev fail-mode=secure \
            -- set open . external_ids:system-id=%s external_ids:ovn-remote=unix:%s/ovnsb_db.sock \
            external_ids:ovn-encap-type=geneve external_ids:ovn-encap-ip=%s \
            external_ids:ovn-bridge-datapath-type=netdev
          """
              .formatted(each.name(), central, each.tunnelIp()));
    }
    runCentral(
        """
        schemas=$(dirname "$(realpath "$(command -v ovn-northd)")")/../share/ovn
        for db in nb sb; do ovsdb-tool create $db.db "$schemas/ovn-$db.ovsschema"; done
        """);
    startDatabase("nb");
    runCentral("ovn-nbctl init");
    for (int router = 0; router < cloud.routers(); router++) {
      StringBuilder command = new StringBuilder("ovn-nbctl lr-add r" + router);
      for (int network : Cloud.networksOf(router).toArray()) {
        command.append(network(router, network));
      }
      runCentral(command.toString());
    }
    RunningProcess.of("ovsdb-server", pid(central, "nb")).end(true);
  }

  private static String network(int router, int network) {
    String routed =
        """
         -- ls-add n%1$s -- lrp-add r%2$s r2n%1$s %3$s %4$s1/24 -- lsp-add n%1$s n2r%1$s \
        -- lsp-set-type n2r%1$s router -- lsp-set-addresses n2r%1$s router \
        -- lsp-set-options n2r%1$s router-port=r2n%1$s\
        """
            .formatted(network, router, new Vm(network, 0xff).mac(), Cloud.prefix(network));
    return Cloud.portsOf(network)
        .map(port ->
            " -- lsp-add n%1$s %2$s -- lsp-set-addresses %2$s '%3$s %4$s' -- lsp-set-port-security %2$s '%3$s %4$s'"
                .formatted(network, port.name(), port.mac(), port.ip()))
        .collect(Collectors.joining("", routed, ""));
  }

  @Override
  public void start(int ports) throws IOException {
    startDatabase("nb");
    startDatabase("sb");
    runCentral("ovn-sbctl init; ovn-northd --pidfile " + DAEMON);
    lab.switches().forEach(each -> run(each, "ovn-controller --pidfile " + DAEMON));
    transact(
        """
        {"op":"wait","table":"Logical_Switch_Port","where":[["type","==",""],["up","!=",true]],
         "columns":["name"],"until":"==","rows":[]}\
        """);
  }

  @Override
  public void add(Vm port) throws IOException {
    transact(
        """
        {"op":"insert","table":"Logical_Switch_Port","uuid-name":"p",
         "row":{"name":"%s","addresses":"%s","port_security":"%<s"}},
        {"op":"mutate","table":"Logical_Switch","where":[["name","==","n%s"]],
         "mutations":[["ports","insert",["named-uuid","p"]]]}\
        """
            .formatted(port.name(), port.mac() + " " + port.ip(), port.network()));
  }

  /** Unlike {@code ovn-nbctl}, this does not download the database first. */
  private void transact(String operations) throws IOException {
    String request =
        "{\"id\":1,\"method\":\"transact\",\"params\":[\"OVN_Northbound\",%s]}"
            .formatted(operations);
    try (SocketChannel socket =
        SocketChannel.open(UnixDomainSocketAddress.of(central.resolve("ovnnb_db.sock")))) {
      socket.write(UTF_8.encode(request));
      ByteBuffer bytes = ByteBuffer.allocate(1 << 16);
      socket.read(bytes);
      String answer = UTF_8.decode(bytes.flip()).toString();
      if (!answer.contains("\"result\":[") || answer.contains("\"error\":\"")) {
        throw new IOException("the northbound database has answered " + answer);
      }
    }
  }

  @Override
  public List<Long> processes() throws IOException {
    List<Long> pids =
        new ArrayList<>(
            List.of(pid(central, "nb"), pid(central, "sb"), pid(central, "ovn-northd")));
    for (LabSwitch each : lab.switches()) {
      pids.add(pid(each.runDirectory(), "ovn-controller"));
    }
    return pids;
  }

  private static long pid(Path folder, String name) throws IOException {
    return Long.parseLong(Files.readString(folder.resolve(name + ".pid")).strip());
  }
}
