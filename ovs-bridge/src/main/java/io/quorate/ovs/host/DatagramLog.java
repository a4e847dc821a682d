package io.quorate.ovs.host;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Logs the datagrams that a service host receives: source address (4 bytes), port (2), length (2)
 * and payload, big-endian. A full or failing log is reported once and never stops the server.
 */
final class DatagramLog implements AutoCloseable {

  private static final long BYTES_MAX = 1 << 30;

  private final Path file;
  private final DataOutputStream out;
  private long bytes;
  private boolean over;

  DatagramLog(Path file) throws IOException {
    this.file = file;
    this.out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)));
  }

  void received(int sourceIp, int sourcePort, byte[] payload) {
    if (over) {
      return;
    }
    if (bytes > BYTES_MAX) {
      end("has reached its size limit");
      return;
    }
    try {
      out.writeInt(sourceIp);
      out.writeShort(sourcePort);
      out.writeShort(payload.length);
      out.write(payload);
      out.flush();
      bytes += 2 * Integer.BYTES + payload.length;
    } catch (IOException e) {
      end("cannot be written: " + e.getMessage());
    }
  }

  private void end(String why) {
    over = true;
    System.err.println(file + " " + why + "; further datagrams are not logged");
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
