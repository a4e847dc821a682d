package io.quorate.bench.node;

import io.quorate.node.StreamingStateMachine;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** Counts commands. */
final class Counter implements StreamingStateMachine {

  private long count;

  @Override
  public byte[] apply(byte[] command) {
    count++;
    return query(command);
  }

  @Override
  public byte[] query(byte[] question) {
    return ByteBuffer.allocate(Long.BYTES).putLong(count).array();
  }

  @Override
  public View freeze() {
    byte[] frozenCount = query(new byte[0]);
    return out -> out.write(frozenCount);
  }

  @Override
  public void restore(InputStream in) throws IOException {
    count = new DataInputStream(in).readLong();
  }
}
