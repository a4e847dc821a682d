package io.quorate.hosts.site;

import static io.quorate.hosts.site.Note.HEADER_BYTES;
import static io.quorate.hosts.site.Note.VOTER_BYTES;

import io.quorate.hosts.site.Note.Digests;
import io.quorate.hosts.site.Note.DigestsWanted;
import io.quorate.hosts.site.Note.End;
import io.quorate.hosts.site.Note.EndWanted;
import io.quorate.hosts.site.Note.Exempt;
import io.quorate.hosts.site.Note.FilesWanted;
import io.quorate.hosts.site.Note.Health;
import io.quorate.hosts.site.Note.KeepsFiles;
import io.quorate.hosts.site.Note.LogPart;
import io.quorate.hosts.site.Note.LogWanted;
import io.quorate.hosts.site.Note.MayJoin;
import io.quorate.hosts.site.Note.Outvoted;
import io.quorate.hosts.site.Note.Reading;
import io.quorate.hosts.site.Note.RefeedFails;
import io.quorate.hosts.site.Note.Restarting;
import io.quorate.hosts.site.Note.Retired;
import io.quorate.hosts.site.Note.Skipped;
import io.quorate.hosts.site.Note.Split;
import io.quorate.hosts.site.Note.StatePart;
import io.quorate.hosts.site.Note.StateWanted;
import io.quorate.hosts.site.Note.Trouble;
import io.quorate.hosts.site.Note.Turn;
import io.quorate.hosts.site.Note.TurnWanted;
import io.quorate.hosts.site.Note.Unproven;
import io.quorate.hosts.site.Note.Vote;
import io.quorate.hosts.site.Note.Voter;
import io.quorate.hosts.site.Note.VotesWanted;
import io.quorate.hosts.step.JoinedDatagrams;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes and reads {@link Note}s. docs/internals/wire-format.md has the layouts. */
@SuppressWarnings("EnumOrdinal") // Constants are only added.
final class NoteCodec {
  /** The flags beside the index of a vote's datagram. */
  private static final int MAY_DIFFER = 0x4000;

  private static final int HAS_SIZE = 0x8000;

  private NoteCodec() {}

  static byte[] encode(Note note) {
    ByteBuffer out =
        switch (note) {
          case Vote vote -> write(vote);
          case Retired _ -> begin(33, 0);
          case Outvoted outvoted -> write(outvoted);
          case Exempt(long request) -> begin(30, 0).putLong(request);
          case Unproven(Voter voter, long request, byte[] bytes) ->
              put(begin(9, bytes.length), voter).putLong(request).put(bytes);
          case RefeedFails _ -> begin(10, 0);

          case DigestsWanted(long from, long below, int host) ->
              begin(12, 0)
                  .putLong(from)
                  .putLong(below)
                  .put(flag(false))
                  .putShort((short) host)
                  .putLong(0);
          case Digests(HostReport report, long from, long below, byte[] bytes) ->
              report
                  .put(put(begin(31, HostReport.BYTES + bytes.length), report.voter()))
                  .putLong(from)
                  .putLong(below)
                  .put(bytes);
          case VotesWanted(long request, long socket) ->
              begin(15, 0).putLong(request).putLong(socket);
          case TurnWanted(long round, long newest) -> begin(16, 0).putLong(round).putLong(newest);
          case Turn turn -> begin(17, 0).putLong(turn.round()).put((byte) turn.health().ordinal());
          case Trouble trouble -> write(trouble);
          case Skipped(long connection) -> begin(20, 0).putLong(connection);
          case Reading(long timeNs, boolean isAsking) ->
              begin(50, 0).putLong(timeNs).put(flag(isAsking));
          case MayJoin _ -> begin(23, 0);
          case KeepsFiles _ -> begin(25, 0);
          case Split(JoinedDatagrams entry) -> write(entry);
          case EndWanted(int client, long question) ->
              begin(21, 0).putInt(client).putLong(question);
          case End(long question, long offset) -> begin(22, 0).putLong(question).putLong(offset);
          case FilesWanted(long point, long from) -> begin(27, 0).putLong(point).putLong(from);
          case Restarting(long point) -> begin(28, 0).putLong(point);
          case LogWanted(long from) -> begin(4, 0).putLong(from);
          case LogPart(long from, boolean isOldest, boolean isLast, byte[] bytes) ->
              begin(5, bytes.length).putLong(from).put(flag(isOldest)).put(flag(isLast)).put(bytes);
          case StateWanted wanted ->
              begin(6, 0)
                  .putLong(wanted.least())
                  .putLong(wanted.state())
                  .putLong(wanted.from())
                  .putLong(wanted.failed())
                  .put(flag(wanted.isSpare()));
          case StatePart part ->
              begin(7, part.bytes().length)
                  .putLong(part.state())
                  .putLong(part.requests())
                  .putLong(part.length())
                  .putLong(part.from())
                  .put(flag(part.isLast()))
                  .put(part.bytes());
        };
    return rest(out.flip());
  }

