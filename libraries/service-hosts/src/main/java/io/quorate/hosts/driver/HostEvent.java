package io.quorate.hosts.driver;

import java.util.List;

/**
 * Something that happened to service hosts, for logs, timelines and verdicts.
 *
 * @param host empty for the kinds that are about several hosts
 * @param text one line of printable characters, which names the hosts and the request
 * @param dump further lines, which show two replies
 */
public record HostEvent(Kind kind, String host, String text, List<String> dump) {

  /** The page that says what to do about a server that cannot be kept in step. */
  public static final String HELP = "docs/run/services.md#when-a-host-is-kept-out";

  public HostEvent(Kind kind, String host, String text) {
    this(kind, host, text, List.of());
  }

  public enum Kind {
    /** A host's reply differed from that of a majority. */
    CONTRADICTED,
    /** A host that was fed old requests did not give a reply that a client had got. */
    UNPROVEN,
    /**
     * A host seems to lack a reply that a client has got, but that reply may have been late or
     * lost. The host's next replay decides.
     */
    IN_DOUBT,
    /** A host neither counts nor is restarted any more. */
    KEPT_OUT,
    /** Most replies have no majority, or a proof cannot judge replies that differ. */
    UNCHECKED,
    /** The packet log is nearly full, or has overflowed, and no command saves a state. */
    LOG_FULL,
    /** A host has sent a datagram from another port than the service's. Reported once. */
    OTHER_PORT,
    /**
     * The hosts were split over a reply, and none lost its place. Reported for the first few only.
     */
    SPLIT,
    /** Three or more hosts each gave a reply of their own. Reported for the first few only. */
    VARIED,
    /** A server ended or restarted, and not because its switch asked for that. */
    RESTARTED,
    /** A host stopped reading or receiving its requests. */
    SILENT,
    /** A host missed a packet, or got packets in another order. */
    MISSED,
    /** A host cannot be brought back without help, or a command for it failed. */
    NEEDS_HELP,
    /** The switches, or a switch and its log, differ in {@code --deterministic}. Reported once. */
    OPTION_DIFFERS,
    /** Reports the first request that a host has dropped because its server was not listening. */
    NO_SOCKET,
    /**
     * Reports the first datagram of a server that deterministic mode has dropped. A datagram is
     * dropped if the server sends it outside any request or clock tick, or sends too many for one.
     */
    DROPPED_DATAGRAM,
    /** Reports the first call of a server that deterministic mode cannot make deterministic. */
    UNCOVERED_CALL,
    /** A server has ended twice at the same request, or hangs in one. */
    FATAL,
    /** The members have agreed to go on without such a request. */
    SKIPPED,
    /** The packet log's disk has no room, so the member's hosts get no requests. */
    DISK_FULL,
    /**
     * A host gets a new server, because all servers restart from a copy of one server's data files.
     */
    RENEWED,
    /** A host's state was saved. */
    SAVED,
    /** A host counts again. */
    BACK,
    /** Other hosts vote, because the group has changed. */
    VIEW
  }
}
