package io.quorate.fabric.breach;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A rule that runs check. Summaries and saved runs know it by its name, so a name never changes.
 *
 * @param demand what the rule requires, for a reader who knows only its name; may be empty
 * @param evidence what the explanation of a violation shows
 */
public record Invariant(String name, String demand, List<Evidence> evidence) {

  /** Where the cause of a violation shows, besides the step that broke the rule. */
  public enum Evidence {
    /** The replies that reached the client's edge. */
    REPLIES,
    /** The packets of every service host, and not only of those that the violation names. */
    ALL_HOSTS,
    /** What a member had heard of a slot that it takes for decided. */
    LEARNING,
    /** The earlier messages about the same request. */
    SESSIONS,
    /** The earlier messages of the same type, which belong together. */
    SERIES,
    /** The frames that were altered on their way. */
    DAMAGE,
    /** The votes in lower ballots, and who was asked for them. */
    EARLIER_VOTES,
    /** The heartbeats and leases on which a read relied. */
    CONFIRMATIONS,
    /** What a member had written, and what of it was durable. */
    WRITES,
    /** A member's last restart. */
    MEMORY,
    /** The steps that do not come. */
    STALL,
    /** The state when the time is up; no single step breaks the rule. */
    FINAL_STATE,
    /** Ordinary hosts and their apps; no step of Paxos breaks the rule. */
    NETWORK,
    /** The requests that a user's service has run; no step of Paxos breaks the rule. */
    REQUESTS
  }

  private static final Map<String, Invariant> KNOWN = new LinkedHashMap<>();