  private static ByteBuffer write(Vote vote) {
    ByteBuffer out =
        begin(vote.isOfStep() ? 14 : 1, VOTER_BYTES * vote.voters().size() + vote.bytes().length);
    int datagram =
        vote.datagram()
            | (vote.mayDiffer() ? MAY_DIFFER : 0)
            | (vote.viewSize() > 0 ? HAS_SIZE : 0);
    out.putLong(vote.request()).putShort((short) datagram);
    if (datagram != Vote.NO_REPLY && vote.viewSize() > 0) {
      out.putChar((char) vote.viewSize());
    }
    out.put((byte) vote.tos());
    out.putShort((short) vote.length()).putShort((short) vote.from());
    out.put((byte) vote.voters().size());
    vote.voters().forEach(voter -> put(out, voter));
    return out.put(vote.bytes());
  }

  private static ByteBuffer write(Outvoted note) {
    Difference replies = note.replies();
    ByteBuffer out = put(begin(8, replies.own().length + replies.other().length), note.voter());
    out.putLong(note.request()).put(flag(note.mayRestart())).put(flag(note.isMajority()));
    out.putShort((short) replies.from()).putShort((short) replies.ownLength());
    out.putShort((short) replies.otherLength()).put((byte) replies.own().length);
    return out.put(replies.own()).put(replies.other());
  }

  private static ByteBuffer write(Trouble note) {
    ByteBuffer out = begin(19, 0).putChar((char) note.hosts());
    out.putChar((char) note.hanging()).putChar((char) note.failing());
    out.putLong(note.fatal()).putLong(note.finished()).putLong(note.candidate());
    return out.put((byte) note.stance().ordinal());
  }

  private static ByteBuffer write(JoinedDatagrams entry) {
    byte[] bytes = entry.encode();
    return begin(24, bytes.length).put(bytes);
  }

  private static ByteBuffer begin(int kind, int moreBytes) {
    return ByteBuffer.allocate(HEADER_BYTES + moreBytes).put((byte) kind);
  }

  private static ByteBuffer put(ByteBuffer out, Voter voter) {
    return out.putShort((short) voter.host()).putInt(voter.epoch());
  }

  private static byte flag(boolean value) {
    return (byte) (value ? 1 : 0);
  }

