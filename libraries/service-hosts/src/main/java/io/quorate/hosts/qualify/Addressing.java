package io.quorate.hosts.qualify;

import io.quorate.hosts.qualify.Transcript.Output;
import io.quorate.hosts.qualify.Transcript.Request;
import io.quorate.hosts.qualify.Transcript.Talk;
import io.quorate.hosts.qualify.Verdict.Cause;
import io.quorate.hosts.step.StepReport.Datagram;
import java.util.LinkedHashSet;
import java.util.Set;

/** Finds the datagrams that a fabric passes on only for a server under the library. */
final class Addressing {

  private static final String RULE =
      "a plain server must answer only the sender of a request, from the service's port";

  private Addressing() {}

  /** Looks at the ports and addresses of a plain server's datagrams. */
  static void check(Transcript plain, int port, Findings findings) {
    Set<Integer> clients = new LinkedHashSet<>();
    plain.requests.forEach(each -> clients.add(each.datagram().address()));
    int own = 0;
    for (Output each : plain.outputs) {
      Datagram sent = each.datagram();
      if (sent.sourcePort() != port && !clients.contains(sent.address())) {
        own++;
      } else if (sent.sourcePort() != port) {
        dropped(each, "from port " + sent.sourcePort(), findings);
        return;
      } else if (each.latest() == null) {
        dropped(each, "although that socket has sent no request", findings);
        return;
      }
    }
    for (Request each : plain.requests) {
      if (each.datagram().sourcePort() != port) {
        findings.fault("dropped", each.describe() + ", for port " + each.datagram().sourcePort());
        findings.cause(
            Cause.ADDRESSING, "a plain server gets only requests for the service's port");
        return;
      }
    }
    if (own > 0) {
      findings.say(
          "note",
          "the server sent %s to other hosts than its clients, which a fabric drops"
              .formatted(Findings.count(own, "datagram")));
    }
  }

  /** Only under the library is it certain that another client's request has caused a datagram. */
  static void checkCauses(Transcript underLibrary, Findings findings) {
    Comparison comparison = new Comparison(underLibrary, null);
    Set<Integer> answered = new LinkedHashSet<>();
    for (Output each : underLibrary.outputs) {
      Request request = comparison.answered(each);
      Request cause = underLibrary.causeOf(each);
      if (request != null
          && !answered.add(request.number())
          && cause != null
          && !Talk.of(cause.datagram(), false).equals(Talk.of(each.datagram(), false))) {
        dropped(
            each,
            "although the request came from " + Transcript.socket(cause.datagram()),
            findings);
        return;
      }
    }
  }

  private static void dropped(Output output, String why, Findings findings) {
    findings.fault(
        "dropped",
        "what the server sent to %s after request %s, %s"
            .formatted(Transcript.socket(output.datagram()), output.requests(), why));
    findings.cause(Cause.ADDRESSING, RULE);
  }
}
