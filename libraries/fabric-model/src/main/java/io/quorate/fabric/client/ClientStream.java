package io.quorate.fabric.client;

/** A client's end of a TCP connection. No method blocks or calls the handler. */
public interface ClientStream {
  /** Is told what happens to a connection, until that has ended or was closed. */
  interface Handler {
    /** What the client waits for, as a timeline names it; empty for nothing. */
    default String requestName() {
      return "";
    }

    void connected();

    void received(byte[] bytes);

    /** The connection was refused, reset or ended by the other side, and needs no closing. */
    void ended(String reason);
  }

  /** Sends the bytes after all earlier ones, however long that takes. Only once connected. */
  void write(byte[] bytes);

  /** Closes the connection, or gives up making it. Bytes that are still unsent may be dropped. */
  void close();
}
