package io.quorate.ovs.port;

import java.lang.foreign.MemorySegment;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.pcap4j.core.BpfProgram.BpfCompileMode;
import org.pcap4j.core.NotOpenException;
import org.pcap4j.core.PcapHandle;
import org.pcap4j.core.PcapHandle.PcapDirection;
import org.pcap4j.core.PcapNativeException;
import org.pcap4j.core.PcapNetworkInterface.PromiscuousMode;

/**
 * A port of libpcap, through Pcap4J. A thread of its own, {@link PcapReader}, takes the frames;
 * what is sent goes out at once, since libpcap knows no batches. libpcap does not report the
 * interface's state. On Linux it is read from an idle socket, which stays in the namespace in which
 * it was opened; elsewhere it comes from the JDK.
 */
final class PcapPort extends PolledPort {

  private static final int ETHERNET_HEADER_BYTES = 14;
  private static final int ETHERNET = 1;
  private static final int BATCH = 64;
  private static final int READ_TIMEOUT_MS = 10;

  private final String name;
  private final @Nullable PacketSocket socket;
  private final PortOptions options;
  private final PcapHandle handle;
  private final PcapReader reader;
  private final AtomicBoolean woken = new AtomicBoolean();
  private long lookedNs = System.nanoTime();
  private long reportedUnsent;
  private long handleDrops;
  private boolean closed;

  PcapPort(String name, PortOptions options) {
    this.name = name;
    this.options = options;
    PacketSocket opened = null;
    try {
      opened = Native.isLinux() ? new PacketSocket(name) : null;
      handle = open(name, options);
    } catch (PortException e) {
      if (opened != null) {
        opened.close();
      }
      waits.close();
      throw e;
    }
    socket = opened;
    reader = new PcapReader(handle, name, super::wakeUp);
  }

  /** A handle that hands each frame over as soon as it is there, and not our own. */
  private static PcapHandle open(String name, PortOptions options) {
    PcapHandle handle = null;
    try {
      handle =
          new PcapHandle.Builder(name)
              .snaplen(options.frameBytesMax())
              .promiscuousMode(
                  options.promiscuous()
                      ? PromiscuousMode.PROMISCUOUS
                      : PromiscuousMode.NONPROMISCUOUS)
              .timeoutMillis(READ_TIMEOUT_MS)
              .immediateMode(true)
              .bufferSize(options.bufferBytes())
              .build();
      if (handle.getDlt().value() != ETHERNET) {
        handle.close();
        throw new PortException(
            "interface " + name + " is not an Ethernet interface; name one that is");
      }
      handle.setDirection(PcapDirection.IN);
      if (!options.etherTypes().isEmpty()) {
        String filter =
            options.etherTypes().stream()
                .map(type -> "ether proto 0x" + Integer.toHexString(type))
                .collect(Collectors.joining(" or "));
        handle.setFilter(filter, BpfCompileMode.OPTIMIZE);
      }
      return handle;
    } catch (PcapNativeException | NotOpenException e) {
      if (handle != null) {
        handle.close();
      }
      throw refused(name, String.valueOf(e.getMessage()));
    } catch (LinkageError e) {
      throw new PortException(
          "the port kind pcap4j needs libpcap, which cannot be loaded; install it (Debian: apt"
              + " install libpcap0.8) or use ffm");
    }
  }

  private static PortException refused(String name, String why) {
    String words = why.toLowerCase(Locale.ROOT);
    if (words.contains("perm") || words.contains("not permitted")) {
      return PacketSocket.notPrivileged(name);
    }
    return words.contains("no such device")
        ? PacketSocket.noSuchInterface(name)
        : new PortException("interface " + name + ": libpcap: " + why.replace('\n', ' ').strip());
  }

  @Override
  public String interfaceName() {
    return name;
  }

