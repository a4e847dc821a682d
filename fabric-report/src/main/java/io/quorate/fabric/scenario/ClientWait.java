package io.quorate.fabric.scenario;

import io.quorate.check.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A client's wait for an answer. It includes the waits for the requests just given up. */
public record ClientWait(long fromNs, long toNs) {

  /** Receives the beginnings and ends of the faults that a history has noted. */
  public interface FaultMarks {
    void mark(long timeNs, String description, boolean begins);
  }

  public long ns() {
    return toNs - fromNs;
  }

  /**
   * All waits of a history.
   *
   * @param endNs a request that is open at the end has waited until this time, if it was sent
   *     earlier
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
