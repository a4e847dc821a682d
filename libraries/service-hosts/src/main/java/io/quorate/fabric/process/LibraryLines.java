package io.quorate.fabric.process;

import io.quorate.base.text.Printable;
import java.util.List;
import java.util.stream.Stream;

/** How the preloaded library begins the lines that it prints among a server's output. */
public final class LibraryLines {

  /** Begins every line of the library. The texts of the other constants come after this prefix. */
  public static final String PREFIX = "quorate: ";

  /** The server does something that the library cannot run. */
  public static final String REFUSED_SERVER = "cannot run the server: ";

  /** The machine lacks something, and the server is not at fault. */
  public static final String FAILED_SET_UP = "cannot set up deterministic mode: ";

  /** The server runs, but its memory addresses differ from host to host. */
  public static final String RANDOM_ADDRESSES = "addresses in memory stay random";

  public static final String SLOW_START = "the server has not started yet";

  private LibraryLines() {}

  /** The library's lines without their prefix, fit for a terminal. */
  public static Stream<String> in(Stream<String> output) {
    return output
        .filter(each -> each.startsWith(PREFIX))
        .map(each -> Printable.line(each.substring(PREFIX.length()).strip()));
  }

  /** True if a line is about a call that fails, or is ignored, on all hosts alike. */
  public static boolean isAlikeOnAllHosts(String line) {
    return line.startsWith("refused ")
        || line.startsWith("unshare makes no ")
        || line.contains("--ignore-seccomp");
  }

  /**
   * An addition to a server's last line: the last refused call before that line, which may name an
   * option that helps.
   */
  public static String earlierRefusal(List<String> output) {
    return in(output.stream().limit(Math.max(0, output.size() - 1)))
        .filter(each -> each.startsWith("refused "))
        .reduce((_, last) -> last)
        .map(each -> "; earlier, Quorate " + each)
        .orElse("");
  }
}
