package io.quorate.ovs.port;

import static io.quorate.ovs.port.Native.LONG;
import static java.lang.foreign.ValueLayout.ADDRESS;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Maps, programs and links of bpf(2), which live until this is closed or the process ends. Offsets
 * are those of {@code union bpf_attr} in linux/bpf.h. Failures are {@link PortException}s. Not
 * thread-safe.
 */
public final class Bpf implements AutoCloseable {

  private static final MethodHandle SYSCALL =
      Native.variadic("syscall", 1, LONG, LONG, LONG, ADDRESS, LONG);

  private static final MethodHandle GETPAGESIZE = Native.function("getpagesize", Native.INT);

  private static final int MAP_CREATE = 0;
  private static final int MAP_LOOKUP_ELEM = 1;
  private static final int MAP_UPDATE_ELEM = 2;
  private static final int MAP_DELETE_ELEM = 3;
  private static final int PROG_LOAD = 5;
  private static final int PROG_ATTACH = 8;
  private static final int PROG_GET_FD_BY_ID = 13;
  private static final int MAP_GET_FD_BY_ID = 14;
  private static final int OBJ_GET_INFO_BY_FD = 15;
  private static final int PROG_QUERY = 16;
  private static final int BTF_LOAD = 18;
  private static final int LINK_CREATE = 28;

  private static final int MAP_TYPE_HASH = 1;
  private static final int MAP_TYPE_ARRAY = 2;
  private static final int MAP_TYPE_RINGBUF = 27;
  private static final int F_NO_PREALLOC = 1;
  private static final int F_MMAPABLE = 1 << 10;
  private static final int PROG_TYPE_TC = 3;
  private static final int ATTACH_TC_INGRESS = 46;
  private static final int ATTACH_TC_EGRESS = 47;
  private static final int IDS_MAX = 64;
  private static final int PROG_TYPE_XDP = 6;
  private static final int ATTACH_XDP = 37;
  private static final int XDP_FLAGS_SKB_MODE = 2;

  private static final String USE_TCX = "use tcx, which Linux has from 6.6 on";
  private static final int LOOPBACK_INDEX = 1;
  private static final int EBUSY = 16;
  private static final int BUSY_TRIES = 200;
  private static final int ATTRIBUTE_BYTES = 96;
  private static final int ELEMENT_BYTES_MAX = 64;

  /** Before Linux 6.4, a log that is too long loses its end, which has the reason. */
  private static final int LOG_BYTES = 1 << 24;

  private final long number = systemCallNumber();
  private final Arena arena = Arena.ofShared();
  private final MemorySegment state = Native.newState(arena);
  private final MemorySegment attribute = arena.allocate(ATTRIBUTE_BYTES, 8);
  private final MemorySegment key = arena.allocate(ELEMENT_BYTES_MAX, 8);
  private final MemorySegment value = arena.allocate(ELEMENT_BYTES_MAX, 8);
  private final List<Integer> descriptors = new ArrayList<>();

  private static long systemCallNumber() {
    String processor = System.getProperty("os.arch");
    return switch (processor) {
      case "amd64" -> 321;
      case "aarch64", "riscv64" -> 280;
      default -> throw new PortException("BPF is not supported on " + processor + " processors");
    };
  }

  /** Returns the descriptor of a new hash map. */
  public int createHashMap(int keyBytes, int valueBytes, int entriesMax) {
    return createMap(MAP_TYPE_HASH, keyBytes, valueBytes, entriesMax, F_NO_PREALLOC);
  }

  /** Returns the descriptor of a new array with one element, for {@link #share}. */
  public int createVariable(int bytes) {
    return createMap(MAP_TYPE_ARRAY, Integer.BYTES, bytes, 1, F_MMAPABLE);
  }

  /** Returns the descriptor of a new ring buffer. */
  public int createRingBuffer(int bytes) {
    return createMap(MAP_TYPE_RINGBUF, 0, 0, bytes, 0);
  }

  private int createMap(int type, int keyBytes, int valueBytes, int entriesMax, int flags) {
    ints(type, keyBytes, valueBytes, entriesMax, flags);
    return keep(call(MAP_CREATE), "create a BPF map");
  }

  /** The memory of a variable, which programs see too. */
  public MemorySegment share(int variable, int bytes) {
    return mapping(Libc.mmap(state, bytes, variable), bytes);
  }

