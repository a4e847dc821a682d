package io.quorate.sim.explore;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import java.util.List;

/**
 * What a {@link VoteSearch} covers. There are three hosts, and h1 may refuse any write, in its
 * first run and in a replay. In every scope members and servers lag as they like, switches restart,
 * votes are lost, late or repeated, audits run, and questions for digests stay unanswered.
 *
 * @param log the entries: {@code write}, {@code read}, and {@code retry} of the first request
 * @param members the member of each host, from 1
 * @param faults each happens at most once, at any host and time
 */
record VoteScope(List<String> log, List<Integer> members, boolean isStepped, List<Fault> faults) {

  enum Fault {
    /** A server ends, and a new one replays the log. */
    NEW_SERVER,
    /** A host gets a new server from the present state of any checked server, even its own. */
    COPIED_STATE,
    /** A member loses all its digests, and its hosts get new servers. */
    POWER_CUT,
    /** h1 neither stores nor refuses a write, but gives a third reply. */
    THIRD_REPLY,
    /** A host's link loses a reply. */
    LOST_REPLY,
    /** A reply comes only with the next one, and is taken for a part of that one. */
    LATE_REPLY,
    /** The switch restarts after a vote, so that the digest stays a draft. */
    DRAFT_STAYS,
    /** One answer with digests arrives at any later time, and any number of times. */
    LATE_DIGESTS,
    /** Members keep their copies of others' digests. Otherwise they drop them after each step. */
    COPIES_STAY
  }

  static VoteScope of(String log, Fault... faults) {
    return new VoteScope(List.of(log.split(" ")), List.of(1, 2, 3), false, List.of(faults));
  }

  VoteScope onMembers(Integer... ofHosts) {
    return new VoteScope(log, List.of(ofHosts), isStepped, faults);
  }

  VoteScope inDeterministicMode() {
    return new VoteScope(log, members, true, faults);
  }

  Fabric fabric() {
    return TestFabrics.parse(
        "fabric: explored",
        "paxos: {members: [S1, S2, S3]}",
        "switches: [W, S1, S2, S3]",
        "hosts:",
        "  - {client: c1, on: W}",
        "  - {service-host: h1, on: S%d}".formatted(members.get(0)),
        "  - {service-host: h2, on: S%d}".formatted(members.get(1)),
        "  - {service-host: h3, on: S%d}".formatted(members.get(2)),
        "links: [{between: [W, S1]}, {between: [S1, S2]}, {between: [S2, S3]}]");
  }
}
