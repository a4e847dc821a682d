package io.quorate.fabric.hosts;

/**
 * Something that happened to service hosts, for logs, timelines and verdicts.
 *
 * @param host empty for the kinds that are about several hosts
 * @param text one line of printable characters, which names the hosts and the request
 */
public record HostEvent(Kind kind, String host, String text) {

  public enum Kind {
    /** A host's reply differed from that of a majority. */
    CONTRADICTED,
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
    /** A host's state was saved. */
    SAVED,
    /** A host counts again. */
    BACK
  }
}
