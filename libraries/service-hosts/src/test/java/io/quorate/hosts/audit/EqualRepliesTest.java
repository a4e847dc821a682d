package io.quorate.hosts.audit;

import static io.quorate.hosts.Bench.bytes;
import static io.quorate.hosts.Bench.digest;
import static io.quorate.hosts.Bench.draft;
import static io.quorate.hosts.Bench.unsure;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fixture.Rounds;
import io.quorate.hosts.Bench;
import io.quorate.hosts.audit.Tally.Outcome;
import io.quorate.hosts.driver.RequestId;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.PacketLog;
import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.log.Stretch;
import io.quorate.hosts.log.View;
import io.quorate.hosts.site.ReplyDigests;
import io.quorate.hosts.site.Site;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An audit that passes equal replies in bulk finds what a tally of each request finds. */
final class EqualRepliesTest {

  private static final ReplyDigest STORED = digest("stored");
  private static final ReplyDigest REFUSED = digest("refused");
  private static final List<ReplyDigest> ALL =
      List.of(
          ReplyDigest.NONE,
          ReplyDigest.MISSED,
          STORED,
          STORED.timedAs(ReplyDigest.MISSED),
          unsure("stored"),
          draft("stored"),
          REFUSED,
          digest("stored", "more"),
          unsure("stored", "more"),
          draft("stored", "more"),
          digest("stored", "less"),
          new ReplyDigest(ReplyDigest.Source.HOST, STORED.first(), STORED.sum(), 2, 0, false),
          new ReplyDigest(ReplyDigest.Source.SEVERAL_HOSTS, 1, 1, 1, 0, false));

  private Bench member = new Bench("S1", "majority", false, RequestId.FIRST_TWO_BYTES);
  private int requests;

  private Request answeredWith(int port, ReplyDigest... replies) {
    Request request =
        member.logs(port, "%c%c put".formatted(requests / 64 + 48, requests % 64 + 48));
    requests++;
    record(request, replies);
    return request;
  }

  private void record(Request request, ReplyDigest... replies) {
    for (int host = 0; host < replies.length; host++) {
      member.digests.put(request.number(), host, replies[host]);
    }
  }

  private List<Request> equalOnes(int count) {
    return IntStream.range(0, count)
        .mapToObj(_ -> answeredWith(1, STORED, STORED, STORED))
        .toList();
  }

  /** Audits the log up to an offset, while all members answer. */
  private Audit audited(Seat seat, long read) {
    for (int round = 0; round < 60; round++) {
      member.waits(1);
      var _ = seat.audit.pump(read, () -> Long.MAX_VALUE);
      IntStream.range(0, 3).forEach(host -> seat.audit.received(member.finalAnswer(host)));
    }
    return seat.audit;
  }

  /** A new server of host 0 is audited from the log's start. */
  private Audit audited(long read) {
    Seat seat = member.seat();
    seat.audit.begin(0);
    return audited(seat, read);
  }

  private @Nullable Stretch stretchAt(Request first) {
    PacketLog log = member.packets.log;
    return member.digests.equal.from(
        member.packets.views.latest(),
        0,
        first.offset(),
        Objects.requireNonNull(log.entryAt(first.offset())),
        log.end());
  }

  @ParameterizedTest
  @CsvSource({"majority,false", "majority,true", "2,false", "3,false", "3,true"})
  void whereRepliesCountAsEqualTheTallyAgreesThoughNoMemberHasAnswered(
      String agree, boolean isStepped) {
    member = new Bench("S1", agree, isStepped);
    Request request = member.logs("put");
    DigestFetch fetch = new DigestFetch(member.site, member.packets, member.digests);
    int size = ALL.size();
    int equal = 0;
    for (int i = 0; i < size * size * size; i++) {
      List<ReplyDigest> replies =
          List.of(ALL.get(i % size), ALL.get(i / size % size), ALL.get(i / size / size));
      record(request, replies.toArray(ReplyDigest[]::new));
      ReplyDigest own = replies.getFirst();

      boolean isEqual = member.digests.equal.has(View.FIRST, 0, request.number());

      List<ReplyDigest> known = replies.stream().filter(e -> !e.equals(ReplyDigest.NONE)).toList();
      assertThat(isEqual)
          .as("%s", replies)
          .isEqualTo(
              known.size() >= (agree.equals("majority") ? 2 : 3)
                  && known.stream()
                      .allMatch(e -> e.hasReply() && !e.isDraft() && e.isSameReply(own)));
      if (isEqual) {
        equal++;
        Tally tally = fetch.tally(View.FIRST, request.number(), 0, _ -> false);
        assertThat(tally.judge(own)).as("%s", replies).isEqualTo(Outcome.AGREES);
        assertThat(tally.chosen().isSameReply(own) && !tally.lacksReplies()).isTrue();
      }
    }
    assertThat(equal).isGreaterThan(30);
  }

  @Test
  void randomLogsGetTheVerdictsOfAnAuditThatTalliesEachRequest() {
    List<Object> sound = new ArrayList<>();
    for (int seed = 0; seed < Rounds.of(300); seed++) {
      List<Object> tallied = findings(seed, true);

      assertThat(findings(seed, false)).as("seed %s", seed).isEqualTo(tallied);
      sound.add(tallied.getFirst());
    }
    assertThat(sound).contains(true, false);
  }

