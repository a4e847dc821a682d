package io.quorate.ovs.xdp;

import io.quorate.fabric.flow.CountedFlow;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.openflow.SwitchPort;
import io.quorate.openflow.SwitchTables;
import io.quorate.ovs.port.Bpf;
import io.quorate.ovs.port.Interfaces;
import io.quorate.ovs.port.PortException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Forwards frames between the ports of one switch in the kernel, as its tables would. It does so
 * only while it is open, and only as long as this process lives. Loading needs CAP_SYS_ADMIN and
 * CAP_NET_ADMIN; what follows needs no privilege. Thread-safe, except that only one thread may
 * send, which never waits for the others.
 */
public final class XdpCache implements AutoCloseable {

  private static final VarHandle LONG = ValueLayout.JAVA_LONG.varHandle();
  private static final Pattern RELEASE = Pattern.compile("(\\d{1,4})\\.(\\d{1,3})");

  /** Linux 5.19 is the first in which a process may use its maps after it has dropped root. */
  private static final int RELEASE_MIN = 5_019;

  /**
   * An entry in the map, with what this process has sent by it, and what was taken of all counts.
   */
  private static final class Entry {
    /** Null if only this process forwards by the entry. */
    final byte @Nullable [] key;

    final CachedAction action;
    final int egress;
    final AtomicLong sentPackets = new AtomicLong();
    final AtomicLong sentBytes = new AtomicLong();
    long takenPackets;
    long takenBytes;

    Entry(byte @Nullable [] key, CachedAction action, int egress) {
      this.key = key;
      this.action = action;
      this.egress = egress;
    }

    void countSent(int bytes) {
      sentPackets.incrementAndGet();
      sentBytes.addAndGet(bytes);
    }
  }

  private final Bpf bpf;
  private final CachedPorts chosen;
  private final Interfaces interfaces;
  private final int map;
  private final MemorySegment deadline;

  /** The indexes of the chosen interfaces, by name. */
  private final Map<String, Integer> attached = new HashMap<>();

  /** The same by OpenFlow port. */
  private final Map<Integer, Integer> indexes = new ConcurrentHashMap<>();

  /** Replaced, never changed. */
  private volatile Map<CacheKey, Entry> entries = Map.of();

  private final List<CountedFlow> counted = new ArrayList<>();

  private XdpCache(Bpf bpf, CachedPorts chosen) {
    this.bpf = bpf;
    this.chosen = chosen;
    this.map =
        bpf.createHashMap(
            CacheProgram.KEY_BYTES, CacheProgram.VALUE_BYTES, CacheEntries.ENTRIES_MAX);
    int variable = bpf.createVariable(Long.BYTES);
    this.deadline = bpf.share(variable, Long.BYTES);
    int program = bpf.loadXdp("quorate_cache", CacheProgram.instructions(map, variable));
    try (Interfaces present = new Interfaces()) {
      chosen.all().forEach(name -> attached.put(name, present.index(name)));
    }
    attached.values().removeIf(index -> index == 0);
    attached.forEach((name, index) -> {
      if (chosen.intercepted().contains(name)) {
        bpf.attachXdp(program, index, name);
      }
    });
    this.interfaces = new Interfaces();
    if (chosen.onlyTo().isEmpty()) {
      interfaces.bypassQueues();
    }
  }

  /**
   * Puts an empty, shut cache onto those of these interfaces that the calling thread's network
   * namespace has.
   *
   * @throws PortException if the kernel refuses
   */
  public static XdpCache load(CachedPorts ports) {
    Bpf bpf = new Bpf();
    try {
      return new XdpCache(bpf, ports);
    } catch (PortException e) {
      bpf.close();
      throw e;
    }
  }

  /** Why this process cannot load a cache; empty if it can. The trial touches no interface. */
  public static String obstacle() {
    String release = System.getProperty("os.version");
    Matcher numbers = RELEASE.matcher(release);
    if (!System.getProperty("os.name").equals("Linux")
        || !numbers.lookingAt()
        || Integer.parseInt(numbers.group(1)) * 1_000 + Integer.parseInt(numbers.group(2))
            < RELEASE_MIN) {
      return "the XDP cache needs Linux 5.19 or later, not " + release;
    }
    try {
      load(CachedPorts.NONE).close();
      return "";
    } catch (PortException e) {
      return String.valueOf(e.getMessage()).split("; ", 2)[0];
    }
  }

  /** Forwards until this {@link System#nanoTime}. */
  public void openUntil(long ns) {
    LONG.setVolatile(deadline, 0L, KernelClock.at(ns));
  }

  /** Leaves all frames to the switch. */
  public void shut() {
    LONG.setVolatile(deadline, 0L, 0L);
  }

