package io.quorate.control.apps;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.controller.Update;
import io.quorate.fabric.flow.Datapath;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.FlowEntry;
import io.quorate.fabric.flow.PacketIn;
import io.quorate.fabric.flow.Pipeline;
import io.quorate.fabric.flow.Ports;
import io.quorate.fabric.flow.TunnelKey;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.fabric.switchapp.Ip;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Pipelines joined by tunnels and by one physical network, which repeats each frame to all. */
final class Wires {

  static final int TUNNEL = 100;
  static final int PHYSICAL = 101;

  private static final int STEPS_MAX = 2_000;

  /** What happens at the ends of the wires. */
  interface Ends {
    void toPort(String switchName, int port, byte[] frame);

    void toOutside(byte[] frame);

    void toController(String switchName, byte[] frame, PacketIn about);
  }

  /** A frame that a switch sends; with {@code about}, to the controller. */
  @SuppressWarnings("ArrayRecordComponent")
  record Out(int port, byte[] frame, TunnelKey tunnel, @Nullable PacketIn about) {}

  /** Sees all that one switch is given, and what its pipeline makes of a frame. */
  interface Tap {
    void updated(Update update);

    void flushed(int zone);

    void processed(byte[] frame, int port, TunnelKey tunnel, int table, List<Out> outs);
  }

  final class Box implements Datapath {
    final String name;
    final Ip address;
    final Pipeline pipeline = new Pipeline(this);

    /** While it is cut off from the controller, the updates that it has missed. */
    @Nullable List<Update> missed;

    /** The ports that carry nothing: those of BFD sessions that are down, or the tunnel. */
    final Set<Integer> silent = new TreeSet<>();

    boolean dead;
    @Nullable Tap tap;
    private final List<Out> outs = new ArrayList<>();

    Box(String name, Ip address) {
      this.name = name;
      this.address = address;
    }

    Entries entries() {
      List<Flow> flows = pipeline.entries().stream().map(FlowEntry::flow).toList();
      return new Entries(pipeline.groups(), flows, pipeline.meters());
    }

    void apply(Update update) {
      if (missed != null) {
        missed.add(update);
      } else {
        update.applyTo(pipeline, nowNs);
        Optional.ofNullable(tap).ifPresent(it -> it.updated(update));
      }
    }

    void catchUp() {
      List<Update> updates = Objects.requireNonNullElse(missed, List.of());
      missed = null;
      updates.forEach(this::apply);
    }

    void flush(int zone) {
      pipeline.flushConnections(zone);
      Optional.ofNullable(tap).ifPresent(it -> it.flushed(zone));
    }

    void receive(byte[] frame, int port, TunnelKey tunnel, int table) {
      if (!dead) {
        steps.add(() -> {
          outs.clear();
          pipeline.process(frame, port, tunnel, table, nowNs);
          Optional.ofNullable(tap).ifPresent(it -> it.processed(frame, port, tunnel, table, outs));
          outs.forEach(out -> carry(this, out));
        });
      }
    }

    @Override
    public void output(int port, byte[] frame) {
      carry(this, new Out(port, frame, TunnelKey.NONE, null));
    }

    @Override
    public void output(int port, byte[] frame, TunnelKey tunnel) {
      outs.add(new Out(port, frame, tunnel, null));
    }

    @Override
    public void toController(byte[] frame, PacketIn about) {
      outs.add(new Out(Ports.CONTROLLER, frame, about.tunnel(), about));
    }

    @Override
    public Verdict run(int program, Frame frame, int inPort) {
      throw new AssertionError("no entry runs code");
    }

    @Override
    public boolean isLive(int port) {
      return !silent.contains(port);
    }

    @Override
    public int[] ports() {
      throw new AssertionError("no entry floods all ports");
    }
  }

  final Map<String, Box> boxes = new LinkedHashMap<>();
  long nowNs;
  int tunnelled;
  private final ArrayDeque<Runnable> steps = new ArrayDeque<>();
  private final Ends ends;

  Wires(Ends ends) {
    this.ends = ends;
  }

  Box add(String name) {
    boxes.put(name, new Box(name, Ip.parse("192.168.77." + (boxes.size() + 1))));
    return box(name);
  }

  Box box(String name) {
    return Objects.requireNonNull(boxes.get(name));
  }

  void fromOutside(byte[] frame) {
    boxes.values().forEach(box -> box.receive(frame, PHYSICAL, TunnelKey.NONE, 0));
  }

  private void carry(Box from, Out out) {
    Stream<Box> others = boxes.values().stream().filter(box -> !box.name.equals(from.name));
    PacketIn about = out.about();
    if (about != null) {
      steps.add(() -> ends.toController(from.name, out.frame(), about));
    } else if (out.port() == TUNNEL) {
      tunnelled++;
      TunnelKey key =
          new TunnelKey(out.tunnel().id(), from.address.bits(), out.tunnel().destination());
      others
          .filter(box -> box.address.bits() == key.destination() && from.isLive(TUNNEL))
          .forEach(box -> box.receive(out.frame(), TUNNEL, key, 0));
    } else if (out.port() == PHYSICAL) {
      others.forEach(box -> box.receive(out.frame(), PHYSICAL, TunnelKey.NONE, 0));
      ends.toOutside(out.frame());
    } else {
      ends.toPort(from.name, out.port(), out.frame());
    }
  }

  /** Runs until no frame is on its way; a frame that circles fails the test. */
  void settle() {
    for (int step = 0; !steps.isEmpty(); step++) {
      assertThat(step).as("steps of one frame").isLessThan(STEPS_MAX);
      steps.remove().run();
    }
  }
}
