package io.quorate.ovs.xdp;

import io.quorate.fabric.Host;
import io.quorate.fabric.fastpath.Bytecode;
import io.quorate.fabric.fastpath.LoadedProgram;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.ovs.port.Bpf;
import io.quorate.ovs.port.Interfaces;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.port.PortException;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * The fast path's program in the kernel, until this is closed or the process ends. Its memory lasts
 * as long as the Paxos port, so that the switch's next process can finish this one's work.
 */
public final class KernelProgram implements LoadedProgram, AutoCloseable {

  private static final VarHandle LONG = ValueLayout.JAVA_LONG.varHandle();

  /** Without an answer from a run, the process yields its processor after so many tries. */
  private static final int SPINS_MAX = 1 << 10;

  private final Bpf bpf;
  private final Interfaces interfaces;
  private final MemorySegment memory;
  private final ByteBuffer buffer;
  private final RingBuffer bell;
  private final int watcher;
  private final int switchInterface;
  private final byte[] kick = new byte[Ethernet.HEADER_BYTES + 46];

  /** By the name of each host that the program watches, the switch's interface to it. */
  private final Map<String, Integer> ports = new HashMap<>();

  private int spins;

  private KernelProgram(Bpf bpf, Interfaces interfaces, String processEnd, String switchEnd) {
    this.bpf = bpf;
    this.interfaces = interfaces;
    this.switchInterface = interfaces.index(switchEnd);
    Ethernet.setType(kick, Bytecode.KICK_TYPE);
    int port = interfaces.index(processEnd);
    int kept = bpf.variableKeptAt(port, Bytecode.MEMORY_BYTES);
    int variable = kept < 0 ? bpf.createVariable(Bytecode.MEMORY_BYTES) : kept;
    this.memory = bpf.share(variable, Bytecode.MEMORY_BYTES);
    this.buffer = memory.asByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
    this.bell = new RingBuffer(bpf, Bpf.pageBytes());
    prepare();
    this.watcher = load(bpf, variable, bell, true);
    int program = load(bpf, variable, bell, false);
    if (kept < 0) {
      bpf.keepAt(watcher, port, processEnd); // No host's reply leaves there.
    }
    bpf.attachTc(program, port, processEnd, true);
  }

  private static int load(Bpf bpf, int variable, RingBuffer bell, boolean watches) {
    long[] code = Bytecode.read();
    Bytecode.link(code, Bytecode.MEMORY, Assembler.MAP_VALUE, variable);
    Bytecode.link(code, Bytecode.BELL, Assembler.MAP_DESCRIPTOR, bell.descriptor());
    Bytecode.link(code, Bytecode.WATCHES, 0, watches ? 1 : 0);
    return bpf.loadTc(watches ? "quorate_watch" : "quorate_fast", code, Bytecode.functions());
  }

  /** Why this process cannot use the program; empty if it can. The trial changes no interface. */
  public static String obstacle() {
    if (!System.getProperty("os.name").equals("Linux")) {
      return "it needs Linux";
    }
    try (Bpf bpf = new Bpf()) {
      requireOrderedGate(System.getProperty("os.arch"));
      bpf.requireTcx();
      verify(bpf);
      return "";
    } catch (PortException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /** Gives both forms of the program to the verifier, which needs no tcx. */
  static void verify(Bpf bpf) {
    int variable = bpf.createVariable(Bytecode.MEMORY_BYTES);
    RingBuffer bell = new RingBuffer(bpf, Bpf.pageBytes());
    var _ = load(bpf, variable, bell, true);
    var _ = load(bpf, variable, bell, false);
  }

  /**
   * Puts the program onto the process's end of a Paxos port in the calling thread's network
   * namespace, its gate shut. From then on all frames go into its journal.
   *
   * @throws PortException if the kernel refuses, or the program is not safe on this processor
   */
  public static KernelProgram attach(String processEnd, String switchEnd) {
    requireOrderedGate(System.getProperty("os.arch"));
    Interfaces interfaces = new Interfaces();
    interfaces.bypassQueues();
    Bpf bpf = new Bpf();
    try {
      return new KernelProgram(bpf, interfaces, processEnd, switchEnd);
    } catch (PortException e) {
      bpf.close();
      interfaces.close();
      throw e;
    }
  }

  /**
   * The exchange that opens the gate must order the program's writes, or the replica could miss a
   * vote in the journal. On riscv64 it did not before Linux commit 20a759df3bba.
   */
  static void requireOrderedGate(String processor) {
    if (!List.of("amd64", "aarch64").contains(processor)) {
      throw new PortException("it needs an x86-64 or arm64 processor, not " + processor);
    }
  }

  /**
   * Lets the program see which socket sends each of a host's replies.
   *
   * @throws PortException if the host is gone
   */
  public void watch(Host host, Path namespace) {
    NetworkNamespace.callIn(
        namespace,
        () -> {
          NetworkInterface own = interfaceOf(host);
          bpf.attachTc(watcher, own.getIndex(), own.getName(), false);
          return ports.put(host.name(), 0) == null;
        });
  }

  private static NetworkInterface interfaceOf(Host host) {
    try {
      byte[] address = ByteBuffer.allocate(Integer.BYTES).putInt(host.ipv4()).array();
      NetworkInterface found = NetworkInterface.getByInetAddress(InetAddress.getByAddress(address));
      if (found == null) {
        throw new PortException("no interface has the address of " + host.name());
      }
      return found;
    } catch (IOException e) {
      throw new PortException("cannot list the interfaces of " + host.name() + ": " + e);
    }
  }

  /** Names the switch's interface to a host. */
  public void connect(String host, String interfaceName) {
    ports.computeIfPresent(host, (_, _) -> interfaces.index(interfaceName));
  }

  @Override
  public int interfaceTo(Host host) {
    return ports.getOrDefault(host.name(), 0);
  }

  @Override
  public int switchInterface() {
    return switchInterface;
  }

  @Override
  public ByteBuffer memory() {
    return buffer;
  }

  @Override
  public long read(int offset) {
    return (long) LONG.getVolatile(memory, (long) offset);
  }

  @Override
  public void write(int offset, long value) {
    LONG.setVolatile(memory, (long) offset, value);
  }

  @Override
  public boolean moveGate(long from, long to) {
    return LONG.compareAndSet(memory, (long) GATE, from, to);
  }

  /** A run takes microseconds, unless a real-time kernel has preempted it. */
  @Override
  public void awaitRun() {
    if (++spins % SPINS_MAX == 0) {
      LockSupport.parkNanos(1);
    }
    Thread.onSpinWait();
  }

  @Override
  public long clockAt(long processNs) {
    return KernelClock.at(processNs);
  }

  @Override
  public void kick() {
    interfaces.send(switchInterface, kick, kick.length);
    var _ = interfaces.flush();
  }

  /** True if the program wants a turn of the process. */
  public boolean calls() {
    return read(CALLS) != 0;
  }

  /** For poll(2) it is readable once the program has called a process that is asleep. */
  public int bellDescriptor() {
    return bell.descriptor();
  }

  /** Tells the program whether a call must ring, which costs an interrupt. */
  public void setAsleep(boolean isAsleep) {
    write(IS_ASLEEP, isAsleep ? 1 : 0);
    if (!isAsleep) {
      bell.skipAll();
    }
  }

  @Override
  public void close() {
    bpf.close();
    interfaces.close();
  }
}
