package io.quorate.ovs.server;

import io.quorate.fabric.hosts.HostKeeper;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.topology.Deployment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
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

  private record Socket(long inode, boolean hasQueue) {}

  /** A table, and how it writes a local address that takes the service's datagrams. */
  private record Binding(FileChannel table, String address) {}

  private final List<FileChannel> files = new ArrayList<>();

  /** In the order in which the kernel prefers them. */
  private final List<Binding> bindings = new ArrayList<>();

  private final ByteBuffer buffer = ByteBuffer.allocateDirect(8_192);
  private @Nullable FileChannel counters;
  private long known;

  private PortSockets() {}

  /** On a host that is gone, no socket is ever found. */
  public static PortSockets open(Deployment live, ServicePort of) {
    PortSockets sockets = new PortSockets();
    Path namespace = live.hostNamespace(of.host().name());
    if (live.isShared()) {
      // Anybody may read a process's tables, but entering its namespace needs more.
      return sockets.open(namespace.resolve("../../net").normalize(), of);
    }
    return NetworkNamespace.callIn(
        namespace, () -> sockets.open(Path.of("/proc/thread-self/net"), of));
  }

  /** Looks at the namespace of this process. */
  static PortSockets openHere(ServicePort of) {
    return new PortSockets().open(Path.of("/proc/self/net"), of);
  }

  private PortSockets open(Path tables, ServicePort of) {
    String port = ":%04X".formatted(of.port());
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
      bindings.add(new Binding(six, any.repeat(4) + port));
    }
    return this;
  }

  /** The tables print four bytes of an address as a number of this machine. */
  private static String word(int bytes) {
    ByteBuffer word = ByteBuffer.allocate(Integer.BYTES).putInt(0, bytes);
    return "%08X".formatted(word.order(ByteOrder.nativeOrder()).getInt(0));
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
      List<Socket> sockets = sockets();
      if (sockets.stream().noneMatch(each -> each.inode() == known)) {
        known = sockets.stream().mapToLong(Socket::inode).min().orElse(0);
      }
      return new HostKeeper.Look(known, sockets.stream().anyMatch(Socket::hasQueue), received());
    } catch (IOException hostIsGone) {
      return new HostKeeper.Look(0, false, 0);
    }
  }

  private List<Socket> sockets() throws IOException {
    FileChannel table = null;
    String text = "";
    for (Binding binding : bindings) {
      if (!binding.table().equals(table)) {
        table = binding.table();
        text = read(table);
      }
      List<Socket> found = sockets(text, binding.address());
      if (!found.isEmpty()) {
        return found;
      }
    }
    return List.of();
  }

  /** A connected socket is left out, because it serves one peer only. */
  private static List<Socket> sockets(String table, String address) {
    List<Socket> found = new ArrayList<>();
    for (String line : table.lines().filter(each -> each.contains(address)).toList()) {
      String[] fields = BLANKS.split(line.strip(), -1);
      if (fields[LOCAL].equals(address) && fields[REMOTE].endsWith(":0000")) {
        found.add(new Socket(Long.parseLong(fields[INODE]), !fields[QUEUES].endsWith(":00000000")));
      }
    }
    return found;
  }

  /** The first number in the second line that begins with {@code Udp:}. */
  private long received() throws IOException {
    String text = counters == null ? "" : read(counters);
    int line = text.lastIndexOf("\nUdp: ");
    if (line < 0) {
      return 0;
    }
    int from = line + "\nUdp: ".length();
    return Long.parseLong(text, from, text.indexOf(' ', from), 10);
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
    for (FileChannel each : files) {
      try {
        each.close();
      } catch (IOException e) {
        // It was only read.
      }
    }
  }
}