  /** The part of a map that only programs may write. */
  public MemorySegment shareReadOnly(int map, int offset, int bytes) {
    return mapping(Libc.mmap(state, bytes, map, offset, false), bytes).asReadOnly();
  }

  public static int pageBytes() {
    return Native.call(() -> (int) GETPAGESIZE.invokeExact(Native.newState(Arena.ofAuto())));
  }

  @SuppressWarnings("restricted")
  private MemorySegment mapping(MemorySegment memory, int bytes) {
    demand(memory.address() == -1 ? -1 : 0, "map a BPF array");
    return memory.reinterpret(
        bytes, arena, mapped -> Libc.munmap(Native.newState(Arena.ofAuto()), mapped, bytes));
  }

  public void put(int map, byte[] keyBytes, byte[] valueBytes) {
    element(map, keyBytes).set(LONG, 16, value.address());
    value.copyFrom(MemorySegment.ofArray(valueBytes));
    demand(call(MAP_UPDATE_ELEM), "write to a BPF map");
  }

  /** The first bytes of the value of a key that exists. */
  public byte[] get(int map, byte[] keyBytes, int bytes) {
    element(map, keyBytes).set(LONG, 16, value.address());
    demand(call(MAP_LOOKUP_ELEM), "read from a BPF map");
    return value.asSlice(0, bytes).toArray(ValueLayout.JAVA_BYTE);
  }

  public void remove(int map, byte[] keyBytes) {
    var _ = element(map, keyBytes);
    demand(call(MAP_DELETE_ELEM), "delete from a BPF map");
  }

  private MemorySegment element(int map, byte[] keyBytes) {
    key.copyFrom(MemorySegment.ofArray(keyBytes));
    ints(map);
    attribute.set(LONG, 8, key.address());
    return attribute;
  }

  /** Returns the descriptor of a program that the kernel has verified. */
  public int loadXdp(String name, long[] instructions) {
    describe(PROG_TYPE_XDP, name, instructions);
    return load(PROG_LOAD, "load an XDP program");
  }

  /** The same for tc. {@code functions} has their first instructions; see {@link FunctionTypes}. */
  public int loadTc(String name, long[] instructions, int[] functions) {
    byte[] types = FunctionTypes.encoded();
    ints(0, 0, 0, 0, types.length);
    attribute.set(LONG, 0, arena.allocateFrom(ValueLayout.JAVA_BYTE, types).address());
    int described = load(BTF_LOAD, "describe a tc program");
    int[] starts = new int[2 * functions.length];
    for (int i = 0; i < functions.length; i++) {
      starts[2 * i] = functions[i];
      starts[2 * i + 1] = i == 0 ? FunctionTypes.MAIN : FunctionTypes.OTHER;
    }
    describe(PROG_TYPE_TC, name, instructions);
    attribute.set(Native.INT, 72, described);
    attribute.set(Native.INT, 76, 2 * Integer.BYTES);
    attribute.set(LONG, 80, arena.allocateFrom(Native.INT, starts).address());
    attribute.set(Native.INT, 88, functions.length);
    return load(PROG_LOAD, "load a tc program");
  }

  /** The verifier's log is slow, so only a second try has one. A signal can fail the first try. */
  private int load(int command, String action) {
    int descriptor = call(command);
    if (descriptor >= 0) {
      return keep(descriptor, action);
    }
    String reason = Native.describe(Native.errno(state));
    try (Arena brief = Arena.ofConfined()) {
      MemorySegment log = brief.allocate(LOG_BYTES);
      boolean isProgram = command == PROG_LOAD;
      attribute.set(LONG, isProgram ? 32 : 8, log.address());
      attribute.set(Native.INT, isProgram ? 28 : 20, LOG_BYTES);
      attribute.set(Native.INT, 24, 1); // The level of the log.
      descriptor = call(command);
      String quotation = descriptor < 0 ? VerifierLog.quote(log.getString(0)) : "";
      if (!quotation.isEmpty()) {
        throw new PortException("cannot %s: %s, and %s".formatted(action, reason, quotation));
      }
      return keep(descriptor, action);
    }
  }

  private void describe(int type, String name, long[] instructions) {
    ints(type, instructions.length);
    attribute.set(LONG, 8, arena.allocateFrom(LONG, instructions).address());
    attribute.set(LONG, 16, arena.allocateFrom("").address()); // It needs no GPL-only helper.
    attribute.setString(48, name);
  }