  /**
   * Shuts the cache and replaces its entries by those for a switch with these tables and ports.
   *
   * @param moreTypes EtherTypes to cache even if no flow names them
   */
  public void install(SwitchTables tables, List<SwitchPort> ports, List<Long> moreTypes) {
    shut();
    Map<Integer, Integer> mtus = new HashMap<>();
    Map<Integer, Integer> cached = new HashMap<>();
    Map<Integer, String> names = new HashMap<>();
    synchronized (this) {
      for (SwitchPort port : ports) {
        // An interface of the same name may have replaced the one that has the program.
        int index = interfaces.index(port.name());
        if (attached.getOrDefault(port.name(), -1) == index) {
          cached.put(port.number(), index);
          names.put(port.number(), port.name());
          mtus.put(index, interfaces.mtuBytes(port.name()));
        }
      }
    }
    Set<Integer> live =
        ports.stream()
            .filter(port -> port.isLive(true))
            .map(SwitchPort::number)
            .collect(Collectors.toSet());
    replace(
        CacheEntries.of(tables, cached.keySet(), live, moreTypes),
        cached,
        mtus,
        (from, to) -> chosen.redirects(names.getOrDefault(from, ""), names.getOrDefault(to, "")));
  }

  private synchronized void replace(
      Map<CacheKey, CachedAction> next,
      Map<Integer, Integer> cached,
      Map<Integer, Integer> mtus,
      BiPredicate<Integer, Integer> redirects) {
    collect();
    entries.values().stream()
        .map(entry -> entry.key)
        .filter(Objects::nonNull)
        .forEach(key -> bpf.remove(map, key));
    entries = Map.of();

    indexes.putAll(cached);
    Map<CacheKey, Entry> installed = new HashMap<>();
    next.forEach((key, action) -> {
      int egress = index(action.port());
      byte[] inKernel = null;
      if (redirects.test(key.port(), action.port())) {
        inKernel = CacheProgram.key(key, index(key.port()));
        bpf.put(
            map, inKernel, CacheProgram.value(key, action, egress, mtus.getOrDefault(egress, 0)));
      }
      installed.put(key, new Entry(inKernel, action, egress));
    });
    entries = installed;
  }

  private int index(int port) {
    return indexes.getOrDefault(port, 0);
  }

  public int size() {
    return entries.size();
  }

  /** True if the tables send this untagged frame from one port to the other, unchanged. */
  public boolean forwards(int from, int to, byte[] frame) {
    Entry entry = unchanging(from, frame);
    return entry != null && entry.action.port() == to;
  }

  private @Nullable Entry unchanging(int from, byte[] frame) {
    long destination = Ethernet.destination(frame);
    int type = Ethernet.type(frame);
    Map<CacheKey, Entry> all = entries;
    Entry entry = all.get(new CacheKey(from, 0, 0, CacheKey.Shape.DESTINATION, destination));
    if (entry == null) {
      entry = all.get(new CacheKey(from, 0, type, CacheKey.Shape.DESTINATION, destination));
    }
    boolean isPlain =
        entry != null
            && !Ethernet.isTagType(type)
            && entry.action.vlan() == 0
            && entry.action.destination() == CachedAction.UNCHANGED;
    return isPlain ? entry : null;
  }

  /**
   * Sends a frame out of a port, as a packet-out does, and counts it as if it had been forwarded.
   */
  public void send(int from, int to, byte[] frame) {
    interfaces.send(index(to), frame, frame.length);
    Entry entry = unchanging(from, frame);
    if (entry != null && entry.action.port() == to) {
      entry.countSent(frame.length);
    }
  }

  /**
   * Does with a frame what the cache would if it came in by this port, provided that is to send it
   * on unchanged; false otherwise. The caller must know that the cache is open.
   */
  public boolean forward(int from, byte[] frame, int length) {
    Entry entry = unchanging(from, frame);
    if (entry == null) {
      return false;
    }
    interfaces.send(entry.egress, frame, length);
    entry.countSent(length);
    return true;
  }

  /** Sends the frames that were gathered; returns how many the ports have refused. */
  public int flush() {
    return interfaces.flush();
  }

  /** What flows have to add to their counters since the last call; a flow may occur repeatedly. */
  public synchronized List<CountedFlow> takeCounts() {
    collect();
    List<CountedFlow> taken = List.copyOf(counted);
    counted.clear();
    return taken;
  }

  private void collect() {
    for (Entry entry : entries.values()) {
      byte[] stored =
          entry.key == null
              ? new byte[CacheProgram.VALUE_BYTES]
              : bpf.get(map, entry.key, CacheProgram.VALUE_BYTES);
      ByteBuffer value = ByteBuffer.wrap(stored).order(ByteOrder.LITTLE_ENDIAN);
      long packets =
          entry.sentPackets.get() + value.getLong(CacheProgram.PACKETS) - entry.takenPackets;
      long bytes = entry.sentBytes.get() + value.getLong(CacheProgram.BYTES) - entry.takenBytes;
      entry.takenPackets += packets;
      entry.takenBytes += bytes;
      for (Flow.Key key : packets == 0 && bytes == 0 ? List.<Flow.Key>of() : entry.action.flows()) {
        Flow flow = new Flow(key.table(), key.priority(), 0, 0, 0, key.match(), List.of());
        counted.add(new CountedFlow(flow, packets, bytes));
      }
    }
  }

  /** Takes the program off the interfaces. */
  @Override
  public synchronized void close() {
    entries = Map.of();
    bpf.close();
    interfaces.close();
  }
}
