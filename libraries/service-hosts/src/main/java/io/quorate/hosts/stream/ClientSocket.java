package io.quorate.hosts.stream;

/**
 * A client's TCP connection at its edge, which a driver provides. No method blocks or calls back.
 */
public interface ClientSocket {

  /** The client has sent all that it will. */
  int END = -1;

  /** The client has reset the connection, or has vanished. */
  int BROKEN = -2;

  /** The client's IPv4 address. */
  int address();

  /** The client's port. */
  int port();

  /** Returns how many bytes it has read, 0 if none have come, {@link #END} or {@link #BROKEN}. */
  int read(byte[] to);

  /** Returns how many bytes from this index on it has taken, or {@link #BROKEN}. */
  int write(byte[] bytes, int from);

  /** True if a read would find it {@link #BROKEN}, at once or after bytes that are left. */
  boolean isBroken();

  /** The client gets what was written, and then the end. */
  void shutdownOutput();

  /** As {@link #shutdownOutput}, and no further call follows. */
  void close();

  /** The client sees an error, and no further call follows. */
  void reset();
}
