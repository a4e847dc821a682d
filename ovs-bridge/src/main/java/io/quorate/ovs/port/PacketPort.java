package io.quorate.ovs.port;

import java.lang.foreign.MemorySegment;

/** A port on an AF_PACKET socket, called through the foreign function interface. */
final class PacketPort extends PolledPort {

  private final PacketSocket socket;
  private final FrameReceiver receiver;
  private final SendBatch batch;
  private boolean closed;

  PacketPort(String interfaceName, PortOptions options) {
    Native.demandLinux("the port kind ffm", "use pcap4j");
    PacketSocket opened = null;
    try {
      opened = new PacketSocket(interfaceName);
      socket = opened;
      EtherTypeFilter.attach(socket, options.etherTypes());
      receiver =
          switch (options.reception()) {
            case FRAME_RING -> new FrameRing(socket, options, counters);
            case MESSAGES -> new MessageReceiver(socket, options, counters);
            case BLOCK_RING -> new BlockRing(socket, options, counters);
          };
      batch = new SendBatch(socket, options, counters);
      waits.watch(socket.descriptor());
      socket.bind(options.promiscuous());
    } catch (PortException e) {
      if (opened != null) {
        opened.close();
      }
      waits.close();
      throw e;
    }
  }

  @Override
  public String interfaceName() {
    return socket.interfaceName();
  }

  @Override
  public long macAddress() {
    return socket.macAddress();
  }

  @Override
  public PortState state() {
    return socket.state();
  }

  @Override
  public int receive(long timeoutNs, FrameHandler handler) {
    if (receiver.ready() || timeoutNs <= 0) {
      int frames = take(handler);
      if (frames > 0) {
        return frames;
      }
    }
    long start = System.nanoTime();
    long left = timeoutNs;
    while (true) {
      waits.await(looks() ? Math.min(left, LOOK_NS) : left);
      int frames = afterWait(waits.events(0), handler);
      if (frames > 0 || waits.signalled()) {
        return frames;
      }
      left = timeoutNs == Long.MAX_VALUE ? timeoutNs : timeoutNs - (System.nanoTime() - start);
      if (left <= 0) {
        return 0;
      }
    }
  }

  @Override
  int afterWait(int events, FrameHandler handler) {
    if ((events & PollSet.TROUBLE) != 0) {
      socket.takeError();
      look(handler);
    } else if (looks()) {
      look(handler);
    }
    return (events & PollSet.READABLE) != 0 ? take(handler) : 0;
  }

  @Override
  int take(FrameHandler handler) {
    int frames = receiver.take(handler);
    if (frames < 0) {
      socket.takeError();
      look(handler);
      return 0;
    }
    return frames;
  }

  @Override
  void look(FrameHandler handler) {
    super.look(handler);
    if (seen() == PortState.GONE) {
      waits.forget(0);
    }
  }

  @Override
  boolean ready() {
    return receiver.ready();
  }

  @Override
  int descriptor() {
    return seen() == PortState.GONE ? -1 : socket.descriptor();
  }

  @Override
  boolean looks() {
    return seen() == PortState.DOWN;
  }

  @Override
  public void send(byte[] frame, int length) {
    batch.put(frame, length);
  }

  @Override
  public void send(MemorySegment memory, long offset, int length) {
    batch.put(memory, offset, length);
  }

  @Override
  public int flush() {
    return batch.flush();
  }

  @Override
  public PortStatistics statistics() {
    return counters.with(socket.drops());
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      waits.close();
      receiver.close();
      batch.close();
      socket.close();
    }
  }
}