  static @Nullable Note decode(byte[] bytes, int hosts) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    try {
      return switch (in.get()) {
        case 1 -> vote(in, hosts, false);

        case 4 -> new LogWanted(offset(in));
        case 5 -> new LogPart(offset(in), in.get() != 0, in.get() != 0, rest(in));
        case 6 -> stateWanted(in);
        case 7 ->
            new StatePart(offset(in), offset(in), offset(in), offset(in), in.get() != 0, rest(in));
        case 8 -> outvoted(in, hosts);
        case 9 -> new Unproven(voter(in, hosts), offset(in), rest(in));
        case 10 -> new RefeedFails();

        case 12 -> digestsWanted(in, hosts);

        case 14 -> vote(in, hosts, true);
        case 15, 32 -> new VotesWanted(offset(in), offset(in));
        case 16 -> new TurnWanted(in.getLong(), offset(in));
        case 17 -> new Turn(in.getLong(), constant(in, Health.values()));
        case 19 ->
            new Trouble(
                in.getChar(),
                in.getChar(),
                in.getChar(),
                offset(in),
                offset(in),
                offset(in),
                constant(in, Stance.values()));
        case 20 -> new Skipped(in.getLong());
        case 21 -> new EndWanted(in.getInt(), in.getLong());
        case 22 -> new End(in.getLong(), offset(in));
        case 23 -> new MayJoin();
        case 24 -> split(in);
        case 25 -> new KeepsFiles();
        case 27 -> new FilesWanted(offset(in), offset(in));
        case 28 -> new Restarting(offset(in));
        case 30 -> new Exempt(offset(in));
        case 31 ->
            new Digests(HostReport.get(voter(in, hosts), in), offset(in), offset(in), rest(in));
        case 33 -> new Retired();
        case 50 -> new Reading(offset(in), in.get() != 0);
        default -> null;
      };
    } catch (BufferUnderflowException | IllegalArgumentException malformed) {
      return null;
    }
  }

  private static Vote vote(ByteBuffer in, int hosts, boolean isOfStep) {
    long request = offset(in);
    int field = Short.toUnsignedInt(in.getShort());
    int flags = field == Vote.NO_REPLY ? 0 : field & (MAY_DIFFER | HAS_SIZE);
    boolean mayDiffer = (flags & MAY_DIFFER) != 0;
    int size = (flags & HAS_SIZE) == 0 ? 0 : in.getChar();
    int datagram = field - flags;
    int tos = Byte.toUnsignedInt(in.get());
    int length = Short.toUnsignedInt(in.getShort());
    int from = Short.toUnsignedInt(in.getShort());
    List<Voter> voters = new ArrayList<>();
    for (int left = Byte.toUnsignedInt(in.get()); left > 0; left--) {
      voters.add(voter(in, hosts));
    }
    require(!voters.isEmpty() && from + in.remaining() <= length);
    require(length <= Step.UDP_BYTES_MAX);
    require(datagram < StepReport.DATAGRAMS_MAX || datagram == Vote.NO_REPLY);
    return new Vote(
        request, datagram, mayDiffer, size, isOfStep, tos, length, from, voters, rest(in));
  }

  private static DigestsWanted digestsWanted(ByteBuffer in, int hosts) {
    long from = offset(in);
    long below = offset(in);
    var _ = in.get(); // Unused, as are the 8 bytes behind the host.
    int host = in.getChar();
    require(host < hosts);
    return new DigestsWanted(from, below, host);
  }

  private static Outvoted outvoted(ByteBuffer in, int hosts) {
    return new Outvoted(voter(in, hosts), offset(in), in.get() != 0, in.get() != 0, difference(in));
  }

  private static @Nullable Split split(ByteBuffer in) {
    JoinedDatagrams entry = JoinedDatagrams.decode(rest(in));
    return entry == null ? null : new Split(entry);
  }

  private static StateWanted stateWanted(ByteBuffer in) {
    return new StateWanted(offset(in), offset(in), offset(in), offset(in), in.get() != 0);
  }

  private static Difference difference(ByteBuffer in) {
    int from = Short.toUnsignedInt(in.getShort());
    int ownLength = Short.toUnsignedInt(in.getShort());
    int otherLength = Short.toUnsignedInt(in.getShort());
    byte[] own = new byte[Byte.toUnsignedInt(in.get())];
    in.get(own);
    require(Math.max(own.length, in.remaining()) <= Difference.BYTES_MAX);
    return new Difference(from, ownLength, otherLength, own, rest(in));
  }

  private static Voter voter(ByteBuffer in, int hosts) {
    Voter voter = new Voter(Short.toUnsignedInt(in.getShort()), in.getInt());
    require(voter.host() < hosts);
    return voter;
  }

  private static <T> T constant(ByteBuffer in, T[] all) {
    int index = Byte.toUnsignedInt(in.get());
    require(index < all.length);
    return all[index];
  }

  private static long offset(ByteBuffer in) {
    long offset = in.getLong();
    require(offset >>> (Long.SIZE - 2) == 0);
    return offset;
  }

  private static void require(boolean condition) {
    if (!condition) {
      throw new IllegalArgumentException("a field is out of range");
    }
  }

  private static byte[] rest(ByteBuffer in) {
    byte[] bytes = new byte[in.remaining()];
    in.get(bytes);
    return bytes;
  }
}
