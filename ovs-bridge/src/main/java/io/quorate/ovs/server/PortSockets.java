package io.quorate.ovs.server;

import io.quorate.hosts.driver.HostKeeper;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.port.UdpLookup;
import io.quorate.ovs.topology.Deployment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads what a host's kernel says of its service port, from the files of proc_pid_net(5). They stay
 * bound to the namespace in which they were opened, so only opening needs privileges. Not
 * thread-safe.
 *
 * <p>Linux counts a datagram as {@code InDatagrams} when a program has read it. One that came by
 * IPv4 is counted in {@code snmp}, even if its socket is listed in {@code udp6}.
 */
public final class PortSockets implements AutoCloseable {

  /** A read returns the whole lines that fit a page, so a shorter one has reached the end. */
  private static final int FULL_READ_BYTES = 4_096 - 512;

  private static final Pattern BLANKS = Pattern.compile(" +");
  private static final int LOCAL = 1;
  private static final int REMOTE = 2;
  private static final int QUEUES = 4;
  private static final int INODE = 9;

  private record Socket(String address, long inode, boolean hasQueue, boolean isConnected) {
    boolean isIpv6Wildcard() {
      return address.startsWith("0".repeat(32));
    }
  }

  /** A table, and how it writes a local address that takes the service's datagrams. */
  private record Binding(FileChannel table, String address) {}

  private final List<FileChannel> files = new ArrayList<>();

  /** Those of IPv4 come first. */
  private final List<Binding> bindings = new ArrayList<>();

  private final ByteBuffer buffer = ByteBuffer.allocateDirect(8_192);
  private final Supplier<ServerFacts> facts;
  private @Nullable FileChannel counters;
  private final QuickCheck quickCheck;

  /** Not the quick check's, which another thread uses. */
  private final @Nullable UdpLookup lookup;

  private long known;

  /** The connected sockets that were last seen beside one that listens. */
  private List<Long> ofClients = List.of();

  private PortSockets(Supplier<ServerFacts> facts, Supplier<@Nullable UdpLookup> lookups) {
    this.facts = facts;
    this.quickCheck = new QuickCheck(lookups.get());
    this.lookup = lookups.get();
  }

  /** On a host that is gone, no socket is ever found. */
  public static PortSockets open(Deployment live, ServicePort of) {
    Path file = ServerFacts.file(live.runDirectory(), of);
    Supplier<ServerFacts> facts = () -> ServerFacts.read(file);
    Path namespace = live.hostNamespace(of.host().name());
    if (live.isShared()) {
      // Anybody may read a process's tables, but entering its namespace needs more.
      return openIn(namespace.resolve("../../net").normalize(), of, facts);
    }
    return NetworkNamespace.callIn(namespace, () -> openHere(of, facts));
  }

  /** Reads the tables of the calling thread's namespace. */
  static PortSockets openHere(ServicePort of, Supplier<ServerFacts> facts) {
    return new PortSockets(facts, () -> new UdpLookup(of.host().ipv4(), of.port()))
        .open(Path.of("/proc/thread-self/net"), of);
  }

  /** Reads the tables in this folder. */
  static PortSockets openIn(Path tables, ServicePort of, Supplier<ServerFacts> facts) {
    return new PortSockets(facts, () -> null).open(tables, of);
  }

  private PortSockets open(Path tables, ServicePort of) {
    String port = String.format(Locale.ROOT, ":%04X", of.port());
    String any = word(0);
    String own = word(of.host().ipv4());
    counters = openIfThere(tables.resolve("snmp"));
    FileChannel four = openIfThere(tables.resolve("udp"));
    FileChannel six = openIfThere(tables.resolve("udp6"));
    if (four != null) {
      bindings.add(new Binding(four, own + port));
      bindings.add(new Binding(four, any + port));
    }
    if (six != null) {
      bindings.add(new Binding(six, any + any + word(0xffff) + own + port));
      bindings.add(new Binding(six, any + any + word(0xffff) + any + port));
      bindings.add(new Binding(six, any.repeat(4) + port));
    }
    return this;
  }

  /** The tables print four bytes of an address as a number of this machine. */
  static String word(int bytes) {
    ByteBuffer word = ByteBuffer.allocate(Integer.BYTES).putInt(0, bytes);
    return String.format(Locale.ROOT, "%08X", word.order(ByteOrder.nativeOrder()).getInt(0));
  }

  private @Nullable FileChannel openIfThere(Path file) {
    try {
      files.add(FileChannel.open(file));
      return files.getLast();
    } catch (IOException none) {
      return null; // There is no IPv6, or the host is gone.
    }
  }

  public boolean isBound() {
    return look().socket() != 0;
  }

