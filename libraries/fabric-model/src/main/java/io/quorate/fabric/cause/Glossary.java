package io.quorate.fabric.cause;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Explains those of Quorate's own words that some lines use, for a reader who knows Paxos. */
final class Glossary {
  /** A pattern, and what it means. */
  private static final String OF_PAXOS =
      """
      (ballot|promised) \\d+\\.\\d: ballot 2.1 is round 2 of the first member
      \\bLEARN\\b: LEARN is a vote (phase 2b)
      \\bTRUST\\b: TRUST is the leader's heartbeat
      \\bREPAIR\\b|\\bCHOSEN\\b: a member that lacks slots sends REPAIR and gets CHOSEN
      \\bPIECE\\b|\\bFETCH\\b: FETCH asks for a PIECE of a snapshot
      \\bRECOVERED\\b: a member that lost its state asks with RECOVER
      incarnations \\d: incarnations 1:2 means that the first member is known to have started twice
      watermark: slots below the watermark may be forgotten
      \\d \\+ \\w: + joins the requests of a batch
      """;

  private static final String OF_REQUESTS =
      """
      \\(copy \\d: a copy is another packet with the same request, and so another value
      \\(altered\\): altered means that the bytes are not those first seen for the request
      session: a session is a client's record of executed requests
      """;

  private Glossary() {}

  /** In parentheses after a space; empty if there is nothing to explain. */
  static String of(List<String> lines, @Nullable Fabric fabric) {
    // A user's protocol may give the same words another meaning.
    String terms =
        fabric != null && fabric.ownProtocol() != null ? OF_REQUESTS : OF_PAXOS + OF_REQUESTS;
    String text = String.join("\n", lines);
    List<String> meanings = new ArrayList<>();
    terms
        .lines()
        .map(line -> line.split(": ", 2))
        .filter(term -> Pattern.compile(term[0]).matcher(text).find())
        .forEach(term -> meanings.add(term[1]));
    List<String> words = List.of(text.split("[^\\w-]+"));
    List<String> servers =
        (fabric == null ? List.<Host>of() : fabric.hosts())
            .stream()
                .filter(host -> host.role() == Host.Role.SERVICE && words.contains(host.name()))
                .map(host -> host.name() + " behind " + host.attachedTo())
                .toList();
    if (!servers.isEmpty()) {
      meanings.add(
          "hosts are copies of an unmodified server, and a member passes each delivered request once to those behind it: "
              + String.join(", ", servers));
    }
    return meanings.isEmpty() ? "" : " (" + String.join("; ", meanings) + ")";
  }
}
