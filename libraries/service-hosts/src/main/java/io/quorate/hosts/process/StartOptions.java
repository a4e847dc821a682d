package io.quorate.hosts.process;

import io.quorate.hosts.step.Revision;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The user's options for starting a server in deterministic mode.
 *
 * @param timeoutSeconds how long the server may take until it listens
 * @param ignoresSeccomp true if a seccomp filter is accepted without being installed
 * @param revision the {@link Revision} that the user has chosen for new servers; null for the
 *     newest
 */
public record StartOptions(
    long timeoutSeconds, boolean ignoresSeccomp, @Nullable Integer revision) {

  public static final StartOptions DEFAULT = new StartOptions(120, false, null);

  /**
   * The command-line option that limits how long a server may take to start. Every error message
   * about such a timeout names the option.
   */
  public static final String TIMEOUT_OPTION = "--start-timeout";

  public static final Duration TIMEOUT_MIN = Duration.ofSeconds(1);
  public static final Duration TIMEOUT_MAX = Duration.ofHours(12);

  /** Returns these options with another start timeout, rounded up to whole seconds. */
  public StartOptions withTimeout(Duration limit) {
    if (limit.compareTo(TIMEOUT_MIN) < 0 || limit.compareTo(TIMEOUT_MAX) > 0) {
      throw new IllegalArgumentException("a start timeout is from 1 second to 12 hours");
    }
    return new StartOptions(limit.minusNanos(1).toSeconds() + 1, ignoresSeccomp, revision);
  }

  public StartOptions ignoringSeccomp() {
    return new StartOptions(timeoutSeconds, true, revision);
  }

  public StartOptions withRevision(int number) {
    int oldest = Math.min(Revision.SECOND, PreloadedLibrary.newestRevision());
    if (number < oldest || number > Revision.NEWEST) {
      throw new IllegalArgumentException(
          "a revision is from %s to %s".formatted(oldest, Revision.NEWEST));
    }
    return new StartOptions(timeoutSeconds, ignoresSeccomp, number);
  }

  /** The revision of new servers on a machine that can run none after {@code newest}. */
  public int revisionUpTo(int newest) {
    return revision == null ? newest : Math.min(revision, newest);
  }

  /**
   * Whether a machine whose newest revision is this would run an older one than the user expects.
   */
  public boolean fallsBackOn(int newest) {
    return revision == null && newest < Revision.NEWEST;
  }

  /** A clause for the message about a server that has ended during its start; may be empty. */
  public String adviceOnRevision() {
    return revision == null
        ? "; if the server ran with Quorate 0.6 or 0.7, try --revision 2 or 3"
        : "";
  }

  public Duration timeout() {
    return Duration.ofSeconds(timeoutSeconds);
  }

  /**
   * The environment variables that pass these start options to deterministic mode's C library in
   * the server's process. Options with default values are left out.
   */
  public SortedMap<String, String> variables() {
    SortedMap<String, String> variables = new TreeMap<>();
    if (timeoutSeconds != DEFAULT.timeoutSeconds) {
      variables.put("QUORATE_START_TIMEOUT", Long.toString(timeoutSeconds));
    }
    if (ignoresSeccomp) {
      variables.put("QUORATE_SECCOMP", "ignore");
    }
    return variables;
  }

  /** The message for a start that has timed out. The caller puts the server's name in front. */
  public String overdue() {
    return "has not finished its start within %s s (%s raises that limit)"
        .formatted(timeoutSeconds, TIMEOUT_OPTION);
  }
}
