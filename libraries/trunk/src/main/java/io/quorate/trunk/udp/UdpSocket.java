package io.quorate.trunk.udp;

import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.quorate.trunk.config.Address;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** A UDP socket on the event loop. It queues nothing: what the kernel does not take is dropped. */
final class UdpSocket extends SimpleChannelInboundHandler<DatagramPacket> {

  private static final int DATAGRAM_BYTES_MAX = 64 << 10;
  private static final int READS_PER_ROUND = 64;
  private static final int RECEIVE_BUFFER_BYTES = 1 << 20;

  private final DatagramChannel socket;
  private final Channel channel;
  private final Consumer<String> onDrop;
  private BiConsumer<InetSocketAddress, ByteBuffer> receiver = (_, _) -> {};
  private long sent;

  UdpSocket(EventLoop loop, InetSocketAddress address, Consumer<String> onDrop) throws IOException {
    this.onDrop = onDrop;
    socket = DatagramChannel.open();
    try {
      socket.setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BUFFER_BYTES);
      socket.bind(address);
    } catch (IOException e) {
      socket.close();
      throw e;
    }
    channel = new NioDatagramChannel(socket);
    channel.config().setAllocator(PooledByteBufAllocator.DEFAULT);
    channel
        .config()
        .setRecvByteBufAllocator(
            new FixedRecvByteBufAllocator(DATAGRAM_BYTES_MAX).maxMessagesPerRead(READS_PER_ROUND));
    channel.pipeline().addLast(this);
    var _ = loop.register(channel);
  }

  void setReceiver(BiConsumer<InetSocketAddress, ByteBuffer> receiver) {
    this.receiver = receiver;
  }

  long sent() {
    return sent;
  }

  Address address() {
    return Address.of((InetSocketAddress) channel.localAddress());
  }

  /** Writes to the JDK's channel, because Netty's would skip an empty datagram. */
  void send(ByteBuffer payload, InetSocketAddress program) {
    sent++;
    try {
      socket.send(payload, program);
      if (payload.hasRemaining()) {
        onDrop.accept("the socket's buffer is full");
      }
    } catch (IOException e) {
      onDrop.accept("cannot send to " + Address.of(program) + ": " + e.getMessage());
    }
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, DatagramPacket datagram) {
    receiver.accept(datagram.sender(), datagram.content().nioBuffer());
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
    onDrop.accept(failure.toString());
  }

  void close() {
    var _ = channel.close();
  }
}