  /** Of several sockets that share the port, one stands for all as long as it exists. */
  public HostKeeper.Look look() {
    try {
      ServerFacts facts = this.facts.get();
      List<Socket> sockets = sockets();
      List<Long> listening = listening(sockets, facts);
      if (known != 0 && !listening.contains(known)) {
        // A socket that closes between the reads of two pages hides another one.
        sockets = sockets();
        listening = listening(sockets, facts);
      }
      if (!listening.contains(known)) {
        known = listening.stream().min(Long::compare).orElse(0L);
      }
      String counts = counters == null ? "" : read(counters);
      int restarts = facts.restartsByNow();
      long socket = known == 0 ? 0 : known + ((long) restarts << Integer.SIZE);
      quickCheck.looked(
          new QuickCheck.Seen(
              socket, listening, facts.sockets().contains(known) ? facts.holders() : List.of()));
      return new HostKeeper.Look(
          socket,
          sockets.stream().anyMatch(Socket::hasQueue),
          counter(counts, "Udp", "InDatagrams"),
          counter(counts, "Udp", "OutDatagrams"),
          counter(counts, "Icmp", "InEchoReps"),
          sockets.stream().anyMatch(Socket::isConnected),
          facts.sockets().contains(known) && !facts.survivorsByNow(restarts).isEmpty(),
          restarts == facts.restarts() && facts.sockets().contains(known) ? facts.keptFile() : "",
          (lookup == null ? OptionalInt.empty() : lookup.bufferBytes())
              .orElse(HostKeeper.Look.DEFAULT_BUFFER_BYTES));
    } catch (IOException hostIsGone) {
      return HostKeeper.Look.NONE;
    }
  }

  /** As {@link HostKeeper#stillRuns}. One thread may call this while another takes a look. */
  public boolean stillRuns(long socket) {
    return quickCheck.stillRuns(socket);
  }

  /** As {@link HostKeeper#isOneProcess}. */
  public boolean isOneProcess(long socket) {
    return quickCheck.isOneProcess(socket);
  }

  /**
   * The sockets that stand for the server: those that get the datagrams of a new client. A server
   * may also connect its only socket, as {@code nc -ul} does. The clients' own sockets do not
   * count, since they may outlive the server in its children.
   */
  private Stream<Socket> ofServer(List<Socket> sockets) {
    if (sockets.stream().allMatch(Socket::isConnected)) {
      return sockets.stream().filter(each -> !ofClients.contains(each.inode()));
    }
    ofClients = sockets.stream().filter(Socket::isConnected).map(Socket::inode).toList();
    return sockets.stream().filter(each -> !each.isConnected());
  }

  /** The inodes of the server's sockets that take IPv4. */
  private List<Long> listening(List<Socket> sockets, ServerFacts facts) {
    return ofServer(sockets)
        .filter(each -> !each.isIpv6Wildcard() || facts.dualStack().contains(each.inode()))
        .map(Socket::inode)
        .toList();
  }

  /** The inodes of the server's sockets, whether or not they take IPv4. */
  Set<Long> listeningInodes() {
    return ofServer().map(Socket::inode).collect(Collectors.toSet());
  }

  boolean hasWildcardOfIpv6() {
    return ofServer().anyMatch(Socket::isIpv6Wildcard);
  }

  private Stream<Socket> ofServer() {
    try {
      return ofServer(sockets());
    } catch (IOException hostIsGone) {
      return Stream.empty();
    }
  }

  /** The table of IPv6 is read only if that of IPv4 has none. */
  private List<Socket> sockets() throws IOException {
    List<Socket> found = new ArrayList<>();
    FileChannel table = null;
    String text = "";
    for (Binding binding : bindings) {
      if (!binding.table().equals(table)) {
        if (found.stream().anyMatch(each -> !each.isConnected())) {
          break;
        }
        table = binding.table();
        text = read(table);
      }
      addSockets(text, binding.address(), found);
    }
    return found;
  }

  private static void addSockets(String table, String address, List<Socket> found) {
    for (String line : table.lines().filter(each -> each.contains(address)).toList()) {
      String[] fields = BLANKS.split(line.strip(), -1);
      if (fields[LOCAL].equals(address)) {
        found.add(
            new Socket(
                address,
                Long.parseLong(fields[INODE]),
                !fields[QUEUES].endsWith(":00000000"),
                !fields[REMOTE].endsWith(":0000")));
      }
    }
  }

  /** A protocol has a line of names, and then one of numbers; 0 if the counter is not there. */
  private static long counter(String counts, String protocol, String name) {
    List<String> lines = counts.lines().filter(each -> each.startsWith(protocol + ": ")).toList();
    int column = lines.size() < 2 ? -1 : List.of(lines.getFirst().split(" ", -1)).indexOf(name);
    return column < 0 ? 0 : Long.parseLong(lines.get(1).split(" ", -1)[column]);
  }

  /** Avoids the read that finds the end, for which the kernel would walk all its sockets again. */
  private String read(FileChannel file) throws IOException {
    StringBuilder text = new StringBuilder();
    int count;
    do {
      count = Math.max(0, file.read(buffer.clear(), text.length()));
      byte[] bytes = new byte[count];
      buffer.get(0, bytes);
      text.append(new String(bytes, StandardCharsets.ISO_8859_1));
    } while (count > FULL_READ_BYTES);
    return text.toString();
  }

  @Override
  public void close() {
    quickCheck.close();
    if (lookup != null) {
      lookup.close();
    }
    closeAll(files);
  }

  static void closeAll(List<FileChannel> files) {
    for (FileChannel each : files) {
      try {
        each.close();
      } catch (IOException e) {
        // It was only read.
      }
    }
  }
}
