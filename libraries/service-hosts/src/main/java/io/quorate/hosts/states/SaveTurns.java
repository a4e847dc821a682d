package io.quorate.hosts.states;

import io.quorate.hosts.site.Note;
import io.quorate.hosts.site.Note.Health;
import io.quorate.hosts.site.Site;
import java.util.Map;
import java.util.TreeMap;

/**
 * Lets the members take turns with their images, so that a majority of the hosts keeps answering. A
 * member asks the others before it pauses a host. If two ask at once, the one with the older image
 * goes first.
 */
public final class SaveTurns {

  /** How many of the other hosts must be fine for a save. */
  public enum Needs {
    ALL,
    SOME,
    NONE
  }

  private static final long NO_ROUND = -1;

  private final Site site;
  private final SavedStates states;

  /** The present round of questions, which is named after its time, and the answers by node. */
  private long round = NO_ROUND;

  private long endNs = Long.MIN_VALUE;
  private final Map<Integer, Health> answers = new TreeMap<>();

  SaveTurns(Site site, SavedStates states) {
    this.site = site;
    this.states = states;
  }

  /** Call often while a save is due; true if a host may be paused now. */
  public boolean tryToBegin(Needs needs) {
    long nowNs = site.nowNs();
    if (round != NO_ROUND && nowNs < endNs + site.lateNs && allows(needs)) {
      round = NO_ROUND;
      endNs = nowNs;
      return true;
    }
    if (nowNs >= endNs) {
      round = nowNs & Long.MAX_VALUE;
      endNs = nowNs + site.patienceNs;
      answers.clear();
      site.toOtherMembers(new Note.TurnWanted(round, states.newest().offset()));
    }
    return false;
  }

  private boolean allows(Needs needs) {
    boolean isAnyFine = false;
    Health ofSilent = site.nowNs() >= endNs ? Health.WEAK : Health.PAUSED;
    for (int node = 1; node <= site.members; node++) {
      Health health =
          node == site.node || site.hostsAt(node) == 0
              ? Health.FINE
              : answers.getOrDefault(node, ofSilent);
      if (health == Health.PAUSED || (health == Health.WEAK && needs == Needs.ALL)) {
        return false;
      }
      isAnyFine |= health == Health.FINE && node != site.node && site.hostsAt(node) > 0;
    }
    return needs != Needs.SOME || isAnyFine;
  }

  public void answer(int node, Note.TurnWanted wanted, Health own) {
    long newest = states.newest().offset();
    boolean isAsking = round != NO_ROUND && site.nowNs() < endNs + site.patienceNs;
    boolean goesFirst =
        isAsking && (newest == wanted.newest() ? site.node < node : newest < wanted.newest());
    round = goesFirst ? round : NO_ROUND; // That member's last answer no longer holds.
    site.output.toMember(
        node, new Note.Turn(wanted.round(), goesFirst ? Health.PAUSED : own).encode());
  }

  public void take(int node, Note.Turn turn) {
    if (turn.round() == round) {
      answers.put(node, turn.health());
    }
  }
}
