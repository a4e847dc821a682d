package io.quorate.hosts;

import io.quorate.hosts.audit.Seat;
import io.quorate.hosts.audit.ViewChanges;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.OrderedPackets;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.HostRegisters;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.site.ReplyDigests;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.supervision.HostSupervisor;
import io.quorate.hosts.votes.LocalVotes;
import io.quorate.paxos.Configuration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The part of {@link MemberHosts} that lets replies vote: digests, seats and the view. */
final class MemberVotes {
  private record Question(int node, Note note) {}

  final ReplyDigests digests;

  private final Site site;
  private final OrderedPackets packets;
  private final LocalVotes votes;
  private final List<HostSupervisor> local;
  private final List<Seat> seats = new ArrayList<>();
  private final ViewChanges changes;

  /** True once a change of the group has taken this member's hosts out of service. */
  private boolean isRemoved;

  /** Questions wait until the log and the digests that their answers rely on are written. */
  private final List<Question> questions = new ArrayList<>();

  /** The caller fills {@code local}, with the hosts that have these indexes. */
  MemberVotes(Site site, OrderedPackets packets, int[] indexes, List<HostSupervisor> local) {
    this.site = site;
    this.packets = packets;
    this.local = local;
    this.digests = new ReplyDigests(site, packets.log);
    this.votes = new LocalVotes(site, indexes, this::isVoting);
    this.changes = new ViewChanges(site, packets);
  }

  Seat newSeat(int index, HostRegisters registers) {
    seats.add(new Seat(site, index, packets, digests, votes, registers));
    return seats.getLast();
  }

  private @Nullable HostSupervisor local(int index) {
    for (HostSupervisor each : local) {
      if (each.feed.seat.host == index) {
        return each;
      }
    }
    return null;
  }

  private boolean isVoting(int index) {
    HostSupervisor host = local(index);
    return host != null && host.isVoting();
  }

  /** Call after the hosts were fed. Returns when to call again. */
  long pump() {
    digests.keep();
    seats.forEach(Seat::release);
    if (!packets.isDiskFull()) {
      questions.forEach(each -> answer(each.node, each.note));
    }
    questions.clear();
    return Math.min(changes.pump(), votes.pump());
  }

  private void answer(int node, Note question) {
    if (question instanceof Note.VotesWanted(long request, long socket)) {
      seats.forEach(each -> each.again(request, socket));
    } else if (question instanceof Note.DigestsWanted wanted) {
      HostSupervisor host = local(wanted.host());
      if (host != null) {
        digests.serve(node, wanted, host.report(isRemoved));
      }
    }
  }

  void configure(Configuration group) {
    isRemoved = !group.isLearner(site.node);
    changes.configure(group);
  }

  /** False if the note is not about votes, or its sender cannot have sent it. */
  boolean take(int node, Note note) {
    boolean isMember = node >= 1 && node <= site.members;
    switch (note) {
      case Note.Outvoted verdict -> {
        return outvoted(verdict);
      }
      case Note.VotesWanted _ -> {
        local.forEach(each -> each.feed.recall());
        questions.add(new Question(node, note));
      }
      case Note.DigestsWanted _ when isMember -> questions.add(new Question(node, note));
      case Note.Digests part when site.nodeOf(part.report().voter().host()) == node -> copy(part);
      default -> {
        return false;
      }
    }
    return true;
  }

  private void copy(Note.Digests part) {
    digests.copy(part.report().voter().host(), part.from(), part.bytes());
    for (HostSupervisor each : local) {
      each.feed.received(part);
      each.lastServer.received(part);
    }
  }

  private boolean outvoted(Note.Outvoted verdict) {
    HostSupervisor host = local(verdict.voter().host());
    LogEntry entry = packets.log.peek(verdict.request());
    if (host != null) {
      host.wrongReplies.outvoted(
          verdict,
          entry != null && (entry.isStep() || entry.kind() == LogEntry.Kind.RETRY)
              ? Request.of(verdict.request(), entry).describe()
              : "a request that has left the log");
    }
    return host != null;
  }
}
