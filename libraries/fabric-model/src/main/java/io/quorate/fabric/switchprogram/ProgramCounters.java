package io.quorate.fabric.switchprogram;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Counts the drops and other exceptional events of a switch's programs, by reason. */
public final class ProgramCounters {

  /** A count with the meaning of its reason, which is always a plural. */
  public static String counted(long count, String meaning) {
    return count + (count == 1 ? " of the " : " ") + meaning;
  }

  public enum Reason {
    MALFORMED_FRAME("Paxos frames that could not be read"),
    WRONG_PROGRAM("Paxos frames that a flow sent to the wrong program"),
    NOT_A_CLIENTS("requests with the session of whoever runs the group"),
    BAD_PACKET("client packets with a wrong length or checksum"),
    NOT_IPV4("frames for the service that are not IPv4"),
    UNKNOWN_CLIENT("packets for the service from an address that is no client of their edge"),
    DUPLICATE_PACKET("client packets that the network had duplicated"),
    FRAGMENT("fragments of client packets"),
    NOT_UDP("client packets refused because they are not UDP to the service port"),
    PACKET_TOO_LONG("client packets that do not fit a message"),
    REFUSED_NOT_LEADER("client packets lost because the switch did not lead"),
    REFUSED_BUSY("client packets lost because too many slots were open"),
    REFUSED_STALE("client packets lost because they came too late in their session"),
    SESSION_EXPIRED("clients that go on above the horizon because they were forgotten"),
    REFUSED_EXPIRED("requests refused because their session was forgotten"),
    REFUSED_TOO_LARGE("client packets lost because they do not fit a message"),
    REFUSED_READ_ABANDONED("reads refused because the switch led no more"),
    REFUSED_CHANGING("changes of the configuration refused while another was under way"),
    REFUSED_UNFIT("changes of the configuration refused because they could not follow"),
    UNDELIVERABLE("ordered values that are not an IPv4 packet"),
    HOST_GIVEN_UP("service hosts given up because they could not be handed packets"),
    BAD_REPLY("answers of service hosts that could not be used"),
    REPEATED_REPLY("answers not passed on because the client has them"),
    LATE_REPLY("answers not passed on because their host is too far behind"),
    UNFINISHED_PACKET("client packets of which fragments were missing"),
    UNFINISHED_REPLY("answers of which fragments were missing"),
    UNFINISHED_MESSAGE("long messages of a protocol of which parts were missing"),
    UNASKED_REPLY("datagrams of service hosts that answer no request"),
    WITHHELD_REPLY("answers not passed on because their host was out of step or catching up"),
    UNDECIDED_REPLY("answers not passed on because too few hosts had sent them"),
    DIFFERING_REPLIES("requests that no majority of the hosts answered alike"),
    RETRY_ANSWERED("times that a host's first answer was repeated for a retry"),
    RETRY_UNANSWERED("times that a host's first answer to a retry was not known"),
    NOT_LOGGED("ordered values for which the packet log had no room"),
    PACKET_LOG_DAMAGED("times that the packet log was damaged and begun anew"),
    OTHER_PORT("datagrams of service hosts from another port than the service's"),
    UNCHECKED_REPLY("answers of hosts that were fed again which did not arrive to be checked"),
    DIGESTS_NOT_KEPT("times that the digests of answers had no room"),
    EARLY_REQUEST("client packets that were ordered before the first tick"),
    OPTION_DIFFERS("packets dropped because the switches differ in --deterministic"),
    CLIENT_GONE("ICMP errors of clients, which no server gets"),
    REFUSED_TICK("ticks that were refused, and are proposed again"),
    LOST_REPORT("steps of service hosts of which reports were lost"),
    NO_RECIPIENT("datagrams of timers or shared steps for an address that is no client's"),
    NO_SOCKET("times that a host had no socket on a request's port"),
    DROPPED_DATAGRAM("steps before or in which a host dropped a datagram of its server"),
    UNCOVERED_CALL("steps in which a server made a call that Quorate does not cover"),
    CONNECTION_REFUSED("connections refused because there were too many, or no server took them"),
    CONNECTION_LOST("connections reset for a save, or because their edge was cut off for long"),
    CONNECTION_DISPUTED("connections reset because no majority of the hosts sent the same bytes"),
    SEGMENT_REPEATED("times that a connection had no answer in time, or its server did not read"),
    PACKET_LOG_REPAIRED("damaged entries of the packet log, which were copied from another member"),
    EARLY_SNAPSHOT("pieces of snapshots that came before the packet log had synced their slots"),
    DIGEST_DAMAGED("stored digests of answers that were damaged"),
    SKIPPED_NEIGHBOUR(
        "datagrams lost because they shared a log entry with a fatal one, and their edge restarted"),
    REQUEST_IN_RESTART("requests that came while the servers restarted from their files"),
    OUTSIDE_CUT_OFF("connections and datagrams of --listen, while the machine had no leader"),
    OUTSIDE_DROPPED("datagrams of --listen that found no free port, no room or no recipient");

    private final String meaning;

    Reason(String meaning) {
      this.meaning = meaning;
    }

    public String meaning() {
      return meaning;
    }

    /** True if a client or host may have lost a datagram by it, so that a verdict must show it. */
    public boolean isLoss() {
      return switch (this) {
        case DUPLICATE_PACKET,
            EARLY_SNAPSHOT,
            SESSION_EXPIRED,
            REFUSED_READ_ABANDONED,
            REFUSED_CHANGING,
            REFUSED_UNFIT,
            REPEATED_REPLY,
            LATE_REPLY,
            WITHHELD_REPLY,
            DIFFERING_REPLIES,
            UNCHECKED_REPLY,
            CLIENT_GONE,
            REFUSED_TICK,
            UNCOVERED_CALL,
            SEGMENT_REPEATED,
            RETRY_ANSWERED ->
            false;
        default -> true;
      };
    }
  }

  /** One cell for each reason, so that counting allocates nothing. */
  private final EnumMap<Reason, long[]> counts = new EnumMap<>(Reason.class);

  public ProgramCounters() {
    for (Reason reason : Reason.values()) {
      counts.put(reason, new long[1]);
    }
  }

  public void count(Reason reason) {
    cell(reason)[0]++;
  }

  public long get(Reason reason) {
    return cell(reason)[0];
  }

  private long[] cell(Reason reason) {
    return Objects.requireNonNull(counts.get(reason));
  }

  public Map<Reason, Long> nonZero() {
    Map<Reason, Long> found = new TreeMap<>();
    for (Reason reason : Reason.values()) {
      if (get(reason) > 0) {
        found.put(reason, get(reason));
      }
    }
    return found;
  }
}
