package io.quorate.fabric.scenario;

import io.quorate.check.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An interval in which a client got no answer. If the client gives up a request and sends another,
 * the waiting times add up.
 */
public record ClientWait(long fromNs, long toNs) {

  /** A callback for each start or end of a fault that is recorded in a history. */
  public interface FaultMarks {
    void mark(long timeNs, String description, boolean begins);
  }

  public long ns() {
    return toNs - fromNs;
  }

  /**
   * Returns the intervals in which the history's clients waited for answers.
   *
   * @param endNs the end of the run, until which the requests that are still pending have waited
   */
  public static List<ClientWait> in(History history, long endNs, FaultMarks faults) {
    List<ClientWait> waits = new ArrayList<>();
    Map<Integer, ClientWait> open = new TreeMap<>();
    history.forEachEvent(
        event -> {
          ClientWait before = open.remove(event.process());
          long nowNs = event.timeNs();
          ClientWait wait = before == null ? new ClientWait(nowNs, nowNs) : before;
          switch (event.type()) {
            case INVOKE ->
                open.put(
                    event.process(), new ClientWait(nowNs - wait.ns(), Math.max(nowNs, endNs)));
            case INFO -> open.put(event.process(), new ClientWait(wait.fromNs(), nowNs));
            case OK, FAIL -> waits.add(new ClientWait(wait.fromNs(), nowNs));
          }
        },
        fault ->
            faults.mark(fault.timeNs(), String.valueOf(fault.value()), "start".equals(fault.f())));
    waits.addAll(open.values());
    return waits;
  }
}