  /** An audit tallies each request while it follows a socket, here one that is never used again. */
  private List<Object> findings(int seed, boolean isTallied) {
    Random random = new Random(seed * 0x9e3779b97f4a7c15L);
    member = new Bench("S1", "majority", false, RequestId.FIRST_TWO_BYTES);
    requests = 0;
    answeredWith(9, STORED, isTallied ? REFUSED : STORED, isTallied ? digest("else") : STORED);
    for (int i = 0; i < 300; i++) {
      int port = 1 + random.nextInt(3);
      ReplyDigest usual = random.nextInt(9) == 0 ? unsure("stored") : STORED;
      ReplyDigest[] replies = {usual, usual, random.nextBoolean() ? STORED : ReplyDigest.NONE};
      switch (random.nextInt(200)) {
        case 0, 1 -> replies[0] = ALL.get(random.nextInt(ALL.size()));
        case 2, 3 -> replies[random.nextInt(3)] = ALL.get(random.nextInt(ALL.size()));
        case 4 -> replies[1] = replies[2] = ALL.get(random.nextInt(ALL.size()));
        case 5, 6 -> member.logs(port, "%c%c put".formatted(i / 64 + 48, i % 64 + 48));
        case 7 -> member.logsViewWithoutHost2();
        case 8 -> member.logsFirstView();
        default -> {}
      }
      answeredWith(port, replies);
    }
    Audit audit = audited(member.packets.log.end());
    Audit.Verdict verdict = audit.verdict();
    return List.of(
        audit.isSound(),
        audit.next(),
        audit.unshown(),
        verdict == null ? "" : verdict.request().number() + " " + verdict.isSure());
  }

  @Test
  void aStretchEndsBeforeADifferingReplyAndBeforeARetry() {
    List<Request> first = equalOnes(40);
    Request differing = answeredWith(1, STORED, STORED, REFUSED);
    List<Request> second = equalOnes(40);
    Request retry = member.logs(1, "00 put");
    equalOnes(40);

    assertThat(stretchAt(first.getFirst())).isEqualTo(new Stretch(0, differing.offset(), 40));
    assertThat(stretchAt(second.getFirst()))
        .isEqualTo(new Stretch(second.getFirst().offset(), retry.offset(), 81));
  }

  @Test
  void aHostThatHasLeftTheGroupIsNotAwaited() {
    equalOnes(1);
    member.logsViewWithoutHost2();
    Request first = answeredWith(1, STORED, STORED);
    IntStream.range(0, 40).forEach(_ -> answeredWith(1, STORED, STORED));

    assertThat(stretchAt(first)).extracting(Stretch::to).isEqualTo(member.packets.log.end());
  }

  @Test
  void aStretchThatAMembersHostsShareEndsWhereOneOfThemHasNoReply() {
    Fabric nineHosts = TestFabrics.shipped("wan-three");
    Site site = new Site(nineHosts, "S1", member.site.setup, member.site.noteBytesMax, member);
    PacketLog log = member.packets.log;
    ReplyDigests digests = new ReplyDigests(site, log);
    List<Request> all = IntStream.range(0, 40).mapToObj(_ -> answeredWith(1)).toList();
    for (Request each : all) {
      IntStream.range(0, 6).forEach(host -> digests.put(each.number(), host, STORED));
    }
    digests.put(30, 2, ReplyDigest.NONE);
    LogEntry first = Objects.requireNonNull(log.entryAt(0));

    assertThat(digests.equal.from(View.FIRST, 0, 0, first, log.end()))
        .isEqualTo(new Stretch(0, all.get(29).offset(), 29));
    assertThat(digests.equal.has(View.FIRST, 0, 30)).isTrue();
    assertThat(digests.equal.has(View.FIRST, 2, 30)).isFalse();
  }

  @Test
  void aReplyThatChangesAfterAComparisonIsComparedAgain() {
    Request changed = equalOnes(100).get(50);
    long end = member.packets.log.end();
    assertThat(audited(end).isChecked(end)).isTrue();

    record(changed, REFUSED);

    assertThat(audited(end)).matches(audit -> !audit.isSound() && audit.next() == changed.offset());
  }

  @Test
  void anAuditPassesNothingThatItsServerHasNotReadThoughAnotherAuditHas() {
    long read = equalOnes(100).get(50).offset();
    var _ = audited(member.packets.log.end());

    assertThat(audited(read).next()).isEqualTo(read);
  }

  @Test
  void aDamagedEntryAmongEqualRepliesIsFound() {
    Request damaged = equalOnes(400).get(200);
    PacketLog log = member.packets.log;
    long start =
        member.site.setup.files().names().stream()
            .filter(name -> name.startsWith(PacketLog.MAIN))
            .mapToLong(
                name -> HexFormat.fromHexDigitsToLong(name.substring(PacketLog.MAIN.length())))
            .filter(each -> each <= damaged.offset())
            .max()
            .orElseThrow();
    var _ = log.bytes(0, 1); // Writes the gathered entries.
    String file = PacketLog.MAIN + HexFormat.of().toHexDigits(start);
    member.site.setup.files().write(file, damaged.offset() - start + 60, bytes("damage"));

    assertThat(audited(log.end()).next()).isEqualTo(damaged.offset());
    assertThat(log.damagedAt()).isEqualTo(damaged.offset());
  }
}
