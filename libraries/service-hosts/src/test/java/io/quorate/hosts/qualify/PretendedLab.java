package io.quorate.hosts.qualify;

import io.quorate.hosts.step.StepReport.Datagram;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A lab whose server is a function, and whose client sends a request every second. */
final class PretendedLab implements Lab {

  static final int PORT = 7000;
  static final long SECOND_NS = 1_000_000_000;

  /** One copy, with all that a server can find out. */
  final class Server implements Copy {
    final Conditions conditions;
    final Map<String, Long> memory = new LinkedHashMap<>();

    /** Counts the copies from 1. */
    final int serial = ++copies;

    private final Transcript transcript;
    private final List<Datagram> pending = new ArrayList<>();
    private int sender;

    Server(Conditions conditions) {
      this.conditions = conditions;
      this.transcript =
          new Transcript(conditions, conditions.underLibrary() ? conditions.startNs() : nowNs);
    }

    long seconds() {
      return transcript.nowNs() / SECOND_NS;
    }

    int random() {
      return conditions.underLibrary() ? conditions.seed() : -serial;
    }

    /** True if an earlier request has no reply yet; the library lets none overlap. */
    boolean isBusy() {
      return !pending.isEmpty();
    }

    void reply(Object text) {
      send(sender, PORT, text);
    }

    void send(int clientPort, int fromPort, Object text) {
      pending.add(datagram(clientPort, fromPort, String.valueOf(text)));
    }

    @Override
    public void take(long timeNs, @Nullable Datagram request) {
      if (!conditions.underLibrary()) {
        nowNs = Math.max(nowNs, timeNs);
      }
      transcript.got(timeNs, request);
      if (request != null) {
        sender = request.port();
        server.accept(this, new String(request.payload(), StandardCharsets.UTF_8));
      }
      if (conditions.underLibrary() || (request == null && serial != stallsAt)) {
        pending.forEach(transcript::sent);
        pending.clear();
      }
    }

    @Override
    public long nextNs() {
      return conditions.underLibrary() ? Long.MAX_VALUE : nowNs;
    }

    @Override
    public Transcript transcript() {
      return transcript;
    }

    @Override
    public void close() {
      running--;
    }
  }

  private final BiConsumer<Server, String> server;
  private final List<String> requests;
  private long nowNs = 1_800_000_000 * SECOND_NS;

  int copies;
  int running;
  boolean startsPlain = true;
  boolean startsUnderLibrary = true;
  ClientRun client = new ClientRun(null, 0);

  /** The client times out against the copy with this serial number; 0 for none. */
  int timesOutAt;

  /** The plain copy with this serial number is too slow to reply; 0 for none. */
  int stallsAt;

  /** Request number n comes from port n. */
  PretendedLab(BiConsumer<Server, String> server, String... requests) {
    this.server = server;
    this.requests = List.of(requests);
  }

  private static Datagram datagram(int clientPort, int serverPort, String text) {
    return new Datagram(
        0x0a00_0001, clientPort, serverPort, 0, text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public long nowNs() {
    return nowNs;
  }

  @Override
  public void waitUntil(long timeNs) {
    nowNs = Math.max(nowNs, timeNs);
  }

  @Override
  public Copy start(Conditions conditions) {
    if (!(conditions.underLibrary() ? startsUnderLibrary : startsPlain)) {
      throw new LabFailure(LabFailure.Kind.NO_START, "the server exited with 1");
    }
    running++;
    return new Server(conditions);
  }

  @Override
  public ClientRun runClient(Copy copy) {
    for (int i = 0; i < requests.size(); i++) {
      copy.take(nowNs, datagram(i + 1, PORT, requests.get(i)));
      nowNs += SECOND_NS;
      copy.take(nowNs, null);
    }
    return copies == timesOutAt ? new ClientRun("timed out", 0) : client;
  }
}
