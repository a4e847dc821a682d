package io.quorate.fabric.scenario;

/**
 * What random faults leave out, and why. Code that draws less than a fault file could say passes
 * its condition through {@link #when}, or its bound through {@link #beyond}. The manual's table
 * "What is not drawn" is generated from these constants.
 *
 * <p>A fault that shows a bug does not belong here. A constant needs one of two reasons: the fault
 * breaks a stated assumption, or no user can meet the fault.
 */
public enum Spared {
  DISKS_OF_A_QUORUM(
      "lost, restored or damaged disks of so many members that the rest are no quorum. Random changes of the group could have the same effect. So if a run has these faults, its only change of the group replaces one member",
      "Paxos assumes that a quorum keeps what it has synced. Otherwise the only copy of a request may be gone, and the operator must [rebuild the group](../guarantees/recovery.md#a-lost-quorum)."),

  SILENT_WITNESSES(
      "faults that may silence or restart a member just when `disk-set-back` restores an old copy. Some scripted runs of switches do have these faults, but always leave one member that can notice the old copy",
      "Paxos assumes that a disk never goes back. [Only the other members can notice](../guarantees/recovery.md#an-older-copy-of-a-disk) that it has."),

  SKIPS_OF_ANSWERED_REQUESTS(
      "`live skip` of a request that some server survives",
      "A client may have the reply. With that command the operator gives up the guarantee for this request."),

  RETRIES_BEYOND_REACH(
      "with request ids: a packet log so short that a retry comes more than half a log after its request",
      "Such a datagram [is a new request](../guarantees/replication.md#retries) by definition. The simulator's short logs are also shorter than `--host-log` allows."),

  HOSTS_OF_A_USERS_PROTOCOL(
      "with a user's ordering protocol: faults of service hosts, of log files, and of the data plane",
      "These faults test Quorate's own hosts and files, which the runs with Paxos cover. The simulator keeps a protocol's records, and not their bytes on a disk."),

  LIVE_LOSS_OF_MEMORY(
      "in a live run: the restart of a volatile member within six seconds of another",
      "A volatile group assumes that [enough members keep their state](../guarantees/recovery.md#volatile-groups). The simulator draws such restarts, and checks that the members report the loss."),

  DISKS_OF_A_STANDING_FABRIC(
      "on a fabric of `live up`, `live join` or `attach`: lost or restored disks, and changes of the group",
      "Such a fabric may hold your data, and Ctrl-C would leave the repair undone. A `live run` that builds its own fabric draws these faults."),

  LIVE_WITHOUT_MEANS(
      "in a live run: `messages`, `disk-foreign`, `servers`, and faults of links that are not emulated",
      "A live fabric has no means to inject these faults. The simulator draws them."),

  IMPOSSIBLE_FOR_NODES(
      "for a state machine in nodes: `messages`, and clocks that jump back",
      "Nodes use TCP and a monotonic clock, so they cannot meet these faults."),

  DISORDER_ON_HOST_LINKS(
      "duplication and reordering on a service host's own link, unless the run has drawn `deterministic` or uses TCP",
      "Without deterministic mode a server gets the clients' own packets, which have no numbers. The link must keep their order, as a veth pair does."),

  EXPIRY_BEFORE_ANY_REPLY(
      "with `clock`: the expiry of a request if, before the server's restart, no client has got the reply to that request or to a later one",
      "To a user, this request seems to have arrived too late. A single server would refuse a late request too."),

  STATE_THAT_NOTHING_SHOWS(
      "with `kept-files`: a server that hides its file although it has had fewer than 32 requests",
      "Replication assumes a server that starts empty. A kept state shows only in a file or in a reply, and so few requests may all get their former replies."),

  REFUSALS_WITHOUT_A_MAJORITY(
      "`refused-writes` with `agree: 1`, with fewer than three hosts, or on more than one host",
      "Replication assumes that [at most a minority of the hosts differs](../guarantees/replication.md#what-you-get), and that their replies are compared."),

  ENDLESS_OVERLOAD(
      "`slow-looks` after the fourth second, for a server that is `connected` and also `quiet` or `late`",
      "Such a server gets a request only after a check has shown that it has read the last one. With only eight checks a second, every workload overloads the server. Quorate promises no response time during an overload."),

  CHANGES_TO_USERS_SERVICES(
      "for your own service, the habits that change what it answers or keeps, and `deterministic`",
      "Your code decides what the service answers, and `--deterministic` is your choice. The habits of hosts, sockets and logs are drawn."),

  REPLIES_OUTSIDE_THE_PROTOCOL(
      "`greeting`, `trailer`, `rare-trailer` and `random` outside `kv`; `quiet` outside `kv` and `memcached`",
      "The other protocols have no such datagrams. Their requests run only once, so a client would wait for ever for a missing reply, as with a single server."),

  CLOCKS_BEYOND_DRIFT(
      "clocks that jump or exceed `drift`, with `reads: lease`",
      "Leases assume that bound. Beyond it, a former leader can answer a read with an old value."),

  CORRUPTION_IN_PLAIN_NETWORKS(
      "corruption in a fabric with ordinary hosts, and in the payload of any IP fragment but the first",
      "Ethernet's check sequence turns a damaged frame into a lost one, and loss is drawn. Simulated frames have no check sequence, so a flipped bit could change a VLAN, and two could cancel out in a UDP checksum.");

  private final String what;
  private final String why;

  Spared(String what, String why) {
    this.what = what;
    this.why = why;
  }

  /** The faults, in Markdown. */
  public String what() {
    return what;
  }

  /** The reason, in Markdown. */
  public String why() {
    return why;
  }

  /** Marks the condition under which a draw leaves these faults out, and returns the condition. */
  public boolean when(boolean isLeftOut) {
    return isLeftOut;
  }

  /** Marks the bound or the set of targets that a draw keeps to, and returns that argument. */
  public <T> T beyond(T bound) {
    return bound;
  }
}
