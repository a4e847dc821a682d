import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;

/** Answers each read as Redis answers a PING, with a thread for each connection. */
public final class Pong {
  private Pong() {}

  public static void main(String[] arguments) throws IOException {
    try (ServerSocket listener = new ServerSocket(Integer.parseInt(System.getenv("SERVICE_PORT")), 1_000)) {
      while (true) {
        Socket client = listener.accept();
        new Thread(() -> answer(client)).start();
      }
    }
  }

  private static void answer(Socket client) {
    byte[] request = new byte[1_000];
    try (client) {
      // redis-benchmark first asks for the server's settings, in an array, and goes on if the connection ends.
      while (client.getInputStream().read(request) > 0 && request[0] != '*') {
        client.getOutputStream().write("+PONG\r\n".getBytes(US_ASCII));
      }
    } catch (IOException e) {
      System.err.println(e.getMessage());
    }
  }
}
