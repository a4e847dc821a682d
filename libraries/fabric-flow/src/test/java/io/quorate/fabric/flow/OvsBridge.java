package io.quorate.fabric.flow;

import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fixture.DummyOvs;
import io.quorate.fixture.Patience;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SeekableByteChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A real ovs-vswitchd with the dummy datapath: no root, no interfaces, frames in by a control
 * socket and out into a capture file for each port. One bridge {@code br0} with ports 1 to 4.
 */
final class OvsBridge implements AutoCloseable {
  private static final int PORTS = 4;

  /**
   * Frames into the first of these two ports leave by the second, whatever the tables under test.
   */
  private static final int PROBE_IN = 5;

  private static final int PROBE_OUT = 6;
  private static final String PROBE = "0600000000060600000000057aff";
  private static final String PROBE_FLOW =
      "table=0,priority=65535,in_port=" + PROBE_IN + ",dl_type=0x7aff,actions=output:" + PROBE_OUT;

  private static final int PCAP_HEADER_BYTES = 24;
  private static final int PCAP_RECORD_BYTES = 16;

  private static final long PATIENCE_NS = Patience.LIMIT.toNanos();

  private final Path directory;
  private final DummyOvs ovs;
  private final long[] readUpTo = new long[PROBE_OUT + 1];
  private @Nullable SocketChannel control;

  private OvsBridge(Path directory, DummyOvs ovs) {
    this.directory = directory;
    this.ovs = ovs;
  }

  /** Starts one, or skips the test where Open vSwitch is not installed. */
  static OvsBridge start(Path directory) throws IOException {
    OvsBridge made = new OvsBridge(directory, DummyOvs.startWithTunnels(directory));
    try {
      made.control = SocketChannel.open(UnixDomainSocketAddress.of(made.ovs.controlSocket()));
      made.bridge();
      return made;
    } catch (IOException e) {
      made.close();
      throw e;
    }
  }

  /** Replaces all groups and flows. */
  void load(List<String> groups, List<String> flows) throws IOException {
    load(groups, flows, List.of());
  }

  /**
   * Replaces all groups and flows, and forgets addresses and connections.
   *
   * @param oldFlows that only OpenFlow 1.0 takes
   */
  void load(List<String> groups, List<String> flows, List<String> oldFlows) throws IOException {
    ovs.tool("ovs-ofctl", "-O", "OpenFlow15", "del-flows", "br0");
    ovs.tool("ovs-ofctl", "-O", "OpenFlow15", "del-groups", "br0");
    Files.write(directory.resolve("groups"), groups);
    List<String> withProbe = new ArrayList<>(flows);
    withProbe.add(PROBE_FLOW);
    Files.write(directory.resolve("flows"), withProbe);
    ovs.tool("ovs-ofctl", "-O", "OpenFlow15", "add-groups", "br0", "groups");
    ovs.tool("ovs-ofctl", "-O", "OpenFlow14", "--bundle", "add-flows", "br0", "flows");
    if (!oldFlows.isEmpty()) {
      Files.write(directory.resolve("old-flows"), oldFlows);
      ovs.tool("ovs-ofctl", "add-flows", "br0", "old-flows");
    }
    call("fdb/flush", "br0");
    call("dpctl/flush-conntrack");
  }

  /** What leaves, by port, when a frame comes in. */
  Map<Integer, List<String>> send(int inPort, byte[] frame) throws IOException {
    call("revalidator/purge");
    call("dpctl/del-flows"); // The purge skips a cached flow that a revalidator is working on.
    call("netdev-dummy/receive", "p" + inPort, HexFormat.of().formatHex(frame));
    // Each round of the switch's loop serves all ports in any order; a probe that is sent after
    // another
    // one has come through is handled in a later round than the frame.
    awaitProbe();
    awaitProbe();
    Map<Integer, List<String>> out = new TreeMap<>();
    for (int port = 1; port <= PORTS; port++) {
      List<String> frames = newFrames(port);
      if (!frames.isEmpty()) {
        out.put(port, frames);
      }
    }
    return out;
  }

