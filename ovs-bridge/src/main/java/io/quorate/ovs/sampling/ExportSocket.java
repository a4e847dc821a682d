package io.quorate.ovs.sampling;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.fabric.export.DatagramSink;
import io.quorate.fabric.export.Endpoint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends datagrams to a collector. A run does not depend on it: the first error is only reported.
 */
public final class ExportSocket implements DatagramSink, AutoCloseable {
  private final @Nullable Endpoint collector;
  private final Consumer<String> warnings;
  private @Nullable DatagramChannel channel;
  private boolean warned;

  /** Without a collector nothing is sent. */
  public ExportSocket(@Nullable Endpoint collector, Consumer<String> warnings) {
    this.collector = collector;
    this.warnings = warnings;
  }

  @Override
  public void accept(long timeNs, Endpoint sender, byte[] datagram) {
    if (collector == null) {
      return;
    }
    try {
      if (channel == null) {
        channel = CollectorSocket.open(collector);
      }
      channel.send(ByteBuffer.wrap(datagram), CollectorSocket.address(collector));
    } catch (IOException | UnsupportedOperationException e) {
      if (!warned) {
        warned = true;
        warnings.accept("cannot send samples to " + collector + ": " + e.getMessage());
      }
    }
  }

  @Override
  public void close() {
    if (channel != null) {
      UncheckedIo.run(channel::close);
    }
  }
}
