package io.quorate.fabric.run;

import java.util.Locale;

/** The counters of a run, in the order of the summary. */
public enum Figure {
  /** Requests that clients made. */
  OPERATIONS("requests made"),
  /** Requests answered in the end. */
  ANSWERED("requests answered"),
  /** The number of client histories in which a model has checked at least one reply. */
  HISTORIES_CHECKED("histories with a checked reply"),
  /** Datagrams sent again because no answer came in time. */
  RETRIES("sent again by clients"),
  /** Datagrams that clients sent, retries included. */
  SENT("request packets sent"),
  /** Request packets that were lost or refused on their way to a slot. */
  LOST("request packets lost on the way in"),
  /** Requests answered more often than they were sent. */
  ANSWERED_TWICE("requests answered twice"),
  /** Requests given up by clients that were told that they had been forgotten. */
  EXPIRED("requests of forgotten clients"),
  /** Requests with an unknown outcome that may not be sent twice. */
  GIVEN_UP("requests given up"),
  /** Runs that were given up after healing, because a member or a server stayed saturated. */
  SATURATED("runs that stayed saturated"),
  /** Elections won. */
  ELECTIONS("elections"),
  /** Times that a replica became a candidate. */
  CANDIDACIES("candidacies"),
  /** Elections won because the leader before had handed over. */
  HAND_OVERS("leadership hand-overs"),
  LEADERS_WITHOUT_TERM("members that compete for a switch without a term"),
  /** Times that a leader began to hand over and went on leading. */
  HAND_OVERS_GIVEN_UP("hand-overs given up"),
  /** Pre-votes held because the link to the leader had gone down. */
  LINK_POLLS("pre-votes because a link went down"),
  /** Votes that candidates were told of in PROMISEs. */
  VOTES_FOUND("votes found by candidates"),
  /** ACCEPTs sent again because a slot was not chosen in time. */
  ACCEPTS_REPEATED("proposals repeated"),
  /** REPAIRs sent by learners that had missed a value. */
  REPAIRS("values requested again"),
  /** Reads answered without a slot. */
  READS("reads without a slot"),
  /** Of these, those that a lease allowed the leader to answer alone. */
  READS_BY_LEASE("reads answered from a lease"),
  /** Rounds in which leaders asked, for waiting reads, whether they still lead. */
  READ_ROUNDS("rounds for reads"),
  /** Reads refused because the leader had stepped down. */
  READS_ABANDONED("reads abandoned"),
  /** Times that a lease promise kept a member from campaigning, pre-voting or promising. */
  HELD_BY_PLEDGE("elections held back by a lease promise"),
  /** Snapshots installed by replicas that had fallen behind by more than a window. */
  SNAPSHOTS("snapshots installed"),
  /** Times that a disk made records durable. */
  SYNCS("syncs"),
  RECORDS_STORED("records stored"),
  /** Of these, checkpoints. */
  CHECKPOINTS("checkpoints"),
  /** Bytes of records that a crash had torn, and that were cut off at a start. */
  TORN_BYTES("torn bytes"),
  /** Starts of members that had lost their memory. */
  REBOOTS("starts without memory"),
  /** Recoveries of members that had lost their state. */
  RECOVERIES("recoveries of lost state"),
  /** 1 if too many members lost their state to recover, and all of them reported it. */
  MEMORY_LOST("too many members lost their state at once, and reported it"),
  /** Groups whose clients waited to the end after the loss of a leader. Absent if there is none. */
  NEVER_BACK("groups that lost their leader, and never served again"),
  /** Times that a switch was asked to change its group. */
  CHANGES_ASKED("reconfigurations requested"),
  /** Requested changes that were impossible. */
  CHANGES_REFUSED("reconfigurations that were impossible"),
  /** Changes of groups that were chosen. */
  CHANGES_CHOSEN("reconfigurations chosen"),
  /** Of these, those that came into force. */
  CHANGES_ACTIVE("reconfigurations active"),
  /** Leaders lost while a change was chosen and not in force. */
  CHANGES_UNDER_WAY("leaders lost while a change was under way"),
  /** Votes that leaders found in slots of a future configuration. */
  CHANGE_VOTES_FOUND("votes found by leaders in slots of a future configuration"),
  /** Faults of the schedule that began. */
  FAULTS("faults"),
  SLOTS("slots delivered"),
  /** Slots that hold a no-op. */
  NOOPS("slots filled with no-ops"),
  /** Slots that hold a request executed earlier. */
  REPEATED("slots with a repeated request"),
  /** Values that shared a slot with others. */
  BATCHED("values in slots of several"),
  /** Batches that went behind two or more slots in flight, because they were full. */
  FULL_BATCHES("full batches that did not wait"),
  /** Packets that each service host was handed. */
  HOST_PACKETS("packets to each service host"),
  /** Service hosts for which neither the packet log nor a saved state reaches back far enough. */
  HOSTS_GIVEN_UP("service hosts given up"),
  /** Service hosts whose switches are not learners in the end. */
  HOSTS_NOT_SERVED("service hosts at switches that are not learners"),
  EVENTS("simulator events"),
  /** Virtual time at the end, nanoseconds. */
  END_NS("virtual time at the end (ns)"),
  /** Virtual time at which the clients began, if they waited for the start of a group. */
  LOAD_START_NS("virtual time at which the clients began (ns)"),
  /** Virtual time of the healing after such a wait, which may be later than the duration. */
  LOAD_END_NS("virtual time at which the load ended (ns)"),
  /** Virtual time from healing until the last answer came, nanoseconds; 0 if none was pending. */
  DRAIN_NS("virtual time from healing to the last answer (ns)"),
  /** Virtual time from the last answer until all replicas had caught up, nanoseconds. */
  CATCH_UP_NS("virtual time from the last answer until all have caught up (ns)"),
  /** The figures from here to {@link #RECONNECTS} are counted only with ordinary hosts. */
  PROBES("probes before healing that expect does not forbid"),
  PROBES_ANSWERED("of these, probes answered"),
  EXPECTATIONS("probes that expect checks"),
  DHCP_HOSTS("hosts that use DHCP"),
  LEASES("hosts with a lease at the end"),
  PACKET_INS("packet-ins"),
  PACKET_OUTS("packet-outs"),
  BUNDLES("bundles of flow changes"),
  RECONNECTS("reconnects of switches"),
  /** Snapshots that nodes restored, at a start or to catch up; counted in runs of nodes only. */
  RESTORES("snapshots restored by nodes"),
  /** The figures from here to {@link #PATHS_CLOSED} are counted only in runs of the controller. */
  API_REQUESTS("requests to the web API"),
  API_CHANGES("changes that the API acknowledged"),
  API_REFUSALS("requests that the API refused"),
  API_UNANSWERED("requests with an unknown outcome"),
  COMMITS("commits of controllers"),
  COMMIT_CONFLICTS("commits refused because another came first"),
  WATCHES_COMPACTED("watches that a compaction overtook"),
  TAKEOVERS("times that a switch got a new owner"),
  RESYNCS("times that an owner found flows in a switch"),
  FENCED("roles and updates that switches refused to former owners"),
  SWITCHES_LOST("times that a switch counted as lost"),
  GATEWAY_MOVES("moves of gateways that were timed"),
  GUEST_STARTS("times that a guest's port became active"),
  MOVES("moves of guests"),
  RENUMBERINGS("changes of port numbers"),
  GUEST_FRAMES("frames that reached guests"),
  TUNNELLED("frames that came through VXLAN"),
  FLOWS_COMPARED("flows compared after healing"),
  PATHS_SWITCHED("open paths within a network"),
  PATHS_ROUTED("open paths through a router"),
  PATHS_TRANSLATED("open paths through NAT"),
  PATHS_CLOSED("closed paths"),
  /** The figures from here to {@link #HOSTS_SAVED} count events of service hosts. */
  HOSTS_OUTVOTED("times that a service host contradicted the majority"),
  HOSTS_RESTARTED("times that a service host's server ended or restarted"),
  HOSTS_MISSED("times that a service host missed a packet"),
  HOSTS_SILENT("times that a service host fell silent"),
  HOSTS_BACK("times that a service host came back in step"),
  HOSTS_SAVED("states of service hosts saved"),

