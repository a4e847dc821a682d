package io.quorate.fabric.cause;

/** Says what each invariant demands, for a reader who knows only its name. */
final class Rules {
  private static final String DEMANDS =
      """
      a minority stops nobody: a client that can reach a healthy quorum is answered in time
      activation rule: a configuration governs from one window after the slot in which it was chosen
      agreement: all members deliver the same value in a slot
      answered once: a client gets no more answers than it sent requests
      answers fit a packet: a service's answer is no longer than a switch passes on
      ballot owner: a member leads only in its own ballots
      bounded memory: a member forgets only slots below the watermark that it has delivered
      chosen stays chosen: once a value is chosen, higher ballots propose no other for its slot
      convergence: after all faults are healed, every member and host catches up
      copies answer alike: all hosts of a service give the same answer to a request
      delivered when chosen: a slot is delivered only after a quorum voted for it in one ballot
      delivery order: a member delivers slots in order and without gaps
      drained before handed over: a leader hands over only to a member that has all it proposed
      equal checkpoints: checkpoints of the same slot hold the same state
      equal execution: all members execute, or all skip, a slot's request
      equal state: members have the same state after the same slot
      exactly once: a request is executed in only one slot
      confirmed reads: a leader answers a read only if a quorum confirms that it led when the read arrived
      fresh reads: a read sees everything that any client saw before the read began
      handed back when earned: a backup hands back only after the preferred leader has proved stable
      hosts follow the log: a service host gets only packets that the log holds
      liveness: after all faults are healed, every request is answered
      loss of memory is reported: a member that cannot recover its state says so
      no assertion fails, nothing is thrown: the code's own checks hold
      no vote after a lost disk: a member that has lost its promises neither votes nor promises
      no vote for an earlier incarnation: proposals from before a known restart get no votes
      no way back: a member restores only a snapshot that holds every slot that it has decided
      one change at a time: a configuration follows the one that is in force
      one value a ballot: a leader proposes only one value for a slot in one ballot
      only acceptors vote: only the acceptors of a slot's configuration vote in it
      phase 1 before phase 2: a leader proposes only after a quorum has promised its ballot
      pledge: a member helps no other leader until the lease that it granted has ended
      promise: a member takes no part in a ballot below the one that it promised
      recovered what was told: a recovered member keeps all that the others reported to it
      recovery from a consistent set: a member recovers only from answers that are still valid
      right answers: a client gets only answers that a single server would have given
      same packets in the same order: every service host gets the log's packets in the log's order
      sessions kept: only the least recently used session is forgotten, when the table is full
      silent until recovered: a member without memory takes no part until enough others have answered
      snapshots are whole: a member restores only the bytes of a snapshot that some member took
      stored first: a member acts on a promise, vote or decision only after it is durable
      stored what was delivered: a member's disk holds the value that was delivered in a slot
      validity: only values that a client submitted are delivered
      vote for a proposal: a member votes only for what was proposed
      watermark: a slot may be forgotten only after a member of every quorum has delivered it
      """;

  private Rules() {}

  /** What was seen, after the rule's name and what it demands. */
  static String broken(String name, String what) {
    if (name.isEmpty()) {
      return what;
    }
    String demand =
        DEMANDS
            .lines()
            .filter(line -> line.startsWith(name + ": "))
            .map(line -> " (" + line.substring(name.length() + 2) + ")")
            .findFirst()
            .orElse("");
    return name + demand + ": " + what;
  }
}
