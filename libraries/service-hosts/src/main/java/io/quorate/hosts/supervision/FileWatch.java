package io.quorate.hosts.supervision;

import io.quorate.base.text.Printable;
import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.driver.HostKeeper.Look;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.supervision.ReplayWarnings.Warning;

/**
 * Keeps out a host whose new server has not started empty, because it has read a file that the
 * former server wrote.
 *
 * <p>Some machines cannot see such a read, but all hosts run the same server. So while one host is
 * kept out for a file, the new servers of the other hosts are kept out too.
 */
final class FileWatch extends HostPart {

  /** A new server has read its files by then. */
  private static final long WATCH_NS = 10_000 * Site.MS;

  private final Warning warning;
  private long watchesUntilNs = Long.MIN_VALUE;

  FileWatch(HostLife life) {
    super(life);
    this.warning = life.warnings.keptFiles();
    if (isFed() && !feed.voter().isOriginal() && !feed.counts(feed.readAt())) {
      watchFrom(site.nowNs());
    }
  }

  /** Call for a new server that replays the log from this time on. */
  void watchFrom(long readyNs) {
    watchesUntilNs = readyNs + WATCH_NS;
  }

  /** The operator accepts the present server's state. */
  void allow() {
    watchesUntilNs = Long.MIN_VALUE;
  }

  /** Takes a look at a host that is fed, and returns true if that host is now kept out. */
  boolean keepsOut(Look look, long askedNs) {
    if (askedNs >= watchesUntilNs) {
      return false;
    }
    if (!look.keptFile().isEmpty()) {
      life.tries.refeedFails = true;
      life.leave(
          Kind.UNPROVEN,
          "has not started empty: its server has read %s, which the one before it wrote"
              .formatted(Printable.line(look.keptFile())));
      life.keepWhile(
          () -> true,
          "its server must keep its files in $SERVER_DIR, or delete them when it starts");
      warning.repeat();
    } else if (warning.isOn()) {
      life.leave(
          Kind.UNPROVEN,
          "may not have started empty: the server of another host has kept a file across its restart");
      life.keepWhile(warning::isOn, "it is restarted when that other host is fixed");
    }
    return !isFed();
  }
}
