package io.quorate.fabric.run;

import io.quorate.fabric.link.DropReason;
import io.quorate.fabric.trace.PcapngWriter;
import io.quorate.fabric.trace.RecordedLabels;
import io.quorate.fabric.trace.TraceDigest;
import io.quorate.sim.Cable;
import io.quorate.sim.Lane;
import io.quorate.sim.Simulator;
import io.quorate.sim.Tap;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Adds the frames of one lane to the digest and the capture.
 *
 * @param comments gives a frame's comment; null leaves the frame out of the capture
 * @param index of the lane in the fabric
 * @param fromInterface the capture's number for the sending port
 * @param toInterface the capture's number for the receiving port
 */
record LaneRecorder(
    Simulator simulator,
    TraceDigest digest,
    @Nullable PcapngWriter capture,
    Function<byte[], @Nullable String> comments,
    int index,
    int fromInterface,
    int toInterface)
    implements Tap {

  /** Records both directions of every cable. */
  static void attach(
      List<Cable> cables,
      Simulator simulator,
      TraceDigest digest,
      @Nullable PcapngWriter capture,
      Function<byte[], @Nullable String> comments) {
    for (int i = 0; i < cables.size(); i++) {
      attach(cables.get(i), i, simulator, digest, capture, comments);
    }
  }

  /** Records both directions of the cable with this number. */
  static void attach(
      Cable cable,
      int number,
      Simulator simulator,
      TraceDigest digest,
      @Nullable PcapngWriter capture,
      Function<byte[], @Nullable String> comments) {
    int a = addPort(capture, cable.forth());
    int b = addPort(capture, cable.back());
    cable
        .forth()
        .addWatcher(new LaneRecorder(simulator, digest, capture, comments, 2 * number, a, b));
    cable
        .back()
        .addWatcher(new LaneRecorder(simulator, digest, capture, comments, 2 * number + 1, b, a));
  }

  private static int addPort(@Nullable PcapngWriter capture, Lane out) {
    String node = out.from().name();
    return capture == null
        ? 0
        : capture.addPort(
            node + ":" + out.fromPort(),
            node + " port " + out.fromPort() + ", to " + out.to().name());
  }

  @Override
  public void sent(Lane lane, byte[] frame) {
    write(fromInterface, PcapngWriter.Direction.OUTBOUND, frame, "");
  }

  @Override
  public void delivered(Lane lane, byte[] frame, int alterations) {
    digest.add(RecordKind.RECEIVED, index, simulator.nowNs(), alterations, frame);
    write(toInterface, PcapngWriter.Direction.INBOUND, frame, describe(alterations));
  }

  @Override
  public void dropped(Lane lane, byte[] frame, DropReason reason) {
    digest.add(RecordKind.DROPPED, index, simulator.nowNs(), reason.code());
    write(fromInterface, PcapngWriter.Direction.OUTBOUND, frame, "lost: " + reason.text());
  }

  private void write(int port, PcapngWriter.Direction direction, byte[] frame, String fate) {
    String comment = capture == null ? null : comments.apply(frame);
    if (capture != null && comment != null) {
      String both = comment.isEmpty() || fate.isEmpty() ? comment + fate : fate + "; " + comment;
      capture.frame(port, simulator.nowNs(), direction, frame, both);
    }
  }

  /** What faults did to a frame; empty for nothing. */
  static String describe(int alterations) {
    if (alterations == 0) {
      return "";
    }
    StringBuilder text = new StringBuilder();
    append(text, alterations & Lane.CORRUPTED, RecordedLabels.DAMAGED);
    append(text, alterations & Lane.DUPLICATE, "second copy made by a fault");
    append(text, alterations & Lane.HELD, "held back by a fault");
    return text.toString();
  }

  private static void append(StringBuilder text, int present, String words) {
    if (present != 0) {
      text.append(text.isEmpty() ? "" : ", ").append(words);
    }
  }
}