  public static final Invariant A_MINORITY_STOPS_NOBODY =
      known(
          "a minority stops nobody",
          "a client that can reach a healthy quorum is answered in time",
          Evidence.STALL);
  public static final Invariant ACTIVATION_RULE =
      known(
          "activation rule",
          "a configuration governs from one window after the slot in which it was chosen");
  public static final Invariant AGREEMENT =
      known("agreement", "all members deliver the same value in a slot", Evidence.LEARNING);
  public static final Invariant ANSWERED_ONCE =
      known(
          "answered once",
          "a client gets no more answers than it sent requests",
          Evidence.REPLIES,
          Evidence.ALL_HOSTS);
  public static final Invariant ANSWERS_FIT_A_PACKET =
      known(
          "answers fit a packet",
          "a service's answer is no longer than a switch passes on",
          Evidence.REQUESTS);
  public static final Invariant BALLOT_OWNER =
      known("ballot owner", "a member leads only in its own ballots");
  public static final Invariant BOUNDED_MEMORY =
      known(
          "bounded memory",
          "a member forgets only slots below the watermark that it has delivered");
  public static final Invariant CHOSEN_STAYS_CHOSEN =
      known(
          "chosen stays chosen",
          "once a value is chosen, higher ballots propose no other for its slot",
          Evidence.EARLIER_VOTES);
  public static final Invariant CONNECTIONS_END =
      known(
          "connections end",
          "after all faults are healed, the servers lose each connection whose client is gone",
          Evidence.FINAL_STATE);
  public static final Invariant CONNECTIONS_HOLD =
      known(
          "connections hold",
          "a connection breaks only with its edge, for a save, or after 30 s of silence",
          Evidence.REPLIES,
          Evidence.ALL_HOSTS);
  public static final Invariant CONVERGENCE =
      known(
          "convergence",
          "after all faults are healed, every member and host catches up",
          Evidence.STALL);
  public static final Invariant COPIES_ANSWER_ALIKE =
      known(
          "copies answer alike",
          "all hosts of a service give the same answer to a request",
          Evidence.REQUESTS);
  public static final Invariant DELIVERED_WHEN_CHOSEN =
      known(
          "delivered when chosen",
          "a slot is delivered only after a quorum voted for it in one ballot",
          Evidence.LEARNING);
  public static final Invariant DELIVERY_ORDER =
      known(
          "delivery order",
          "a member delivers slots in order and without gaps",
          Evidence.LEARNING,
          Evidence.MEMORY);
  public static final Invariant DRAINED_BEFORE_HANDED_OVER =
      known(
          "drained before handed over",
          "a leader hands over only to a member that has all it proposed");
  public static final Invariant EQUAL_CHECKPOINTS =
      known(
          "equal checkpoints", "checkpoints of the same slot hold the same state", Evidence.MEMORY);
  public static final Invariant EQUAL_EXECUTION =
      known(
          "equal execution",
          "all members execute, or all skip, a slot's request",
          Evidence.SESSIONS,
          Evidence.MEMORY);
  public static final Invariant EQUAL_STATE =
      known("equal state", "members have the same state after the same slot", Evidence.MEMORY);
  public static final Invariant EXACTLY_ONCE =
      known(
          "exactly once",
          "a request is executed in only one slot",
          Evidence.SESSIONS,
          Evidence.MEMORY);
  public static final Invariant CONFIRMED_READS =
      known(
          "confirmed reads",
          "a leader answers a read only if a quorum confirms that it led when the read arrived",
          Evidence.CONFIRMATIONS);
  public static final Invariant FED_AS_FIRST =
      known(
          "fed as first",
          "requests that did not overlap do not overlap for a host that is fed again",
          Evidence.ALL_HOSTS);
  public static final Invariant SAVES_TAKE_TURNS =
      known(
          "saves take turns",
          "while all hosts are healthy, images pause only one host at a time",
          Evidence.ALL_HOSTS);
  public static final Invariant FINISHED_STEPS_STAY =
      known(
          "finished steps stay",
          "no request is skipped whose reply a client may have got",
          Evidence.ALL_HOSTS);
  public static final Invariant FRESH_READS =
      known(
          "fresh reads",
          "a read sees everything that any client saw before the read began",
          Evidence.CONFIRMATIONS);
  public static final Invariant HANDED_BACK_WHEN_EARNED =
      known(
          "handed back when earned",
          "a backup hands back only after the preferred leader has proved stable");
  public static final Invariant HOSTS_FOLLOW_THE_LOG =
      known(
          "hosts follow the log",
          "a service host gets only packets that the log holds",
          Evidence.MEMORY);
  public static final Invariant IDLE_LOG =
      known(
          "idle log",
          "without requests and timers, the log's clock adds hardly any entries",
          Evidence.FINAL_STATE);
  public static final Invariant INPUT_ONCE =
      known(
          "input once",
          "a server gets each connection once, and its bytes once and in order",
          Evidence.SESSIONS);
  public static final Invariant LIVENESS =
      known("liveness", "after all faults are healed, every request is answered", Evidence.STALL);
  public static final Invariant LOSS_OF_MEMORY_IS_REPORTED =
      known(
          "loss of memory is reported",
          "a member that cannot recover its state says so",
          Evidence.FINAL_STATE);
  public static final Invariant NOTHING_LOST =
      known(
          "nothing lost without a fault",
          "without faults, clients get every datagram that servers under the log's clock send",
          Evidence.FINAL_STATE);
  public static final Invariant NOTHING_THROWN =
      known(
          "no assertion fails, nothing is thrown",
          "the code's own checks hold",
          Evidence.SESSIONS,
          Evidence.MEMORY);
  public static final Invariant NO_VOTE_AFTER_A_LOST_DISK =
      known(
          "no vote after a lost disk",
          "a member that has lost its promises neither votes nor promises",
          Evidence.MEMORY);
  public static final Invariant NO_VOTE_FOR_AN_EARLIER_INCARNATION =
      known(
          "no vote for an earlier incarnation",
          "proposals from before a known restart get no votes");
  public static final Invariant NO_WAY_BACK =
      known(
          "no way back",
          "a member restores only a snapshot that holds every slot that it has decided");
  public static final Invariant ONE_CHANGE_AT_A_TIME =
      known("one change at a time", "a configuration follows the one that is in force");
  public static final Invariant ONE_VALUE_A_BALLOT =
      known(
          "one value a ballot",
          "a leader proposes only one value for a slot in one ballot",
          Evidence.MEMORY);
  public static final Invariant ONLY_ACCEPTORS_VOTE =
      known("only acceptors vote", "only the acceptors of a slot's configuration vote in it");
  public static final Invariant PHASE_1_BEFORE_PHASE_2 =
      known(
          "phase 1 before phase 2",
          "a leader proposes only after a quorum has promised its ballot");
  public static final Invariant PLEDGE =
      known(
          "pledge",
          "a member helps no other leader until the lease that it granted has ended",
          Evidence.MEMORY);
  public static final Invariant PROMISE =
      known(
          "promise",
          "a member takes no part in a ballot below the one that it promised",
          Evidence.MEMORY);
  public static final Invariant PROVEN_HOSTS =
      known(
          "proven hosts",
          "a host that is fed again counts only if it has repeated its replies",
          Evidence.ALL_HOSTS);
  public static final Invariant RECOVERED_WHAT_WAS_TOLD =
      known(
          "recovered what was told",
          "a recovered member keeps all that the others reported to it",
          Evidence.SERIES);
  public static final Invariant RECOVERY_FROM_A_CONSISTENT_SET =
      known(
          "recovery from a consistent set",
          "a member recovers only from answers that are still valid",
          Evidence.SERIES);
  public static final Invariant RIGHT_ANSWERS =
      known(
          "right answers",
          "a client gets only answers that a single server would have given",
          Evidence.REPLIES,
          Evidence.ALL_HOSTS);
  public static final Invariant RIGHT_BYTES =
      known(
          "right bytes",
          "a connection gets the bytes of a single server once and in order, and then its end",
          Evidence.REPLIES,
          Evidence.ALL_HOSTS);
  public static final Invariant SAME_PACKETS_IN_THE_SAME_ORDER =
      known(
          "same packets in the same order",
          "every service host gets the log's packets in the log's order");
  public static final Invariant SERVER_DOES_NOT_CRASH =
      known(
          "the server does not crash", "no request or timer ends a real server", Evidence.REQUESTS);
  public static final Invariant SERVER_DOES_NOT_HANG =
      known(
          "the server does not hang",
          "a real server finishes each step, and goes on serving",
          Evidence.REQUESTS);
  public static final Invariant SERVICE_ANSWERS =
      known("every request gets an answer", "", Evidence.REQUESTS);
  public static final Invariant SESSIONS_KEPT =
      known(
          "sessions kept",
          "only the least recently used session is forgotten, when the table is full",
          Evidence.SESSIONS);
  public static final Invariant SOCKETS_HOLD =
      known(
          "sockets hold",
          "a switch sends a host no more requests than its server's socket holds",
          Evidence.ALL_HOSTS);
  public static final Invariant A_SERVER_STAYS =
      known(
          "a server stays",
          "switches never end the servers of all hosts before one of them is back",
          Evidence.ALL_HOSTS);
  public static final Invariant HEALTHY_SERVERS_RUN =
      known(
          "healthy servers run",
          "a switch ends no server that has had each request once, unless something has failed",
          Evidence.ALL_HOSTS);
  public static final Invariant SILENT_UNTIL_RECOVERED =
      known(
          "silent until recovered",
          "a member without memory takes no part until enough others have answered",
          Evidence.SERIES);
  public static final Invariant SNAPSHOTS_ARE_WHOLE =
      known(
          "snapshots are whole",
          "a member restores only the bytes of a snapshot that some member took",
          Evidence.SERIES);
  public static final Invariant STORED_FIRST =
      known(
          "stored first",
          "a member tells of a promise, vote or decision only after it is durable",
          Evidence.WRITES);
  public static final Invariant STORED_WHAT_WAS_DELIVERED =
      known(
          "stored what was delivered",
          "a member's disk holds the value that was delivered in a slot",
          Evidence.LEARNING);
  public static final Invariant TIME_RUNS_FORWARD =
      known(
          "time runs forward",
          "the log's time never runs back, and is never ahead of all switches' clocks");
  public static final Invariant TIMERS_FIRE =
      known(
          "timers fire",
          "in a healthy fabric, a server whose timer is due gets a tick in time",
          Evidence.FINAL_STATE);
  public static final Invariant VALIDITY =
      known("validity", "only values that a client submitted are delivered", Evidence.DAMAGE);
  public static final Invariant VOTE_FOR_A_PROPOSAL =
      known("vote for a proposal", "a member votes only for what was proposed");
  public static final Invariant WATERMARK =
      known(
          "watermark",
          "a slot may be forgotten only after a member of every quorum has delivered it");

