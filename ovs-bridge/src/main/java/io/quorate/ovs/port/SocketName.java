package io.quorate.ovs.port;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;

/**
 * Converts an IPv4 address and port to and from C's {@code struct sockaddr_in}, for system calls.
 */
final class SocketName {
  static final int AF_INET = 2;
  static final int BYTES = 16;
  static final ValueLayout.OfInt NETWORK_INT = Native.INT.withOrder(ByteOrder.BIG_ENDIAN);

  private static final ValueLayout.OfShort NETWORK_SHORT =
      Native.SHORT.withOrder(ByteOrder.BIG_ENDIAN);
  private static final int PORT_AT = 2;
  private static final int ADDRESS_AT = 4;

  private SocketName() {}

  static MemorySegment of(int address, int port) {
    MemorySegment name = Arena.ofAuto().allocate(BYTES, Integer.BYTES);
    set(name, address, port);
    return name;
  }

  static void set(MemorySegment name, int address, int port) {
    name.set(Native.SHORT, 0, (short) AF_INET);
    name.set(NETWORK_SHORT, PORT_AT, (short) port);
    name.set(NETWORK_INT, ADDRESS_AT, address);
  }

  static int address(MemorySegment name) {
    return name.get(NETWORK_INT, ADDRESS_AT);
  }

  static int port(MemorySegment name) {
    return Short.toUnsignedInt(name.get(NETWORK_SHORT, PORT_AT));
  }
}
