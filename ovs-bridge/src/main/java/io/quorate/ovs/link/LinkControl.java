package io.quorate.ovs.link;

import io.quorate.base.json.JsonObject;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.ovs.process.ControlSocket;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Asks the link process of a live fabric for faults and figures. Each call is one round over a unix
 * socket and returns once it is done. May be used by any threads, one after the other.
 */
public final class LinkControl implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final Path socket;
  private final ControlSocket.Client client;

  private LinkControl(Path socket, ControlSocket.Client client) {
    this.socket = socket;
    this.client = client;
  }

  public static LinkControl connect(Path socket) {
    try {
      return new LinkControl(socket, ControlSocket.Client.connect(socket));
    } catch (IOException e) {
      throw new LinkException(
          "no link process answers at " + socket + "; is the fabric live, with emulated links?", e);
    }
  }

  /**
   * Makes a fault act from now on.
   *
   * @return its number, for {@link #end}
   * @throws LinkException when it strikes no link, or names one that the fabric lacks
   */
  public long begin(Fault fault) {
    TimedFault now = new TimedFault(0, TimedFault.UNTIL_HEALED, fault);
    String file = FaultFile.write(new FaultSchedule(List.of(now)));
    return ask(Map.of("do", "begin", "fault", file)).number("number");
  }

  /** Ends a fault that {@link #begin} began; others go on. */
  public void end(long number) {
    ask(Map.of("do", "end", "number", number));
  }

  public void heal() {
    ask(Map.of("do", "heal"));
  }

  /** The faults that act, by number, in words. */
  public Map<Long, String> active() {
    Map<Long, String> faults = new LinkedHashMap<>();
    for (JsonObject each : ask(Map.of("do", "active")).objects("faults")) {
      faults.put(each.number("number"), each.text("what"));
    }
    return faults;
  }

  /** What each direction of each link has done: of each link in order, forth and back. */
  public List<LaneFigures> figures() {
    return ask(Map.of("do", "figures")).objects("lanes").stream().map(LaneFigures::of).toList();
  }

  private JsonObject ask(Map<String, Object> request) {
    try {
      JsonObject answer = client.ask(request, TIMEOUT);
      if (!answer.flag("ok")) {
        throw new LinkException(answer.text("error"));
      }
      return answer;
    } catch (IOException e) {
      throw new LinkException("the link process at " + socket + " does not answer; see its log", e);
    }
  }

  @Override
  public void close() {
    try {
      client.close();
    } catch (IOException e) {
      throw new LinkException("cannot close " + socket + ": " + e.getMessage(), e);
    }
  }
}
