package io.quorate.control.trace;

import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Datapath;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.FrameObserver;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.flow.PacketIn;
import io.quorate.fabric.flow.Pipeline;
import io.quorate.fabric.flow.Ports;
import io.quorate.fabric.flow.TunnelKey;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.pipeline.App;
import io.quorate.fabric.plan.FlowBook.Entries;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A switch's tables in memory. It notes all that they do with a frame. */
final class SwitchCopy implements Datapath, FrameObserver {

  /** A frame that leaves; by {@link Ports#CONTROLLER} for a packet-in. */
  @SuppressWarnings("ArrayRecordComponent")
  record Sent(int port, byte[] frame, TunnelKey tunnel) {}

  record Passage(List<LogicalPath.Search> steps, List<Sent> sent) {}

  private final Pipeline pipeline = new Pipeline(this);
  private final Map<Integer, String> stages = new TreeMap<>();
  private Passage passage = new Passage(List.of(), List.of());

  SwitchCopy(Entries entries, List<App> apps) {
    apps.forEach(app -> stages.put(app.table(), app.name()));
    entries.groups().forEach(pipeline::putGroup);
    entries.flows().forEach(flow -> pipeline.add(flow, 0));
    pipeline.observe(this);
  }

  Passage process(byte[] frame, int inPort, TunnelKey tunnel) {
    passage = new Passage(new ArrayList<>(), new ArrayList<>());
    pipeline.process(frame, inPort, tunnel, 0, 0);
    return passage;
  }

  @Override
  public void lookedUp(int table, @Nullable Flow entry, Predicate<Match> matches, byte[] frame) {
    String flow = entry == null ? null : entry.toString();
    passage.steps().add(new LogicalPath.Search(table, stages.getOrDefault(table, ""), flow));
  }

  @Override
  public void output(int port, byte[] frame) {
    output(port, frame, TunnelKey.NONE);
  }

  @Override
  public void output(int port, byte[] frame, TunnelKey tunnel) {
    passage.sent().add(new Sent(port, frame, tunnel));
  }

  @Override
  public void toController(byte[] frame, PacketIn about) {
    output(Ports.CONTROLLER, frame, about.tunnel());
  }

  @Override
  public Verdict run(int program, Frame frame, int inPort) {
    return Verdict.STOP;
  }

  @Override
  public boolean isLive(int port) {
    return true;
  }

  @Override
  public int[] ports() {
    return new int[0];
  }

  @Override
  public void sample(Action.Sample action, byte[] frame) {}

  @Override
  public void finished(byte[] frame, Outcome outcome) {}
}
