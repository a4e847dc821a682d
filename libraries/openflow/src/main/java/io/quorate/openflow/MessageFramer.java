package io.quorate.openflow;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;

/** Splits a stream into messages. The 16-bit length field bounds the buffer. */
final class MessageFramer extends ByteToMessageDecoder {

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (in.readableBytes() < MessageCodec.HEADER_BYTES) {
      return;
    }
    int length = in.getUnsignedShort(in.readerIndex() + 2);
    if (length < MessageCodec.HEADER_BYTES) {
      in.skipBytes(in.readableBytes());
      throw new MalformedMessageException("a message has an invalid length of " + length);
    }
    if (in.readableBytes() >= length) {
      out.add(in.readRetainedSlice(length));
    }
  }
}
