package io.quorate.ovs.switchprocess;

import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.plan.Programs;
import io.quorate.fabric.switchprogram.Classifier;
import io.quorate.fabric.switchprogram.VlanTag;
import io.quorate.ovs.openflow.Detours;
import io.quorate.ovs.port.RawPort;
import io.quorate.ovs.topology.Deployment;

/**
 * The frames between a switch and its programs. One that arrives names its program by a tag, is
 * split into its messages, and each is authenticated. Those that leave go the same way backwards.
 * For the loop's thread only.
 */
final class PaxosPort {

  private final RawPort port;
  private final FrameAuthentication sealing;
  private final Detours detours;
  private final LiveInstances instances;
  private final Classifier classifier;
  private final Coalescer coalescer;
  private long withoutProgram;

  PaxosPort(Deployment live, SwitchAccess access, Detours detours, LiveInstances instances) {
    this.port = access.port();
    this.sealing = access.sealing();
    this.detours = detours;
    this.instances = instances;
    this.classifier = new Classifier(live.fabric());
    // Those who read captures and samples take a frame for a message.
    boolean isWatched = live.isCaptured() || live.fabric().sampling() != null;
    this.coalescer = new Coalescer(isWatched ? 0 : live.fabric().mtuBytes(), port::send);
  }

  void receive(byte[] tagged) {
    int tag = VlanTag.tag(tagged);
    Detours.Detour detour = tag < 0 ? null : detours.at(tag);
    if (detour == null) {
      withoutProgram++;
    } else {
      coalescer.receive(VlanTag.untagged(tagged), bytes -> run(detour, tag, bytes));
    }
  }

  private void run(Detours.Detour detour, int tag, byte[] bytes) {
    if (!sealing.lets(bytes)) {
      return;
    }
    instances.wake();
    Frame frame = new Frame(bytes);
    boolean goesOn =
        detour.program() == Programs.PROXY_ARP
            ? answersArp(frame)
            : arrive(detour.program(), tag, frame);
    if (goesOn && !detour.rest().isEmpty()) {
      coalescer.send(VlanTag.tagged(sealing.sealed(frame.bytes().clone()), tag));
    }
  }

  /** True if the frame goes on. */
  private boolean arrive(int program, int tag, Frame frame) {
    LiveInstance instance = instances.at(classifier.serviceIndexOf(frame.bytes()));
    instance.machine().beforeFrame(program, tag, frame.bytes());
    return instance.arrived(program, frame) == Verdict.GO_ON;
  }

  /** Tries each service until one knows the address. */
  private boolean answersArp(Frame frame) {
    return instances.all().stream()
        .anyMatch(each -> each.arrived(Programs.PROXY_ARP, frame) == Verdict.GO_ON);
  }

  void emit(byte[] frame) {
    coalescer.send(sealing.sealed(frame));
  }

  /** Takes a frame of the host side. */
  void relay(byte[] frame) {
    coalescer.relay(sealing.sealed(frame));
  }

  void flush() {
    coalescer.flush();
    port.flush();
  }

  long framesWithoutProgram() {
    return withoutProgram;
  }

  long framesSaved() {
    return coalescer.framesSaved();
  }
}