  @Override
  public long macAddress() {
    if (socket != null) {
      return socket.macAddress();
    }
    try {
      NetworkInterface found = NetworkInterface.getByName(name);
      byte[] bytes = found == null ? null : found.getHardwareAddress();
      long address = 0;
      for (int i = 0; bytes != null && i < bytes.length; i++) {
        address = address << 8 | (bytes[i] & 0xff);
      }
      return address;
    } catch (SocketException e) {
      throw new PortException("interface " + name + ": " + e.getMessage());
    }
  }

  @Override
  public PortState state() {
    if (socket != null) {
      return socket.state();
    }
    try {
      NetworkInterface found = NetworkInterface.getByName(name);
      return found == null ? PortState.GONE : found.isUp() ? PortState.UP : PortState.DOWN;
    } catch (SocketException e) {
      return PortState.DOWN;
    }
  }

  @Override
  public int receive(long timeoutNs, FrameHandler handler) {
    long start = System.nanoTime();
    long left = timeoutNs;
    while (true) {
      int frames = take(handler);
      if (frames > 0 || woken.getAndSet(false) || left <= 0) {
        return frames;
      }
      waits.await(Math.min(left, LOOK_NS));
      if (timeoutNs != Long.MAX_VALUE) {
        left = timeoutNs - (System.nanoTime() - start);
      }
    }
  }

  @Override
  int take(FrameHandler handler) {
    // libpcap says nothing of an interface that is down, so it is asked now and then.
    long nowNs = System.nanoTime();
    if (nowNs - lookedNs >= LOOK_NS) {
      lookedNs = nowNs;
      look(handler);
    }
    int given = 0;
    while (given < BATCH) {
      PcapReader.Arrival arrival = reader.next();
      if (arrival == null) {
        break;
      }
      given++;
      MemorySegment frame = arrival.frame();
      handler.frame(frame, 0, (int) frame.byteSize(), arrival.timestampNs());
    }
    counters.received.add(given);
    return given;
  }

  @Override
  int afterWait(int events, FrameHandler handler) {
    return take(handler);
  }

  @Override
  boolean ready() {
    return !reader.isEmpty();
  }

  @Override
  int descriptor() {
    return -1;
  }

  @Override
  boolean looks() {
    return true;
  }

  @Override
  public void send(byte[] frame, int length) {
    if (length > frame.length) {
      throw new IndexOutOfBoundsException(length + " bytes of an array of " + frame.length);
    }
    if (length < ETHERNET_HEADER_BYTES || length > options.frameBytesMax()) {
      counters.unsentSize.add(1);
      return;
    }
    try {
      handle.sendPacket(frame, length);
      counters.sent.add(1);
    } catch (PcapNativeException | NotOpenException e) {
      String why = String.valueOf(e.getMessage());
      if (why.contains("too long")) {
        counters.unsentSize.add(1);
      } else if (why.contains("buffer space")) {
        counters.unsentNoBuffer.add(1);
      } else if (state() != PortState.UP) {
        counters.unsentLinkDown.add(1);
      } else {
        counters.unsentOther.add(1);
      }
    }
  }

  @Override
  public void send(MemorySegment memory, long offset, int length) {
    send(FrameHandler.copy(memory, offset, length), length);
  }

  @Override
  public int flush() {
    long unsent = counters.unsent();
    int fresh = (int) (unsent - reportedUnsent);
    reportedUnsent = unsent;
    return fresh;
  }

  @Override
  public synchronized PortStatistics statistics() {
    if (!closed) {
      try {
        handleDrops = handle.getStats().getNumPacketsDropped();
      } catch (PcapNativeException | NotOpenException e) {
        // It does not say; what was known before stays.
      }
    }
    return counters.with(handleDrops + reader.drops(), reader.truncated());
  }

  @Override
  public void wakeUp() {
    woken.set(true);
    super.wakeUp();
  }

  @Override
  public synchronized void close() {
    if (!closed) {
      statistics();
      closed = true;
      reader.stop();
      handle.close();
      if (socket != null) {
        socket.close();
      }
      waits.close();
    }
  }
}
