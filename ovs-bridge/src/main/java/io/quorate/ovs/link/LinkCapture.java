package io.quorate.ovs.link;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.LinkPorts;
import io.quorate.fabric.link.DropReason;
import io.quorate.fabric.link.Medium;
import io.quorate.fabric.trace.PcapngWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes every frame on every link to a pcapng file, as the simulator's captures have them: each
 * port an interface ({@code S1:2}), frames out of its node and into it. A thread of its own writes;
 * when the disk is slower than the links, frames are left out and counted.
 */
public final class LinkCapture implements LinkTap, AutoCloseable {

  private static final int WAITING_MAX = 1 << 16;
  private static final Seen END = new Seen(-1, 0, PcapngWriter.Direction.INBOUND, new byte[0], "");

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Seen(
      int port, long timeNs, PcapngWriter.Direction direction, byte[] frame, String comment) {}

  private final PcapngWriter writer;
  private final List<Integer> senders = new ArrayList<>();
  private final List<Integer> receivers = new ArrayList<>();
  private final BlockingQueue<Seen> waiting = new ArrayBlockingQueue<>(WAITING_MAX);
  private final AtomicLong omitted = new AtomicLong();
  private final Thread thread;

  private boolean ended;

  /** A capture in a file, which must not exist yet. */
  LinkCapture(Fabric fabric, Path file) {
    this(fabric, PcapngWriter.create(file, "live " + fabric.name()));
  }

  /** Closes the writer in the end. */
  LinkCapture(Fabric fabric, PcapngWriter writer) {
    this.writer = writer;
    LinkPorts plugs = new LinkPorts(fabric);
    for (Link link : fabric.links()) {
      int a = addPort(link.a(), plugs.port(link, link.a()), link.b());
      int b = addPort(link.b(), plugs.port(link, link.b()), link.a());
      senders.addAll(List.of(a, b));
      receivers.addAll(List.of(b, a));
    }
    thread = Thread.ofPlatform().name("capture").daemon().start(this::write);
  }

  private int addPort(String node, int number, String peer) {
    return writer.addPort(node + ":" + number, node + " port " + number + ", to " + peer);
  }

  @Override
  public void sent(int lane, long timeNs, byte[] frame) {
    see(senders.get(lane), timeNs, PcapngWriter.Direction.OUTBOUND, frame, "");
  }

  @Override
  public void delivered(int lane, long timeNs, byte[] frame, int alterations) {
    see(receivers.get(lane), timeNs, PcapngWriter.Direction.INBOUND, frame, words(alterations));
  }

  @Override
  public void dropped(int lane, long timeNs, byte[] frame, DropReason reason) {
    see(
        senders.get(lane),
        timeNs,
        PcapngWriter.Direction.OUTBOUND,
        frame,
        "dropped: " + reason.text());
  }

  private static String words(int alterations) {
    List<String> words = new ArrayList<>();
    if ((alterations & Medium.CORRUPTED) != 0) {
      words.add("corrupted");
    }
    if ((alterations & Medium.DUPLICATE) != 0) {
      words.add("duplicate");
    }
    if ((alterations & Medium.HELD) != 0) {
      words.add("held back");
    }
    return String.join(", ", words);
  }

  private void see(
      int port, long timeNs, PcapngWriter.Direction direction, byte[] frame, String comment) {
    if (!waiting.offer(new Seen(port, timeNs, direction, frame, comment))) {
      omitted.incrementAndGet();
    }
  }

  long omitted() {
    return omitted.get();
  }

  private void write() {
    try {
      try (writer) {
        writeUntilEnd();
      } catch (UncheckedIOException e) {
        System.err.println("the capture stopped: " + e.getCause());
        forgetUntilEnd();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void writeUntilEnd() throws InterruptedException {
    while (true) {
      Seen next = waiting.poll();
      if (next == null) {
        // Flush while idle, so that readers see everything.
        writer.flush();
        next = waiting.take();
      }
      if (next.port() < 0) {
        ended = true;
        return;
      }
      writer.frame(next.port(), next.timeNs(), next.direction(), next.frame(), next.comment());
    }
  }

  /** After a write error, keeps draining the queue so that {@link #close} cannot block. */
  private void forgetUntilEnd() throws InterruptedException {
    while (!ended) {
      ended = waiting.take().port() < 0;
      omitted.addAndGet(ended ? 0 : 1);
    }
  }

  @Override
  public void close() {
    try {
      waiting.put(END);
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
