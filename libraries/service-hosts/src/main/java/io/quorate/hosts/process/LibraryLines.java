package io.quorate.hosts.process;

import io.quorate.base.text.Printable;
import java.util.List;
import java.util.stream.Stream;

/**
 * The prefixes of the messages that deterministic mode's C library, which is preloaded into a
 * server, prints into the server's output.
 */
public final class LibraryLines {

  /** Begins every line that deterministic mode prints into a server's output. */
  public static final String PREFIX = "quorate: ";

  /** Begins the message that the server does something which deterministic mode cannot run. */
  public static final String REFUSED_SERVER = "cannot run the server: ";

  /** Begins the message that the machine lacks something which deterministic mode needs. */
  public static final String FAILED_SET_UP = "cannot set up deterministic mode: ";

  /** Begins the warning that the server's memory addresses will differ from host to host. */
  public static final String RANDOM_ADDRESSES = "addresses in memory stay random";

  /** Begins the warning that a change below {@code /tmp} does not reach the machine. */
  public static final String PRIVATE_CHANGE = "only the server sees its changes ";

  /** Begins the message that a write outside the server's own folders has failed. */
  public static final String REFUSED_WRITE = "refused a write to ";

  public static final String SLOW_START = "the server has not started yet";

  private LibraryLines() {}

  /** Extracts deterministic mode's messages from a server's output, escaped for a terminal. */
  public static Stream<String> in(Stream<String> output) {
    return output
        .filter(each -> each.startsWith(PREFIX))
        .map(each -> Printable.line(each.substring(PREFIX.length()).strip()));
  }

  /**
   * True if this message of deterministic mode reports a system call that is refused or ignored on
   * every host, and so cannot make servers diverge.
   */
  public static boolean isAlikeOnAllHosts(String line) {
    return line.startsWith("refused ")
        || line.startsWith(PRIVATE_CHANGE)
        || line.startsWith("unshare makes no ")
        || line.contains("--ignore-seccomp");
  }

  /**
   * Returns a clause to append to a failed server's error message. The clause quotes the last
   * system call that deterministic mode refused, ignoring the output's final line. Empty if there
   * is none.
   */
  public static String earlierRefusal(List<String> output) {
    return in(output.stream().limit(Math.max(0, output.size() - 1)))
        .filter(each -> each.startsWith("refused "))
        .reduce((_, last) -> last)
        .map(each -> "; earlier, Quorate " + each)
        .orElse("");
  }
}
