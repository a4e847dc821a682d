package io.quorate.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.HostOutput;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.log.RequestPiece;
import io.quorate.hosts.log.RestartMark;
import io.quorate.hosts.log.Ruling;
import io.quorate.hosts.log.Stamps;
import io.quorate.hosts.log.View;
import io.quorate.hosts.site.Difference;
import io.quorate.hosts.site.HostReport;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.site.Payloads;
import io.quorate.hosts.site.Stance;
import io.quorate.hosts.step.JoinedDatagrams;
import io.quorate.hosts.step.Revision;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** The parsers of notes, pieces and log entries, given damaged input. */
class HostileNotesProperties {

  private static final Note.Voter VOTER = new Note.Voter(1, 0);
  private static final Note.Outvoted OUTVOTED =
      new Note.Outvoted(VOTER, 0, true, true, Difference.of(new byte[3], new byte[4]));
  private static final byte[] ENTRY =
      new LogEntry(LogEntry.Position.FIRST, true, LogEntry.Kind.PIECE, 0, 0, new byte[9]).encode();

  private static final Step.Seed SEED = new Step.Seed(1, 2);
  private static final byte[] TICK =
      new LogEntry(
              LogEntry.Position.FIRST,
              true,
              LogEntry.Kind.TICK,
              1,
              1,
              new byte[0],
              new LogEntry.Clock(1, SEED, Revision.NEWEST))
          .encode();

  private static final List<byte[]> SAMPLES =
      List.of(
          new Note.Vote(0, 0, false, 0, false, 0, 3, 0, List.of(VOTER), new byte[3]).encode(),
          new Note.Vote(0, 1, true, 1, false, 0, 9, 3, List.of(VOTER), new byte[3]).encode(),
          new Note.Vote(0, 0, false, 3, true, 0, 17, 0, List.of(VOTER), new byte[17]).encode(),
          new Note.VotesWanted(0, 1).encode(),
          Stamps.tick(1),
          Stamps.firstTick(new LogEntry.Clock(1, SEED, Revision.FIRST)),
          Stamps.firstTick(new LogEntry.Clock(1, SEED, Revision.NEWEST)),
          TICK,
          new Note.LogPart(0, true, true, TICK).encode(),
          new StepReport(StepReport.State.AT_REST, 0, 0, 5, 1, null).encode(),
          new StepReport(
                  StepReport.State.RUNNING,
                  1,
                  2,
                  5,
                  1,
                  new StepReport.Datagram(1, 2, 3, 4, new byte[3]))
              .encode(),
          new Note.Retired().encode(),
          OUTVOTED.encode(),
          new Note.Exempt(0).encode(),
          new Note.Unproven(VOTER, 0, new byte[3]).encode(),
          new Note.RefeedFails().encode(),
          new Note.KeepsFiles().encode(),
          new Note.DigestsWanted(1, 9, 1).encode(),
          new Note.Digests(
                  new HostReport(VOTER, 80, 70, true, true, true),
                  1,
                  3,
                  new byte[2 * ReplyDigest.BYTES])
              .encode(),
          Bench.proposal(View.FIRST, View.SEAL, 0),
          Bench.proposal(new View(0, 0, View.SEAL, 0), 1, 0),
          new Note.LogWanted(0).encode(),
          new Note.LogPart(0, true, true, ENTRY).encode(),
          new Note.StateWanted(0, 0, 0, 0, false).encode(),
          new Note.TurnWanted(1, 0).encode(),
          new Note.Turn(1, Note.Health.FINE).encode(),
          new Note.Trouble(1, 1, 3, 2, 0, 2, Stance.CONSENTS).encode(),
          new Note.Skipped(1).encode(),
          new Note.MayJoin().encode(),
          new Note.Restarting(1).encode(),
          new RestartMark.Plan(1, 2, false, SEED, Revision.NEWEST).encode(),
          new RestartMark.Progress(1, 2, RestartMark.Stage.STORED).encode(),
          new Note.Split(
                  new JoinedDatagrams(1, 2, List.of(new JoinedDatagrams.Part(3, 4, new byte[5]))))
              .encode(),
          new Note.EndWanted(0x0a00_0001, 1).encode(),
          new Note.End(1, 0).encode(),
          new Ruling(2, true, 3, 0, false).encode(),
          new Note.StatePart(40, 1, 3, 0, true, new byte[3]).encode(),
          RequestPiece.cut(new byte[60], 1, 1, 100).getFirst(),
          ENTRY);

  private static byte[] damaged(Random random) {
    byte[] sample = SAMPLES.get(random.nextInt(SAMPLES.size()));
    byte[] bytes = Arrays.copyOf(sample, random.nextBoolean() ? sample.length : random.nextInt(70));
    for (int left = random.nextInt(3); left > 0 && bytes.length > 0; left--) {
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(random.nextBoolean() ? 4 : 256);
    }
    return bytes;
  }

  @Property(tries = 100, seed = "1")
  void noNoteValueOrReportMakesASwitchThrow(@ForAll long seed, @ForAll boolean isStepped) {
    Random random = new Random(seed);
    Rack rack = isStepped ? Rack.stepped() : new Rack("majority", Programs::counter);
    rack.canSave = true;
    rack.started().ask("add");
    long socket = Request.socket(rack.client.ipv4(), 4_000);

    for (long slot = 1; slot < 300; slot++) {
      byte[] bytes = damaged(random);
      long at = slot + random.nextInt(2);
      Rack.Node node = rack.node(random.nextBoolean() ? "W" : "S2");
      node.act(hosts -> hosts.fromSwitch(random.nextInt(5), socket, 1, bytes));
      node.act(hosts -> hosts.delivered(at, 0, true, bytes));
      rack.server("h2").send(7_000, 4_000, Rack.text(bytes));
      rack.run(random.nextInt(2));
      assertThat(Payloads.of(bytes).length).isLessThanOrEqualTo(bytes.length);
    }
    rack.run(200);

    assertThat(rack.count(HostOutput.Count.MALFORMED_NOTE)).isPositive();
  }

  @Property(tries = 500, seed = "1")
  void aNoteThatCanBeReadIsWrittenAsOneThatReadsTheSame(@ForAll long seed) {
    Note note = Note.decode(damaged(new Random(seed)), 3);

    if (note != null) {
      assertThat(Note.decode(note.encode(), 3)).usingRecursiveComparison().isEqualTo(note);
    }
  }
}
