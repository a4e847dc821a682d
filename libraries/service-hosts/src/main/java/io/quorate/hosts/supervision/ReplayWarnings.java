package io.quorate.hosts.supervision;

import io.quorate.hosts.site.Note;
import io.quorate.hosts.site.Site;

/**
 * The warnings that members send each other about replays.
 *
 * @param failure a host is out because its replay has failed. Restarting another host's server may
 *     then lose data
 * @param keptFiles a new server has read its predecessor's files, and so has not started empty
 */
public record ReplayWarnings(Warning failure, Warning keptFiles) {

  public ReplayWarnings(Site site) {
    this(new Warning(site, new Note.RefeedFails()), new Warning(site, new Note.KeepsFiles()));
  }

  /** A warning expires unless it is repeated. */
  public static final class Warning {
    private final Site site;
    private final Note note;
    private long repeatNs = Long.MIN_VALUE;
    private long expiresNs = Long.MIN_VALUE;

    private Warning(Site site, Note note) {
      this.site = site;
      this.note = note;
    }

    /** Call often while a local host gives cause. */
    void repeat() {
      if (site.nowNs() >= repeatNs) {
        repeatNs = site.nowNs() + site.lateNs / 4;
        site.toAllMembers(note);
      }
    }

    public void heard() {
      expiresNs = site.nowNs() + site.lateNs;
    }

    void forget() {
      expiresNs = Long.MIN_VALUE;
    }

    boolean isOn() {
      return site.nowNs() < expiresNs;
    }
  }
}