  /**
   * Adds a VXLAN port to br0. Its underlay is a second bridge, which takes over port 4.
   *
   * @param neighbours the Ethernet addresses of other endpoints
   */
  void addTunnel(int number, VxlanPort port, Map<String, String> neighbours) throws IOException {
    String remote =
        port.remote() == VxlanPort.ANY_REMOTE ? "flow" : Ipv4Address.format(port.remote());
    String key = port.vni() == VxlanPort.ANY_VNI ? "flow" : Integer.toString(port.vni());
    ovs.tool("ovs-vsctl", "del-port", "p4");
    ovs.tool(
        ("ovs-vsctl add-br phy -- set bridge phy datapath-type=dummy other-config:hwaddr=%s"
                + " -- add-port phy p4 -- set interface p4 type=dummy options:tx_pcap=%s"
                + " -- add-port br0 vx -- set interface vx type=vxlan ofport_request=%d"
                + " options:remote_ip=%s options:key=%s")
            .formatted(MacAddress.format(port.mac()), capture(4), number, remote, key)
            .split(" ", -1));
    String address = port.ip() + "/" + port.prefixLength();
    call("netdev-dummy/ip4addr", "phy", address);
    call("ovs/route/add", address, "phy");
    for (Map.Entry<String, String> neighbour : neighbours.entrySet()) {
      call("tnl/neigh/set", "phy", neighbour.getKey(), neighbour.getValue());
    }
  }

  @Override
  public void close() throws IOException {
    if (control != null) {
      control.close();
    }
    ovs.close();
  }

  private void bridge() throws IOException {
    List<String> words = new ArrayList<>();
    words.addAll(List.of("ovs-vsctl", "add-br", "br0", "--", "set", "bridge", "br0"));
    words.addAll(List.of("datapath-type=dummy", "fail-mode=secure"));
    words.add("protocols=OpenFlow10,OpenFlow13,OpenFlow14,OpenFlow15");
    for (int port = 1; port <= PROBE_OUT; port++) {
      words.addAll(List.of("--", "add-port", "br0", "p" + port));
      words.addAll(List.of("--", "set", "interface", "p" + port, "type=dummy"));
      words.add("ofport_request=" + port);
      words.add("options:tx_pcap=" + capture(port));
    }
    ovs.tool(words.toArray(new String[0]));
    call("netdev-dummy/set-admin-state", "up");
  }

  private void awaitProbe() throws IOException {
    call("netdev-dummy/receive", "p" + PROBE_IN, PROBE);
    for (long until = System.nanoTime() + PATIENCE_NS; System.nanoTime() < until; ) {
      if (newFrames(PROBE_OUT).contains(PROBE)) {
        return;
      }
      call("version");
    }
    throw new IOException("ovs-vswitchd does not forward");
  }

  private Path capture(int port) {
    return directory.resolve("p" + port + ".pcap");
  }

  private List<String> newFrames(int port) throws IOException {
    List<String> frames = new ArrayList<>();
    long from = Math.max(readUpTo[port], PCAP_HEADER_BYTES);
    try (SeekableByteChannel channel = Files.newByteChannel(capture(port))) {
      long bytes = channel.size() - from;
      if (bytes <= 0) {
        return frames;
      }
      ByteBuffer file = ByteBuffer.allocate((int) bytes).order(ByteOrder.LITTLE_ENDIAN);
      channel.position(from).read(file);
      file.flip();
      while (file.remaining() >= PCAP_RECORD_BYTES) {
        int length = file.getInt(file.position() + 8);
        if (file.remaining() < PCAP_RECORD_BYTES + length) {
          break;
        }
        byte[] frame = new byte[length];
        file.position(file.position() + PCAP_RECORD_BYTES).get(frame);
        frames.add(HexFormat.of().formatHex(frame));
      }
      readUpTo[port] = from + file.position();
    }
    return frames;
  }

  /** One JSON-RPC call; the answer is an object without nested braces or brackets of interest. */
  private void call(String method, String... parameters) throws IOException {
    String quoted = parameters.length == 0 ? "" : "\"" + String.join("\",\"", parameters) + "\"";
    String request = "{\"id\":1,\"method\":\"" + method + "\",\"params\":[" + quoted + "]}";
    SocketChannel open = Objects.requireNonNull(control);
    open.write(ByteBuffer.wrap(request.getBytes(StandardCharsets.UTF_8)));
    StringBuilder answer = new StringBuilder();
    ByteBuffer buffer = ByteBuffer.allocate(65536);
    while (!answer.toString().endsWith("}")) {
      buffer.clear();
      if (open.read(buffer) < 0) {
        throw new IOException("ovs-vswitchd closed its control socket");
      }
      answer.append(StandardCharsets.UTF_8.decode(buffer.flip()));
    }
    if (!answer.toString().contains("\"error\":null")) {
      throw new IOException(method + ": " + answer);
    }
  }
}