  /** These two are counted only where a switch has the fast path. */
  KERNEL_ORDERED("requests that the fast path has proposed"),
  KERNEL_ANSWERED("replies that the fast path has passed to clients"),

  /** The figures from here to {@link #CUTS} are counted only where clients use TCP. */
  CONNECTIONS("connections begun"),
  CONNECTIONS_BROKEN("connections of the workload that broke"),
  CUTS("times that all connections were reset for a save"),
  JOINED_STEPS("steps with the requests of several clients"),

  /** The next figures are counted only with the habits of servers that cause them. */
  REQUESTS_SKIPPED("fatal requests that were skipped"),
  IMAGES_REFUSED("times that a host was refused a damaged image"),
  RESTARTS_FROM_FILES("restarts of all servers from the files of one host"),
  HOSTS_KEPT_OUT("service hosts kept out after a server had broken the conditions"),
  HEALTHY_HOSTS_KEPT_OUT("healthy service hosts kept out because their proofs stayed in doubt"),
  /** The next figures are counted only with a real server. */
  SERVER_STEPS("steps that both copies of a real server ran"),
  SERVER_REFUSALS("connections and datagrams for which a real server had no socket"),
  SERVER_REPLIES("steps in which a real server replied to a client"),
  FILE_REQUESTS("different requests in the file of requests"),
  FILE_REQUESTS_SENT("of these, requests that were sent"),

  /** The next two are counted only if they are not 0. */
  FAULTS_LEFT_OUT("scheduled faults that did not begin"),
  REQUESTS_LEFT_OUT("requests of the workload that were not sent"),

  /** Counted only if some view was proposed. */
  PROPOSED_VIEWS("proposed views of the hosts that were ordered");

  private final String meaning;

  Figure(String meaning) {
    this.meaning = meaning;
  }

  public String meaning() {
    return meaning;
  }

  /** Name in JSON: lower case, with hyphens. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
