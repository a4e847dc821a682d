package io.quorate.hosts.stepfeed;

import static io.quorate.hosts.Bench.bytes;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Udp;
import io.quorate.hosts.Bench;
import io.quorate.hosts.driver.HostKeeper;
import io.quorate.hosts.feed.Feed;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.HostRegisters;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.step.Bundle;
import io.quorate.hosts.step.Outgoing;
import io.quorate.hosts.step.Revision;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.step.StepReport.State;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The feed of host 0 in deterministic mode, whose server the test plays. Step 1 is a tick. */
final class PlayedServer {

  static final HostKeeper.Look HAS_QUEUE =
      new HostKeeper.Look(1, true, 0, 0, 0, false, false, "", HostKeeper.Look.DEFAULT_BUFFER_BYTES);

  final Bench member;
  final StepFeed feed;

  /** What the next reports say beside their datagram. */
  int signs;

  long timerNs = Long.MAX_VALUE;
  int address;
  int port = 4_000;
  int tos;
  boolean isFed = true;

  PlayedServer() {
    this(new Bench(Revision.NEWEST, null));
  }

  PlayedServer(Bench member) {
    this.member = member;
    this.feed = new StepFeed(member.seat(), new Signs(member.site));
    this.address = Request.address(member.socket(0));
  }

  /** Sends what may be sent, and returns the number of the last step. */
  long sends() {
    var _ = feed.send();
    return feed.lastSent();
  }

  /** The same for a server that replays the whole log. */
  long replays() {
    feed.registers.set(HostRegisters.Field.COUNTS_FROM, member.packets.log.end());
    sends();
    IntStream.range(0, 3).forEach(host -> feed.demands.fetch.received(member.finalAnswer(host)));
    return sends();
  }

  /** The steps that the server has got since the last call. */
  List<Step> steps() {
    List<Step> steps =
        member.toHosts.stream()
            .flatMap(frame -> Bundle.split(Udp.payload(frame, Udp.at(frame))).stream())
            .map(Step::decode)
            .toList();
    member.toHosts.clear();
    return steps;
  }

  void says(byte[] payload) {
    byte[] frame = member.site.frameToService(1, 7_000, 7_000, payload);
    feed.received(frame, Ethernet.HEADER_BYTES, Udp.at(frame), isFed);
  }

  void reports(State state, long step, int index, @Nullable String datagram) {
    StepReport.Datagram sent =
        datagram == null
            ? null
            : new StepReport.Datagram(address, port, 7_000, tos, bytes(datagram));
    says(new StepReport(state, index, signs, step, timerNs, sent).encode());
  }

  void begins(long step, int index, String datagram) {
    reports(State.RUNNING, step, index, datagram);
  }

  void ends(long step, int index, String datagram) {
    reports(State.AT_REST, step, index, datagram);
  }

  /** Ends a step that has no datagram. */
  void ends(long step) {
    reports(State.AT_REST, step, 0, null);
  }

  Feed.@Nullable Finding shows(HostKeeper.Look look) {
    return feed.looked(look, asked());
  }

  Feed.@Nullable Failure failure() {
    return feed.prove(HostKeeper.Look.NONE, asked());
  }

  void crashes() {
    feed.serverEnded(HostKeeper.Look.NONE, asked());
    feed.forget();
  }

  private Feed.Asked asked() {
    return new Feed.Asked(member.nowNs(), feed.read(), 0);
  }

  List<Note.Vote> frames() {
    feed.seat.release();
    return member.sent(Note.Vote.class);
  }

  List<String> votes() {
    return frames().stream().map(PlayedServer::text).toList();
  }

  private static String text(Note.Vote vote) {
    Outgoing sent = Outgoing.decode(vote.bytes());
    if (sent != null) {
      return new String(sent.payload(), UTF_8);
    }
    return vote.datagram() == Note.Vote.NO_REPLY ? "abstains" : "nothing";
  }
}