  /** Attaches a tc program to an interface of the calling thread's network namespace. */
  public void attachTc(int program, int interfaceIndex, String interfaceName, boolean isIngress) {
    ints(program, interfaceIndex, isIngress ? ATTACH_TC_INGRESS : ATTACH_TC_EGRESS);
    var _ = keep(call(LINK_CREATE), "attach a tc program to " + interfaceName);
  }

  /** The program runs on what the interface sends, and it and its maps last as long as that. */
  public void keepAt(int program, int interfaceIndex, String interfaceName) {
    ints(interfaceIndex, program, ATTACH_TC_EGRESS);
    demand(call(PROG_ATTACH), "attach a tc program to " + interfaceName);
  }

  /** Throws unless this process can attach tc programs. */
  public void requireTcx() {
    ints(LOOPBACK_INDEX, ATTACH_TC_EGRESS);
    demand(call(PROG_QUERY), USE_TCX);
  }

  /** The descriptor of a variable of this size that {@link #keepAt} has kept; -1 for none. */
  public int variableKeptAt(int interfaceIndex, int bytes) {
    MemorySegment programs = arena.allocate(Native.INT, IDS_MAX);
    ints(interfaceIndex, ATTACH_TC_EGRESS, 0, 0, 0, 0, IDS_MAX);
    attribute.set(LONG, 16, programs.address());
    demand(call(PROG_QUERY), USE_TCX);
    for (int program :
        programs.asSlice(0, 4L * attribute.get(Native.INT, 24)).toArray(Native.INT)) {
      MemorySegment maps = arena.allocate(Native.INT, IDS_MAX);
      MemorySegment about = arena.allocate(64, 8);
      about.set(Native.INT, 52, IDS_MAX);
      about.set(LONG, 56, maps.address());
      var _ = inspect(PROG_GET_FD_BY_ID, program, about);
      for (int i = 0; i < about.get(Native.INT, 52); i++) {
        MemorySegment sizes = arena.allocate(16, 8);
        int map = inspect(MAP_GET_FD_BY_ID, maps.getAtIndex(Native.INT, i), sizes);
        if (sizes.get(Native.INT, 12) == bytes) {
          return map;
        }
      }
    }
    return -1;
  }

  /** Opens a program or a map, and reads the start of its bpf_prog_info or bpf_map_info. */
  private int inspect(int command, int id, MemorySegment about) {
    ints(id);
    int descriptor = keep(call(command), "open a former process's BPF object");
    ints(descriptor, (int) about.byteSize());
    attribute.set(LONG, 8, about.address());
    demand(call(OBJ_GET_INFO_BY_FD), "inspect a former process's BPF object");
    return descriptor;
  }

  /**
   * Attaches a program to an interface of the calling thread's network namespace. The mode is
   * generic XDP, because the native one of veth loses frames unless the receiving end is set up for
   * it too. Waits a moment for the program of a process that is just ending.
   */
  public void attachXdp(int program, int interfaceIndex, String interfaceName) {
    ints(program, interfaceIndex, ATTACH_XDP, XDP_FLAGS_SKB_MODE);
    int link = call(LINK_CREATE);
    for (int tries = 1; link < 0 && Native.errno(state) == EBUSY && tries < BUSY_TRIES; tries++) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
      link = call(LINK_CREATE);
    }
    var _ = keep(link, "attach an XDP program to " + interfaceName);
  }

  /** Clears the attribute and sets its first fields. */
  private void ints(int... fields) {
    attribute.fill((byte) 0).copyFrom(MemorySegment.ofArray(fields));
  }

  private int call(long command) {
    long result =
        Native.call(() ->
            (long) SYSCALL.invokeExact(state, number, command, attribute, attribute.byteSize()));
    return (int) result;
  }

  private int keep(int descriptor, String action) {
    demand(descriptor, action);
    descriptors.add(descriptor);
    return descriptor;
  }

  private void demand(int result, String action) {
    if (result < 0) {
      throw new PortException("cannot " + action + ": " + Native.describe(Native.errno(state)));
    }
  }

  @Override
  public void close() {
    descriptors.reversed().forEach(each -> Libc.close(state, each));
    arena.close();
  }
}
