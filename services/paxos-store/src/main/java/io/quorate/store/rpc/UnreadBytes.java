package io.quorate.store.rpc;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;

/**
 * The part of a call's body that is no whole request yet. It is kept in short arrays, because one
 * that doubles would take up to four times its contents from the collector.
 */
final class UnreadBytes {

  private static final int ARRAY_BYTES_MAX = 32 << 10;

  private @Nullable CompositeByteBuf arrays;

  /** Reading from it consumes them. */
  ByteBuf bytes() {
    return arrays == null ? Unpooled.EMPTY_BUFFER : arrays;
  }

  /** Copies and consumes the data. */
  void add(ByteBuf data) {
    CompositeByteBuf all = arrays != null ? arrays : Unpooled.compositeBuffer(Integer.MAX_VALUE);
    arrays = all;
    while (all.writableBytes() < data.readableBytes()) {
      int wanted = Math.max(all.capacity(), data.readableBytes() - all.writableBytes());
      all.addComponent(Unpooled.wrappedBuffer(new byte[Math.min(wanted, ARRAY_BYTES_MAX)]));
    }
    all.writeBytes(data);
  }

  void dropRead() {
    if (arrays != null && arrays.isReadable()) {
      arrays.discardReadComponents();
    } else {
      clear();
    }
  }

  void clear() {
    arrays = null;
  }

  long memoryBytes() {
    return bytes().capacity();
  }
}
