package io.quorate.fabric.report;

/**
 * The first words of a summary's line. docs/reference/summary.md is generated from the meanings,
 * which are Markdown.
 */
public enum Label {
  FABRIC(
      Part.EVERY_RUN,
      "fabric",
      "The fabric's name, and how it ran: with which seed, and for how much virtual or real"
          + " time."),
  BASELINE(
      Part.EVERY_RUN,
      "baseline",
      "With [`--baseline`](../files/fabric-file.md#baselines): where the service ran, and which"
          + " members' hosts have the default link."),
  COST(
      Part.EVERY_RUN,
      "cost",
      "The [time that processing takes](../files/fabric-file.md#processing-takes-time) in the"
          + " simulator. Without it, only the links limit the rate."),
  IGNORED(
      Part.EVERY_RUN,
      "ignored",
      "Keys of the fabric file, settings of the workload and options that differ from their defaults, but have no effect on this run."),
  OPERATIONS(
      Part.EVERY_RUN,
      "operations",
      "The clients' requests. One is *given up* if its client may not send it again, or its"
          + " session was forgotten; the check then allows that it ran once or not at all. One is"
          + " *open* if a violation or the loss of the whole service ended the run first. A retry"
          + " may get a *spare reply* beside the first; that is normal. Only a run that fails has any *answered twice*, more often than it was sent. With your own clients, the"
          + " datagrams at their ports."),
  LEFT_OUT(
      Part.EVERY_RUN,
      "left out",
      "Requests and faults that were asked for, but whose turn did not come before the end."),
  SLOTS(
      Part.EVERY_RUN,
      "slots",
      "In the simulator, the slots delivered: no-ops fill the gaps that a leader left, and"
          + " repeats were ordered twice and executed once. In a live run, the next slot of each"
          + " member."),
  FAULTS(
      Part.EVERY_RUN,
      "faults",
      "The faults that began. A live run also counts those that it only saw, such as a"
          + " machine's reboot; all are in `faults.yaml`."),
  ROLES(
      Part.EVERY_RUN,
      "roles",
      "Whom each fault that names [a role](../files/fault-file.md#roles) has hit."),
  LONG_WAIT(
      Part.EVERY_RUN,
      "long wait",
      "How long a client waited, from when, and [why](../test/runs.md#why-clients-waited). It is no part of the verdict."),
  REFUSED(
      Part.EVERY_RUN,
      "refused",
      "The answers that were [errors](../files/workload.md#what-is-measured). They are no part of"
          + " the verdict."),
  MEASURED(
      Part.EVERY_RUN,
      "measured",
      "The time and the requests that [the figures](../files/workload.md#what-is-measured) cover:"
          + " from the end of the warm-up to the end of the load."),
  OFFERED(
      Part.EVERY_RUN,
      "offered",
      "With [a rate](../files/workload.md#an-offered-rate): the requests that were planned in that"
          + " time, and whether they were sent on time."),
  THROUGHPUT(Part.EVERY_RUN, "throughput", "The answers that arrived in that time."),
  LATENCY(
      Part.EVERY_RUN,
      "latency",
      "From a measured request's first sending to its first answer. With a rate, from its planned"
          + " time."),
  MESSAGES(
      Part.EVERY_RUN,
      "messages",
      "In the simulator: what members and servers receive or reply for each answered request,"
          + " heartbeats included. With a `cost`, the busiest node limits the rate."),
  OVERLOAD(
      Part.EVERY_RUN,
      "overload",
      "Whether the service or the clients [fell behind](../files/workload.md#overload) the rate. It"
          + " is no part of the verdict."),
  OVER_TIME(
      Part.EVERY_RUN, "over time", "With `--interval`: the fewest and the most answers in one."),
  LONGEST_WAIT(
      Part.EVERY_RUN,
      "longest wait",
      "The longest time that a client waited, also in the warm-up. A live run compares it with [the"
          + " bound](../guarantees/replication.md#a-minority-stops-nobody). It is no part of the"
          + " verdict."),
  HEALING(Part.EVERY_RUN, "healing", "The time from the end of the faults to the last answer."),
  REPEATED(
      Part.EVERY_RUN,
      "repeated",
      "Proposals that leaders sent again, and members' requests for values that they had missed. A live run leaves out those of members that have restarted since."),
  FRAMES_LOST(
      Part.EVERY_RUN,
      "frames lost",
      "Frames that [the network lost](../test/runs.md#lost-frames), by cause, with the places that lost most."),
  DROPPED(
      Part.EVERY_RUN,
      "dropped",
      "Packets and replies that a switch did not pass on, by reason. Under faults that is"
          + " normal, and clients retry."),
  HISTORY(
      Part.EVERY_RUN,
      "history",
      "Whether the clients' requests and answers are [linearizable](../test/checkers.md)."),
  KNOSSOS(
      Part.EVERY_RUN,
      "knossos",
      "With `--knossos`: whether [Knossos](../test/checkers.md#knossos) has the same verdict on the history."),
  VIOLATION(
      Part.EVERY_RUN,
      "VIOLATION",
      "What went wrong, which fails the run. [`explain`](../test/explain.md) says why."),
  NOT_CHECKED(Part.EVERY_RUN, "not checked", "What the verdict does not cover."),
  RUN_DIRECTORY(
      Part.EVERY_RUN,
      "run directory",
      "Where [the run's files](../test/runs.md#the-run-directory) are."),
  RUN_IT_AGAIN(Part.EVERY_RUN, "run it again", "The command that repeats the run."),
  VIEW_IT(Part.EVERY_RUN, "view it", "The command that opens [the run's page](../test/view.md)."),
  REPLAY(
      Part.EVERY_RUN,
      "replay",
      "Whether repeating the run gave the recorded digests. A live run repeats each member's"
          + " recorded inputs; `replay` prints a row for each start of a member, with the digest"
          + " of its state machine if it has one."),
  RECORDING(
      Part.LIVE,
      "recording",
      "How many recordings of inputs are not whole, usually for [lack of room](../run/live.md#size-a-long-run). The replay covers only what is left."),
  PACKETS(
      Part.SIMULATED,
      "packets",
      "The clients' datagrams, their retries, and those lost before they got a slot."),
  CONNECTIONS(
      Part.SIMULATED,
      "connections",
      "Where clients use TCP. Before a command saves the servers, all connections are reset."),
  REAL_SERVER(
      Part.SIMULATED,
      "real server",
      "With [`--server`](../test/servers.md): the steps that its two processes ran, and how much of the file of requests was sent. After a failure, the last lines that the server printed. A replay also says here if the server's version has changed."),
  SERVICE_HOSTS(Part.SIMULATED, "service hosts", "The packets that each host got."),
  OUT_OF_STEP(
      Part.SIMULATED,
      "out of step",
      "How often a [service host](../guarantees/replication.md#when-a-host-crashes) stopped"
          + " counting, by cause, and how often one came back."),
  NOT_SERVED(
      Part.SIMULATED,
      "not served",
      "Service hosts that get no packets, since their switch has left the group."),
  GIVEN_UP(Part.SIMULATED, "given up", "Service hosts that cannot come back."),
  CONFIGURATION(
      Part.SIMULATED,
      "configuration",
      "The membership changes. An impossible one, such as the removal of the last acceptor,"
          + " was refused."),
  ELECTIONS(
      Part.SIMULATED,
      "elections",
      "The elections that were won; the first leader's start counts as none."),
  DISKS(
      Part.SIMULATED,
      "disks",
      "What durable members wrote. *Torn bytes* are the half-written end of a log, which a"
          + " member cuts off after a power cut; nothing had relied on them."),
  NEEDS_HELP(
      Part.SIMULATED,
      "needs help",
      "What a member or a switch would report to an operator, such as a lost disk or replies"
          + " that differed. Faults may cause that in a run that passes."),
  FAIL_OVER(
      Part.SIMULATED,
      "fail-over",
      "After each loss of a leader, the longest time that a client waited."),
  INVARIANTS(
      Part.SIMULATED,
      "invariants",
      "The [rules that observers check](../test/runs.md#what-a-run-checks) at every step."),
  DIGEST(
      Part.SIMULATED,
      "digest",
      "A hash of all that happened. The same version, files and seed give the same."),
  FAST_PATH(
      Part.LIVE,
      "fast path",
      "How many requests [the kernel](../internals/fast-path.md) has ordered, answered and fed to the hosts, or why it has taken none."),
  CHANGES(Part.LIVE, "changes", "The membership changes that the faults asked for."),
  HOSTS(
      Part.LIVE,
      "hosts",
      "Whether the built-in servers received the same packets in the same order."),
  HOST(Part.LIVE, "host", "A service host that was or is out of step, and why."),
  MEMBERS(Part.LIVE, "members", "Whether the members' recordings agree on every slot."),
  CLOCKS(
      Part.LIVE,
      "clocks",
      "The error with which [the machines' clocks]"
          + "(../internals/live-runs.md#clocks-of-several-machines) were measured."),
  OUTCOME(Part.LIVE, "outcome", "Printed only if there is no verdict."),
  SIMULATE_IT(
      Part.LIVE,
      "simulate it",
      "The command that runs the attached fabric and its recorded faults in the simulator."),
  OTHER_FAULTS(Part.LIVE, "other faults", "The command that tries other schedules on it."),
  PROBES(
      Part.NETWORKS,
      "probes",
      "The pings and connections by which hosts tried to reach each other during the faults."),
  REACHABILITY(
      Part.NETWORKS, "reachability", "How many hosts reached each other in a live network."),
  EXPECT(
      Part.NETWORKS,
      "expect",
      "Whether the fabric file's rules on [who reaches whom](../files/networks.md) held."),
  DHCP(Part.NETWORKS, "DHCP", "The hosts that got an address."),
  CONTROLLER(
      Part.NETWORKS,
      "controller",
      "The messages between the switches and the controller of their apps."),
  WARNING(Part.NETWORKS, "warning", "What an app has reported without failing."),
  APP_FAILED(Part.NETWORKS, "APP FAILED", "A switch app has thrown, which fails the run."),
  SAMPLER(
      Part.NETWORKS,
      "sampler",
      "A [sampler's](../files/sampling.md) estimate, beside the packets that were counted."),
  SAMPLERS(Part.NETWORKS, "samplers", "Why no estimate could be compared with a count."),
  TABLE_MISSES(
      Part.NETWORKS, "table misses", "Packets that matched no entry, and so met no sampler."),
  SAMPLES_LOST(
      Part.NETWORKS, "samples lost", "Samples that Open vSwitch took, and that did not arrive."),
  API(Part.CONTROLLER, "API", "The requests to the controllers."),
  STORE(Part.CONTROLLER, "store", "The transactions on their store. A conflict is tried again."),
  SWITCHES(
      Part.CONTROLLER,
      "switches",
      "How often a bridge changed its owner or was synchronised anew, and how often a former"
          + " owner was refused."),
  GUESTS(
      Part.CONTROLLER,
      "guests",
      "What the virtual machines did, and their frames that were checked."),
  AFTER_HEALING(
      Part.CONTROLLER,
      "after healing",
      "The flows and paths that were compared with the intended ones at the end."),
  SEEDS(
      Part.CAMPAIGNS,
      "seeds",
      "The seeds that ran, and their speed. The figures below are sums over them."),
  SIMULATOR(Part.CAMPAIGNS, "simulator", "The events and the virtual time of all runs."),
  SITUATIONS(
      Part.CAMPAIGNS,
      "situations",
      "How many of the rare situations that a campaign counts have occurred. The others were"
          + " not tested."),
  VERDICTS(Part.CAMPAIGNS, "verdicts", "The runs by outcome."),
  UNKNOWN(Part.CAMPAIGNS, "unknown", "A seed whose history the checker could not decide in time."),
  MISSING(Part.CAMPAIGNS, "missing", "Seeds of which `merge` has no report."),
  SHRUNK_TO(Part.CAMPAIGNS, "shrunk to", "What is left of the run."),
  FAILS(
      Part.CAMPAIGNS,
      "fails",
      "With how many other seeds and election timeouts the shrunk run fails too. Few means"
          + " that several things must coincide."),
  SCOPE(
      Part.CAMPAIGNS,
      "scope",
      "The bounds within which [every order of events](../test/explore.md) was tried."),
  OPENING(Part.CAMPAIGNS, "opening", "What one fixed run had done before the search began."),
  STATES(Part.CAMPAIGNS, "states", "The distinct states that were visited, and what that took."),
  REACHED(
      Part.CAMPAIGNS,
      "reached",
      "The [situations](../test/explore.md#what-a-pass-proves) that some run had after the opening."),
  NOT_REACHED(
      Part.CAMPAIGNS, "not reached", "The other situations. The verdict says nothing about them."),
  VERDICT(Part.CAMPAIGNS, "verdict", "Whether the whole scope was covered."),
  RUN(Part.CAMPAIGNS, "run", "The length of the run that leads to the violation.");

  /** The kind of summary that has a line. */
  public enum Part {
    EVERY_RUN("Every run"),
    SIMULATED("Simulated runs"),
    LIVE("Live and attached runs"),
    NETWORKS("Plain networks and sampling"),
    CONTROLLER("The simulated controller"),
    CAMPAIGNS("`soak`, `merge`, `shrink` and `explore`");

    private final String title;

    Part(String title) {
      this.title = title;
    }

    public String title() {
      return title;
    }
  }

  private final Part part;
  private final String word;
  private final String meaning;

  Label(Part part, String word, String meaning) {
    this.part = part;
    this.word = word;
    this.meaning = meaning;
  }

  public Part part() {
    return part;
  }

  /** As it is printed. */
  public String word() {
    return word;
  }

  public String meaning() {
    return meaning;
  }
}
