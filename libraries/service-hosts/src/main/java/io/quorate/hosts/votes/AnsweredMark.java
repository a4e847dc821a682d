package io.quorate.hosts.votes;

import io.quorate.fabric.Host;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.site.Site;
import org.jspecify.annotations.Nullable;

/**
 * An edge's register for the offset below which its clients may have got replies. It keeps a new
 * process from passing a reply on again. A power cut sets the register back, so in deterministic
 * mode the edge then passes nothing on until a member has named the log's end.
 */
public final class AnsweredMark {

  /** This bit marks a register that may have been set back. It is above every offset. */
  public static final long SET_BACK = 1L << (Long.SIZE - 2);

  /** If no member answers, the edge gives up so long after a first vote. */
  private static final long WAIT_MAX_NS = 30_000 * Site.MS;

  private static final int ASKS_PER_PATIENCE = 2;

  private final Site site;
  private final int register;

  /** Leads the answer here; null if the switch has no clients. */
  private final @Nullable Host client;

  /** A former process may have answered any request below this offset. */
  private long inherited;

  private long question;
  private long askNs = Long.MIN_VALUE;
  private long giveUpNs = Long.MAX_VALUE;

  AnsweredMark(Site site, int register) {
    this.site = site;
    this.register = register;
    this.client =
        site.clientOfEachEdge().stream()
            .filter(each -> each.attachedTo().equals(site.switchName))
            .findFirst()
            .orElse(null);
    this.inherited = site.output.register(register);
    HostSetup.Deterministic sources = site.setup.deterministic();
    if (sources == null || client == null) {
      settle(0);
    } else if (inherited >= SET_BACK) {
      question = sources.seeds().get().low();
    }
  }

  private void settle(long logEnd) {
    if (inherited >= SET_BACK) {
      inherited = Math.max(inherited - SET_BACK, logEnd);
      site.output.setRegister(register, inherited);
    }
  }

  /** Call for each new vote; true if a former process may have answered its request. */
  boolean isInherited(long request) {
    if (inherited >= SET_BACK) {
      giveUpNs = Math.min(giveUpNs, site.nowNs() + WAIT_MAX_NS);
    }
    return request < inherited;
  }

  long inherited() {
    return inherited;
  }

  /** The fast path has answered requests below this offset for a former process. */
  public void inherit(long offset) {
    inherited = Math.max(inherited, offset);
    answered(offset - 1);
  }

  void answered(long request) {
    site.output.setRegister(register, Math.max(request + 1, site.output.register(register)));
  }

  public void take(Note.End note) {
    if (note.question() == question) {
      settle(note.offset());
    }
  }

  /** Returns when to call again. */
  long pump() {
    if (site.nowNs() >= giveUpNs) {
      settle(0);
    }
    if (inherited < SET_BACK || client == null) {
      return Long.MAX_VALUE;
    }
    if (site.nowNs() >= askNs) {
      askNs = site.nowNs() + site.patienceNs / ASKS_PER_PATIENCE;
      site.toAllMembers(new Note.EndWanted(client.ipv4(), question));
    }
    return askNs;
  }
}
