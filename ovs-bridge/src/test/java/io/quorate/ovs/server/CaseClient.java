package io.quorate.ovs.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.hosts.step.StepReport.Datagram;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The client of a case of {@link PreloadedCasesTest}. The case sends a script in a datagram, and
 * gets back what the client has seen. Verbs for TCP concern the latest connection.
 */
interface CaseClient {

  int SCRIPT_PORT = 4_000;
  int DATAGRAM_PORT = 4_001;
  int PAUSE_MS = 10;

  String ALPHABET = "abcdefghijklmnopqrstuvwxyz".repeat(30_000);

  /** The ending is "open", "end" or "reset". */
  record Input(String text, String ending) {}

  /** Sends the first request, once the server has bound its port. */
  void begin() throws IOException;

  void post(int from, int to, String text) throws IOException;

  Datagram fetch(int port) throws IOException;

  void pause() throws IOException;

  void connect() throws IOException;

  void send(String text) throws IOException;

  /** Reads so many bytes, or until the connection ends. */
  Input read(int count) throws IOException;

  /** Takes no bytes from the connection before the next read. */
  void stall();

  /** Ends the client's half of the connection. */
  void end() throws IOException;

  void close() throws IOException;

  void reset() throws IOException;

  /** Runs the case's scripts, and returns when the case asks to finish. */
  default void play() throws IOException {
    begin();
    for (String script = script(); !script.equals("finish"); script = script()) {
      List<String> seen = new ArrayList<>();
      for (String command : script.split("; ", -1)) {
        obey((command + "  ").split(" ", -1), seen);
      }
      post(SCRIPT_PORT, PreloadedServer.PORT, "=" + String.join("; ", seen));
    }
  }

  private String script() throws IOException {
    return new String(fetch(SCRIPT_PORT).payload(), ISO_8859_1);
  }

  private void obey(String[] words, List<String> seen) throws IOException {
    switch (words[0]) {
      case "post" -> post(DATAGRAM_PORT, Integer.parseInt(words[1]), words[2]);
      case "fetch" -> seen.add(describe(fetch(DATAGRAM_PORT)));
      case "pause" -> pause();
      case "connect" -> connect();
      case "send" -> send(words[1]);
      case "fill" -> send(ALPHABET.substring(0, Integer.parseInt(words[1])));
      case "read" -> {
        Input input = read(words[1].isEmpty() ? Integer.MAX_VALUE : Integer.parseInt(words[1]));
        seen.add(describe(input.text()) + ", " + input.ending());
      }
      case "stall" -> stall();
      case "end" -> end();
      case "close" -> close();
      case "reset" -> reset();
      default -> throw new AssertionError("the client has no verb " + words[0]);
    }
  }

  private static String describe(Datagram datagram) {
    return describe(new String(datagram.payload(), ISO_8859_1))
        + (datagram.sourcePort() == PreloadedServer.PORT ? "" : " from another port");
  }

  private static String describe(String text) {
    if (text.length() < 99) {
      return '"' + text + '"';
    }
    return text.length() + (ALPHABET.startsWith(text) ? " bytes of the alphabet" : " other bytes");
  }
}
