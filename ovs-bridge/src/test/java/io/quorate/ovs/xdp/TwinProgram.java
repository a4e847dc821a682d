package io.quorate.ovs.xdp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.fastpath.Bytecode;
import io.quorate.fabric.fastpath.JournalEntry;
import io.quorate.fabric.fastpath.LoadedProgram;
import io.quorate.fabric.switchprogram.VlanTag;
import io.quorate.fixture.Patience;
import io.quorate.ovs.port.Affinity;
import io.quorate.ovs.port.FrameHandler;
import io.quorate.ovs.port.Interfaces;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.port.PortOptions;
import io.quorate.ovs.port.RawPort;
import io.quorate.ovs.port.RawPorts;
import io.quorate.sim.bpf.InterpretedProgram;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Runs each frame in the interpreter and in the kernel, and fails if the two differ in any way. It
 * needs the veth pairs {@code process}-{@code switch} and {@code port}-{@code host}, and keeps its
 * thread on one processor.
 */
final class TwinProgram implements InterpretedProgram.Kernel, AutoCloseable {

  // Offsets of memory.h: words, and the first host's.
  static final int HEAD = 8;
  static final int NEXT = 16;
  private static final int TAIL = 24;
  private static final int DUTIES = 64;
  private static final int SWITCH_INTERFACE = 88;
  private static final int INTERFACE = 1_240;
  private static final int UNTIL_NS = 1_248;

  private final KernelProgram kernel = KernelProgram.attach("process", "switch");
  private final Interfaces interfaces = new Interfaces();
  private final RawPort intoSwitch = RawPorts.open(PortKind.FFM, "switch", PortOptions.defaults());
  private final RawPort atHost = RawPorts.open(PortKind.FFM, "host", PortOptions.defaults());
  private final List<String> forSwitch = new ArrayList<>();
  private final List<String> forHost = new ArrayList<>();
  private final int processor = Affinity.allowed()[0];
  private final ByteBuffer memory =
      ByteBuffer.allocate(Bytecode.MEMORY_BYTES).order(ByteOrder.LITTLE_ENDIAN);

  /** How many frames the program has sent to the host. */
  int fed;

  private long duties;

  TwinProgram() {
    assertThat(Affinity.keepOn(processor)).isTrue();
  }

  /** Both begin with this memory of a live switch, its gate open and its journal taken. */
  void load(ByteBuffer live) {
    memory.put(0, live, 0, live.capacity());
    duties = memory.getLong(DUTIES);
    long next = memory.getLong(NEXT);
    memory.putLong(LoadedProgram.GATE, LoadedProgram.OPEN).putLong(HEAD, next).putLong(TAIL, next);
    memory.putLong(SWITCH_INTERFACE, interfaces.index("switch"));
    memory.putLong(INTERFACE, interfaces.index("port")).putLong(UNTIL_NS, Long.MAX_VALUE);
    memory.putLong(LoadedProgram.IS_ASLEEP, 0);
    kernel.memory().put(0, memory, 0, memory.capacity());
  }

  /** The entries of the loaded memory. */
  JournalEntry journal() {
    return new JournalEntry(kernel);
  }

  JournalEntry.Fate run(int tag, byte[] frame) {
    long index = memory.getLong(HEAD);
    // A copy of live memory is torn, so that the first frames may end a duty.
    memory.putLong(DUTIES, duties);
    kernel.write(DUTIES, duties);
    assertThat(InterpretedProgram.onPort(memory, this, processor, tag, frame).proceed(1 << 24))
        .isTrue();
    byte[] tagged = VlanTag.tagged(frame, tag);
    interfaces.send(interfaces.index("switch"), tagged, tagged.length);
    assertThat(interfaces.flush()).isZero();

    assertThat(receive(intoSwitch, forSwitch.size())).isEqualTo(forSwitch);
    assertThat(receive(atHost, forHost.size())).isEqualTo(forHost);
    Patience.until(
        "the kernel's memory differs from the interpreter's",
        () -> kernel.memory().mismatch(memory) < 0);
    forSwitch.clear();
    forHost.clear();
    JournalEntry entry = journal();
    assertThat(entry.turnTo(index)).isTrue();
    return entry.fate();
  }

  private static List<String> receive(RawPort port, int count) {
    List<String> frames = new ArrayList<>();
    Patience.until(
        "the kernel has sent fewer frames",
        () -> {
          port.receive(
              0,
              (bytes, offset, length, _) ->
                  frames.add(HexFormat.of().formatHex(FrameHandler.copy(bytes, offset, length))));
          return frames.size() >= count;
        });
    return frames;
  }

  @Override
  public long clockNs() {
    return 0;
  }

  @Override
  public boolean send(int interfaceIndex, boolean isIngress, byte[] frame, int longestBytes) {
    fed += isIngress ? 0 : 1;
    return (isIngress ? forSwitch : forHost).add(HexFormat.of().formatHex(frame));
  }

  @Override
  public void close() {
    intoSwitch.close();
    atHost.close();
    interfaces.close();
    kernel.close();
  }
}
