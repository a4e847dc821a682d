package io.quorate.hosts.stepfeed;

import io.quorate.fabric.Host;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.step.StepReport;
import java.util.List;

/** Tells what the signs of {@link StepReport}s mean: in counts, one event each, and advice. */
public final class Signs {

  private record Meaning(int sign, Count count, HostEvent.Kind kind, String text) {}

  private static final List<Meaning> MEANINGS =
      List.of(
          new Meaning(
              StepReport.NO_SOCKET,
              Count.NO_SOCKET,
              HostEvent.Kind.NO_SOCKET,
              "has dropped a request for a port on which its server has no socket"),
          new Meaning(
              StepReport.DROPPED_DATAGRAM,
              Count.DROPPED_DATAGRAM,
              HostEvent.Kind.DROPPED_DATAGRAM,
              "has dropped a datagram that its server sent between steps, or beyond a step's limit"),
          new Meaning(
              StepReport.UNCOVERED_CALL,
              Count.UNCOVERED_CALL,
              HostEvent.Kind.UNCOVERED_CALL,
              "has made a call that Quorate does not cover; its server's output names it"));

  private final Site site;

  /** The signs that have had their event. */
  private int named;

  /** By the index of a service host, the signs that its servers have given. */
  private final int[] given;

  public Signs(Site site) {
    this.site = site;
    this.given = new int[site.hosts.size()];
  }

  void name(Host host, int signs) {
    if (signs == 0) {
      return;
    }
    given[site.hosts.indexOf(host)] |= signs;
    for (Meaning each : MEANINGS) {
      if ((signs & ~named & each.sign()) != 0) {
        named |= each.sign();
        site.note(each.kind(), "", host.name() + " " + each.text());
      }
    }
  }

  /** Call for the steps that vote, so that a host which is fed again adds nothing. */
  void count(int signs) {
    for (int index = 0; signs != 0 && index < MEANINGS.size(); index++) {
      if ((signs & MEANINGS.get(index).sign()) != 0) {
        site.output.count(MEANINGS.get(index).count());
      }
    }
  }

  /** Ends a sentence about a host that has differed; empty if its signs suggest no cause. */
  String likelyCause(Host host) {
    int signs = given[site.hosts.indexOf(host)];
    if ((signs & StepReport.OUTSIDE_INPUT) != 0) {
      return "; a connection or a signal has reached its server, which is the likely cause";
    }
    return (signs & StepReport.HOST_COUNTERS) != 0
        ? "; its server has read its host's own counters, which is the likely cause"
        : "";
  }
}
