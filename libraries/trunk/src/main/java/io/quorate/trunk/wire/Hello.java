package io.quorate.trunk.wire;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * How a trunk introduces itself. Every release sends it in a version 1 frame and ignores bytes
 * after the fields that it knows, so that any two releases can compare their versions.
 *
 * @param frames the frame versions that the sender speaks
 * @param application the name of the protocol inside the messages
 * @param versions the versions of that protocol that the sender speaks
 * @param instance a random number that tells two trunks with one id apart
 * @param serial grows with each greeting that the instance sends
 * @param port where the sender listens
 * @param messageBytes the longest payload that the sender accepts
 * @param deadAfterMillis after how much silence the sender closes the connection
 * @param cluster the name of the sender's cluster; empty, and not sent, if it has none
 */
public record Hello(
    VersionRange frames,
    String application,
    VersionRange versions,
    long instance,
    long serial,
    int port,
    int messageBytes,
    int deadAfterMillis,
    String cluster) {

  private static final int FIXED_BYTES = 43;

  public byte[] encode() {
    byte[] name = application.getBytes(StandardCharsets.UTF_8);
    byte[] clusterName = cluster.getBytes(StandardCharsets.UTF_8);
    int clusterBytes = cluster.isEmpty() ? 0 : 1 + clusterName.length;
    ByteBuffer body =
        ByteBuffer.allocate(FIXED_BYTES + name.length + clusterBytes)
            .putInt(frames.min())
            .putInt(frames.max())
            .put((byte) name.length)
            .put(name)
            .putInt(versions.min())
            .putInt(versions.max())
            .putLong(instance)
            .putLong(serial)
            .putChar((char) port)
            .putInt(messageBytes)
            .putInt(deadAfterMillis);
    if (body.hasRemaining()) {
      body.put((byte) clusterName.length).put(clusterName);
    }
    return body.array();
  }

  public static Hello decode(ByteBuffer body) {
    try {
      VersionRange frames = new VersionRange(body.getInt(), body.getInt());

      return new Hello(
          frames,
          readName(body),
          new VersionRange(body.getInt(), body.getInt()),
          body.getLong(),
          body.getLong(),
          body.getChar(),
          body.getInt(),
          body.getInt(),
          body.hasRemaining() ? readName(body) : "");
    } catch (BufferUnderflowException e) {
      throw FrameException.malformed("a greeting is too short");
    }
  }

  private static String readName(ByteBuffer body) {
    byte[] name = new byte[Byte.toUnsignedInt(body.get())];
    body.get(name);
    return new String(name, StandardCharsets.UTF_8);
  }
}
