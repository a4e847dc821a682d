package io.quorate.cli;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;

/**
 * Tells systemd that a service is ready, as sd_notify(3) describes. That takes a datagram on a Unix
 * socket, which Java can send only through the C library.
 *
 * @param socket the value of {@link #VARIABLE}: a path, or a name that begins with {@code @}
 */
record SystemdNotifier(String socket) {

  static final String VARIABLE = "NOTIFY_SOCKET";

  private static final short AF_UNIX = 1;
  private static final int SOCK_DGRAM = 2;
  private static final int PATH_BYTES_MAX = 107;

  /**
   * Tells systemd that the service is ready, if systemd has asked for that notice. If the notice
   * cannot be sent, prints the error and does not throw.
   */
  static void sayReady(Console console) {
    String socket = System.getenv(VARIABLE);
    try {
      if (socket != null) {
        new SystemdNotifier(socket).sayReady();
      }
    } catch (IOException e) {
      console.complain(VARIABLE + "=" + socket + ": " + e.getMessage());
    }
  }

  void sayReady() throws IOException {
    byte[] path = socket.replaceFirst("^@", "\0").getBytes(UTF_8);
    if (!socket.matches("(?s)[/@].+") || path.length > PATH_BYTES_MAX) {
      throw new IOException("it is not the address of a Unix socket");
    }
    int fd =
        (int)
            call(
                "socket",
                FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT),
                (int) AF_UNIX,
                SOCK_DGRAM,
                0);
    if (fd < 0) {
      throw new IOException("no socket can be opened");
    }
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment address = arena.allocate(Short.BYTES + path.length, Short.BYTES);
      address.set(JAVA_SHORT, 0, AF_UNIX);
      address.asSlice(Short.BYTES).copyFrom(MemorySegment.ofArray(path));
      MemorySegment message = arena.allocateFrom(JAVA_BYTE, "READY=1".getBytes(UTF_8));
      FunctionDescriptor sendto =
          FunctionDescriptor.of(
              JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT);
      if ((long)
              call(
                  "sendto",
                  sendto,
                  fd,
                  message,
                  message.byteSize(),
                  0,
                  address,
                  (int) address.byteSize())
          < 0) {
        throw new IOException("nothing can be sent to it");
      }
    } finally {
      var _ = call("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT), fd);
    }
  }

  @SuppressWarnings("restricted") // The launcher enables native access.
  private static Object call(String function, FunctionDescriptor type, Object... arguments)
      throws IOException {
    Linker linker = Linker.nativeLinker();
    try {
      return linker
          .downcallHandle(linker.defaultLookup().findOrThrow(function), type)
          .invokeWithArguments(arguments);
    } catch (Throwable e) {
      throw new IOException(function + " cannot be called: " + e, e);
    }
  }
}