  // Of ordinary hosts and their apps.
  public static final Invariant EXPECT = known("expect", "", Evidence.NETWORK);
  public static final Invariant EXPECT_AFTER_HEALING =
      known("expect after healing", "", Evidence.NETWORK);
  public static final Invariant UNIQUE_ADDRESSES = known("unique addresses", "", Evidence.NETWORK);
  public static final Invariant NO_FORWARDING_LOOP =
      known("no forwarding loop", "", Evidence.NETWORK);
  public static final Invariant ISOLATION = known("isolation", "", Evidence.NETWORK);
  public static final Invariant NO_NEEDLESS_FLOODING =
      known("no needless flooding", "", Evidence.NETWORK);
  public static final Invariant NO_APP_FAILS = known("no app fails", "", Evidence.NETWORK);
  public static final Invariant TABLES_CONVERGE = known("tables converge", "", Evidence.NETWORK);

  // Of a state machine on nodes.
  public static final Invariant MACHINE_RETURNS = known("the machine does not throw", "");
  public static final Invariant EQUAL_COPIES = known("copies are equal", "");
  public static final Invariant EQUAL_AFTER_RESTORE = known("restored copies are equal", "");
  public static final Invariant ONLY_COMMANDS_WRITE = known("only commands change the state", "");
  public static final Invariant SAME_COMMANDS = known("members apply the same commands once", "");
  public static final Invariant CLUSTERS_APART = known("clusters stay apart", "");
  public static final Invariant NODES_RUN = known("nodes keep running", "");

  public Invariant {
    evidence = List.copyOf(evidence);
  }

  private static Invariant known(String name, String demand, Evidence... evidence) {
    Invariant invariant = new Invariant(name, demand, List.of(evidence));
    KNOWN.put(name, invariant);
    return invariant;
  }

  /** The constant with this name, or else a rule that has only a name, such as a user's own. */
  public static Invariant named(String name) {
    return KNOWN.getOrDefault(name, new Invariant(name, "", List.of()));
  }

  public boolean isShownBy(Evidence kind) {
    return evidence.contains(kind);
  }

  /** Begins the report of a violation. {@code what} says in one line what was seen. */
  public Breach broken(String what) {
    return new Breach(this, what);
  }
}
