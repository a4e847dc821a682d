package io.quorate.node.snapshots;

import io.quorate.node.engine.GroupContext;
import io.quorate.node.engine.Ticks;
import io.quorate.node.peers.NodeFrame;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/**
 * Copies another member's snapshot to this node's disk, with a bounded number of chunks requested
 * or in memory. The copy replaces the stored snapshot only if its checksum is right.
 */
final class SnapshotDownload {

  /** Is told once how the download has ended, unless it is discarded. */
  interface Listener {
    void stored(NodeFrame.SnapshotOffer offer);

    void failed(Throwable cause);
  }

  private static final int CHUNK_BYTES = 256 << 10;
  private static final int WINDOW_BYTES = 8 * CHUNK_BYTES;
  private static final int RESEND_TICKS = Ticks.ELECTION / 2;

  private final GroupContext group;
  private final int source;
  private final NodeFrame.SnapshotOffer offer;
  private final Listener listener;
  private final SnapshotOutput output;
  private final Map<Long, byte[]> chunks = new TreeMap<>();
  private long written;
  private long requested;
  private long resendAt;
  private boolean writing;

  SnapshotDownload(
      GroupContext group, int source, NodeFrame.SnapshotOffer offer, Listener listener) {
    this.group = group;
    this.source = source;
    this.offer = offer;
    this.listener = listener;
    this.output = new SnapshotOutput(group);
  }

  static int chunkLength(long offset, long size) {
    return (int) Math.min(CHUNK_BYTES, size - offset);
  }

  long slot() {
    return offer.slot();
  }

  boolean isWriting() {
    return writing;
  }

  void discard() {
    output.discard();
  }

  void tick() {
    if (group.now() >= resendAt) {
      requested = written;
      requestMore();
    }
  }

  private void requestMore() {
    resendAt = group.now() + RESEND_TICKS;
    while (requested < Math.min(offer.size(), written + WINDOW_BYTES)) {
      if (!chunks.containsKey(requested)) {
        group.send(source, new NodeFrame.SnapshotFetch(offer.slot(), requested));
      }
      requested += chunkLength(requested, offer.size());
    }
  }

  void onChunk(NodeFrame.SnapshotChunk chunk) {
    if (chunk.slot() == offer.slot()
        && chunk.offset() >= written
        && chunk.offset() < requested
        && chunk.bytes().length == chunkLength(chunk.offset(), offer.size())) {
      chunks.put(chunk.offset(), chunk.bytes());
      writeNext();
    }
  }

  private void writeNext() {
    byte[] chunk = chunks.get(written);
    if (!writing && chunk != null) {
      writing = true;
      group.inBackground(
          () -> output.append(MachineSnapshots.viewOf(chunk)), this::onWritten, this::fail);
    }
  }

  private void onWritten(long size) {
    chunks.remove(written);
    written = size;
    if (written < offer.size()) {
      writing = false;
      requestMore();
      writeNext();
    } else if (output.isSealed()) {
      group.inBackground(output::commit, _ -> listener.stored(offer), this::fail);
    } else {
      group.send(source, new NodeFrame.SnapshotDamaged(offer.slot()));
      fail(new IOException("the checksum is wrong"));
    }
  }

  private void fail(Throwable cause) {
    discard();
    listener.failed(cause);
  }
}
