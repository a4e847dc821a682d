package io.quorate.fabric.trace;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the texts that {@link PaxosLabels} has written into a timeline, which is all that a saved
 * run has of messages and records. Text of another form yields nothing.
 */
public final class RecordedLabels {
  /** Begins what a member has on its disk after a restart. */
  public static final String FINDS = "finds ";

  /** Begins the records that a crash may have torn. */
  public static final String UNSYNCED = "had not synced ";

  /** Begins the note that a member's state is not the one that another had at the same slot. */
  public static final String DIFFERS = "now has another state than ";

  /** Marks the arrival of a frame that a link has damaged. */
  public static final String DAMAGED = "one bit flipped by a fault";

  private static final Pattern VOTE =
      Pattern.compile("slot (\\d{1,18}) = ([^,\\]]+?)(?:, ballot| in) (\\d+\\.\\d+)");
  private static final Pattern UNLISTED = Pattern.compile(" more up to slot (\\d{1,18})");
  private static final Pattern HEARTBEAT = Pattern.compile("heartbeat of tick [\\d+]+");

  /** A value that is proposed or voted for. */
  public record Vote(long slot, String value, String ballot) {}

  /** The kinds of records on a member's disk. */
  public enum Stored {
    PROMISE("promise "),
    VOTE("vote ["),
    DECISION("decision ["),
    CHECKPOINT("checkpoint [");

    private final String prefix;

    Stored(String prefix) {
      this.prefix = prefix;
    }

    /** True if the record is of this kind. */
    public boolean is(String record) {
      return record.startsWith(prefix);
    }
  }

  private RecordedLabels() {}

  /** The votes that an ACCEPT, a PROMISE or a record lists. */
  public static List<Vote> votes(String label) {
    return VOTE.matcher(label)
        .results()
        .map(each -> new Vote(Long.parseLong(each.group(1)), each.group(2), each.group(3)))
        .toList();
  }

  /** True if a PROMISE may hold a vote for the slot that its label leaves out. */
  public static boolean mayHide(String label, long slot) {
    Matcher unlisted = UNLISTED.matcher(label);
    return unlisted.find()
        && slot <= Long.parseLong(unlisted.group(1))
        && votes(label).stream().allMatch(each -> each.slot() < slot);
  }

  /** False for a PROMISE that announces another page. */
  public static boolean isLastPage(String label) {
    return !label.contains(", more to come");
  }

  /** True for a decision that refers to the member's vote for its value. */
  public static boolean isOwnVote(String record) {
    return Stored.DECISION.is(record) && record.endsWith("its own vote]");
  }

  /** True for an ACK by which its sender does not bind itself. */
  public static boolean grantsNoLease(String label) {
    return label.contains(", no lease");
  }

  /** The same for a heartbeat and its answers; empty if it asks for none. */
  public static String heartbeat(String label) {
    Matcher found = HEARTBEAT.matcher(label);
    return found.find() ? found.group() : "";
  }
}
