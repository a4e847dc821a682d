package io.quorate.fabric.hosts.supervision;

import io.quorate.fabric.hosts.site.Note;
import io.quorate.fabric.hosts.site.Site;

/** A warning to all members, which expires there unless it is repeated. */
final class RepeatedWarning {

  private final Site site;
  private final Note note;
  private long dueNs = Long.MIN_VALUE;

  RepeatedWarning(Site site, Note note) {
    this.site = site;
    this.note = note;
  }

  /** Call often while the cause lasts. */
  void sendIfDue() {
    if (site.nowNs() >= dueNs) {
      dueNs = site.nowNs() + site.lateNs / 4;
      site.toAllMembers(note);
    }
  }
}
