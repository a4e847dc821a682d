package io.quorate.hosts;

import static io.quorate.hosts.supervision.HostStatus.State.KEPT_OUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.packet.Ipv4;
import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.PacketLog;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.log.Stamps;
import io.quorate.hosts.step.Revision;
import io.quorate.hosts.step.Step;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A log has one revision for ever, with which all its servers are started. */
final class RevisionTest {

  private static final List<String> HOSTS = List.of("h1", "h2", "h3");
  private static final String FILE = "log1-0000000000000000";

  private final Rack rack = Rack.stepped();

  private byte[] offer(int revision) {
    return Stamps.firstTick(new LogEntry.Clock(rack.wallNs(), new Step.Seed(1, 2), revision));
  }

  private void add(int requests) {
    for (int left = requests; left > 0; left--) {
      rack.send("add");
      rack.run(1);
    }
    rack.run(10);
  }

  private void assertAllHave(int revision) {
    rack.assertAllInStep();
    for (String host : HOSTS) {
      assertThat(rack.server(host).revisions).containsExactly(revision);
      assertThat(rack.status(host).revision()).isEqualTo(revision);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {Revision.FIRST, Revision.NEWEST})
  void aServerThatIsLoadedFromACopiedAndTrimmedLogGetsTheFirstTicksRevision(int revision) {
    rack.logBytes = 1 << 16;
    rack.canSave = true;
    rack.revisionAt = _ -> revision;
    rack.started().node("S3").isOff = true;
    rack.revisionAt = _ -> Revision.NEWEST;
    rack.node("S1").start();
    rack.node("S2").start();
    add(2_000);

    rack.server("h3").restart();
    rack.server("h3").revisions.clear();
    rack.node("S3").start();
    rack.run(3_000);

    assertThat(rack.node("S3").files.names()).doesNotContain(FILE);
    assertThat(rack.server("h3").loads).isEqualTo(1);
    assertAllHave(revision);
  }

  @Test
  void aLateOfferOfAnEarlierRevisionIsAnOrdinaryTick() {
    rack.started().order(offer(Revision.FIRST));

    assertThat(lastEntry().kind()).isEqualTo(LogEntry.Kind.TICK);
    rack.server("h1").restart();
    rack.run(3_000);
    assertAllHave(Revision.NEWEST);
  }

  @Test
  void aLateOfferOfALaterRevisionIsDroppedAsTheFormerReleaseDropsIt() {
    rack.revisionAt = _ -> Revision.FIRST;
    rack.started().order(offer(Revision.NEWEST));

    assertThat(lastEntry().kind()).isEqualTo(LogEntry.Kind.NOTHING);
    add(1);
    assertAllHave(Revision.FIRST);
    assertThat(rack.events).isEmpty();
  }

  private LogEntry lastEntry() {
    List<LogEntry> entries = new ArrayList<>();
    new PacketLog(rack.node("S1").files, PacketLog.MAIN, rack.logBytes)
        .scan(0, (_, entry) -> entries.add(entry));
    return entries.getLast();
  }

  @Test
  void aMachineThatCannotRunTheLogsRevisionStartsNoServerAndSaysSo() {
    rack.revisionAt = name -> name.equals("S3") ? Revision.FIRST : Revision.NEWEST;

    assertThat(rack.started().ask("add")).hasSize(1);

    assertThat(rack.server("h3").revisions).isEmpty();
    assertThat(rack.status("h3").state()).isEqualTo(KEPT_OUT);
    assertThat(rack.events(Kind.OPTION_DIFFERS))
        .singleElement()
        .asString()
        .contains("has revision " + Revision.NEWEST + ", but this machine runs only revision 1");
  }

  /** That is why release 0.5.0 refuses to feed its hosts from such a log. */
  @Test
  void theOfferOfALaterRevisionIsADatagramWithoutATime() {
    byte[] value = offer(Revision.NEWEST);

    assertThat(Request.isDatagram(value)).isTrue();
    assertThat(Ipv4.end(value, 0)).isEqualTo(value.length);
  }

  @Test
  void anUpgradedMemberReplacesWhatTheFormerReleaseHasMadeOfANewLog() {
    Rack.Node upgraded = rack.started().node("S3");
    upgraded.isOff = true;
    add(5);
    LogEntry misread =
        new LogEntry(
            LogEntry.Position.FIRST, true, LogEntry.Kind.REQUEST, 1, 0, offer(Revision.NEWEST));
    upgraded.files.delete(FILE);
    assertThat(upgraded.files.append(FILE, misread.encode())).isTrue();

    rack.server("h3").restart();
    upgraded.start();
    rack.run(3_000);

    assertAllHave(Revision.NEWEST);
    assertThat(rack.server("h3").clockwork.count).isEqualTo(5);
  }
}
