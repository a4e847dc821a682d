package io.quorate.fabric.hosts.site;

import io.quorate.fabric.hosts.step.JoinedDatagrams;
import io.quorate.fabric.hosts.step.Step;
import io.quorate.fabric.hosts.step.StepReport;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What switches tell each other about service hosts, as the value of a REPLY message. Any note may
 * be lost, repeated or late. docs/internals/wire-format.md has the layouts.
 */
@SuppressWarnings({
  "ArrayRecordComponent",
  "EnumOrdinal"
}) // Never compared; constants are only added.
public sealed interface Note {

  /** The most that a note needs beside its voters and its bytes. */
  int HEADER_BYTES = 36;

  int VOTER_BYTES = 6;

  /**
   * A host between two restarts of its server.
   *
   * @param host index among the service's hosts
   */
  record Voter(int host, int epoch) {

    /** The epochs of an original are the multiples of this. */
    public static final int ORIGINAL_EPOCHS = 1 << 16;

    /** True if the server has served since the first request, and was never fed again. */
    public boolean isOriginal() {
      return epoch % ORIGINAL_EPOCHS == 0;
    }
  }

  /**
   * A message to the client's switch, for the majority vote: the listed hosts have sent this
   * datagram in reply to a request.
   *
   * @param request the request's offset in the log
   * @param datagram the datagram's index within the reply, or {@link #NO_REPLY}
   * @param mayDiffer true if the user lets this reply differ between hosts, or if the datagram may
   *     answer another request
   * @param viewSize how many hosts the request's view has; 0 if they are those of the first view
   * @param isOfStep true if the payload is in deterministic mode's format, {@code Outgoing}
   * @param from the position of {@code bytes} within the whole payload of {@code length} bytes
   */
  record Vote(
      long request,
      int datagram,
      boolean mayDiffer,
      int viewSize,
      boolean isOfStep,
      int tos,
      int length,
      int from,
      List<Voter> voters,
      byte[] bytes)
      implements Note {

    /** The voters do not know the first reply to a retry. */
    public static final int NO_REPLY = 0xffff;

    /** The flags beside the index. */
    private static final int MAY_DIFFER = 0x4000;

    private static final int HAS_SIZE = 0x8000;
  }

  /** To every member: send the edge of this client's socket the votes on a step, if any. */
  record VotesWanted(long request, long socket) implements Note {}

  /**
   * To every member: too few hosts have come to this request within a reply timeout.
   *
   * @param isRepeated true if that is no single lost reply
   */
  record Overdue(long request, long socket, boolean isRepeated) implements Note {}

  /** To every other member: the sender can read views, and perhaps knows that all members can. */
  record ReadsViews(boolean doAll) implements Note {}

  /** One of the notes of release 0.7.0 that views have made needless. */
  record Retired() implements Note {}

  /**
   * To the host's switch: it has contradicted the agreed reply to the request at this offset.
   *
   * @param isMajority true if most voters have sent that reply
   */
  record Outvoted(
      Voter voter, long request, boolean mayRestart, boolean isMajority, Difference replies)
      implements Note {}

  /**
   * Tells a client's switch that the user lets the replies to the request at this offset differ. A
   * vote cannot say so, because it has one flag for such replies and for unsure replies.
   */
  record Exempt(long request) implements Note {}

  /** To the client's edge: the host has failed its proof with a datagram that begins like this. */
  record Unproven(Voter voter, long request, byte[] bytes) implements Note {}

  /** To every member, repeatedly: a host is kept out because feeding it again does not work. */
  record RefeedFails() implements Note {}

  /** To every member, repeatedly: a server that is kept out has read its predecessor's file. */
  record KeepsFiles() implements Note {}

  /** From an edge of release 0.7.0 or older, which may have passed on one host's reply. */
  record Settled(long number) implements Note {}

  /**
   * Asks a member for one host's report, and for its digests of a range of requests.
   *
   * @param host -1 from a member of release 0.7.0 or older
   * @param requests the number of the last request in the asker's log
   */
  record DigestsWanted(long from, long below, int host, long requests) implements Note {}

  /** The answer. A member sends itself no digests, since it has them. */
  record Digests(HostReport report, long from, long below, byte[] bytes) implements Note {
    static final int HEADER_BYTES = 1 + VOTER_BYTES + HostReport.BYTES + 2 * Long.BYTES;
  }

  /** The answer between releases up to 0.7.0 and later ones, with one digest for all hosts. */
  record DigestsPart(long from, byte[] bytes) implements Note {}

  /** To a member: send your log from this offset on. */
  record LogWanted(long from) implements Note {}

  /**
   * Bytes of the sender's log.
   *
   * @param isOldest true if it has nothing before them
   * @param isLast true if it sends no more until it is asked again
   */
  record LogPart(long from, boolean isOldest, boolean isLast, byte[] bytes) implements Note {}

  /**
   * To a member: send a saved state from which a host can go on at {@code least} or later.
   *
   * @param state the one of which the sender has the bytes below {@code from}
   * @param failed the offset of a state that the sender could not use; 0 for none
   * @param isSpare true if the sender has a state already, and only wants a newer one
   */
  record StateWanted(long least, long state, long from, long failed, boolean isSpare)
      implements Note {}

  /**
   * Asks another member for the archive of a server's data files that was made at this log offset.
   */
  record FilesWanted(long point, long from) implements Note {}

  /**
   * A heartbeat to the other Paxos members: the sender is still working on the server restart that
   * began at this log offset.
   */
  record Restarting(long point) implements Note {}

  /** Bytes of a state of {@code length}, saved at a log offset after so many requests. */
  record StatePart(long state, long requests, long length, long from, boolean isLast, byte[] bytes)
      implements Note {}

  /** To every other member: may the sender, whose newest image has this offset, pause a host? */
  record TurnWanted(long round, long newest) implements Note {}

  /** How the hosts of a member are, from the best case to the worst. */
  enum Health {
    FINE,
    /** A host is away or behind. */
    WEAK,
    /** A host is paused for a save, or is about to be. */
    PAUSED
  }

  /** Tells a member that wants to pause a host how healthy the sender's own hosts are. */
  record Turn(long round, Health health) implements Note {}

  /**
   * A member sends this report to all other members, repeatedly, while a server crashes or hangs at
   * a step (a request or clock tick). The members use the reports to agree on skipping that step.
   *
   * @param hosts how many service hosts the sender has
   * @param hanging how many of those hosts hang, or were restarted because they hung
   * @param failing how many of those hosts have failed twice at the step {@code fatal}
   * @param finished the last step that one of those hosts is known to have finished
   * @param candidate the step at which most hosts of the service fail; 0 for none
   * @param stance whether the sender agrees to skip the step {@code candidate}
   */
  record Trouble(
      int hosts, int hanging, int failing, long fatal, long finished, long candidate, Stance stance)
      implements Note {}

  /** To a client's edge: a request of this connection is skipped. */
  record Skipped(long connection) implements Note {}

  /** To every edge, repeatedly while datagrams queue for the servers: the log takes joined ones. */
  record MayJoin() implements Note {}

  /** To the edge that has joined these datagrams: the servers have left their entry out. */
  record Split(JoinedDatagrams entry) implements Note {}

  /** To every member, from the edge of this client after a power cut: where does the log end? */
  record EndWanted(int client, long question) implements Note {}

  /** The answer: all that was chosen before the question lies below this offset. */
  record End(long question, long offset) implements Note {}

  /**
   * From a member to all switches: its machine's time of day. Members answer one that is asking.
   */
  record Reading(long timeNs, boolean isAsking) implements Note {}

  default byte[] encode() {
    ByteBuffer out =
        switch (this) {
          case Vote vote -> encode(vote);
          case Retired _ -> begin(2, 0);
          case Overdue(long request, long socket, boolean isRepeated) ->
              begin(32, 0).putLong(request).putLong(socket).put(flag(isRepeated));
          case ReadsViews(boolean doAll) -> begin(33, 0).put(flag(doAll));
          case Outvoted outvoted -> encode(outvoted);
          case Exempt(long request) -> begin(30, 0).putLong(request);
          case Unproven(Voter voter, long request, byte[] bytes) ->
              put(begin(9, bytes.length), voter).putLong(request).put(bytes);
          case RefeedFails _ -> begin(10, 0);
          case Settled(long number) -> begin(11, 0).putLong(number);
          case DigestsWanted(long from, long below, int host, long requests) ->
              begin(12, 0)
                  .putLong(from)
                  .putLong(below)
                  .put(flag(false))
                  .putShort((short) host)
                  .putLong(requests);
          case Digests(HostReport report, long from, long below, byte[] bytes) ->
              report
                  .put(put(begin(31, HostReport.BYTES + bytes.length), report.voter()))
                  .putLong(from)
                  .putLong(below)
                  .put(bytes);
          case DigestsPart(long from, byte[] bytes) ->
              begin(13, bytes.length).putLong(from).put(bytes);
          case VotesWanted(long request, long socket) ->
              begin(15, 0).putLong(request).putLong(socket);
          case TurnWanted(long round, long newest) -> begin(16, 0).putLong(round).putLong(newest);
          case Turn turn -> begin(17, 0).putLong(turn.round()).put((byte) turn.health().ordinal());

          case Trouble trouble -> encode(trouble);
          case Skipped(long connection) -> begin(20, 0).putLong(connection);
          case Reading(long timeNs, boolean isAsking) ->
              begin(50, 0).putLong(timeNs).put(flag(isAsking));
          case MayJoin _ -> begin(23, 0);
          case KeepsFiles _ -> begin(25, 0);
          case Split(JoinedDatagrams entry) -> encode(entry);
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

  private static ByteBuffer encode(Vote vote) {
    ByteBuffer out =
        begin(vote.isOfStep() ? 14 : 1, VOTER_BYTES * vote.voters().size() + vote.bytes().length);
    int datagram =
        vote.datagram()
            | (vote.mayDiffer() ? Vote.MAY_DIFFER : 0)
            | (vote.viewSize() > 0 ? Vote.HAS_SIZE : 0);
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

  private static ByteBuffer encode(Outvoted note) {
    Difference replies = note.replies();
    ByteBuffer out = put(begin(8, replies.own().length + replies.other().length), note.voter());
    out.putLong(note.request()).put(flag(note.mayRestart())).put(flag(note.isMajority()));
    out.putShort((short) replies.from()).putShort((short) replies.ownLength());
    out.putShort((short) replies.otherLength()).put((byte) replies.own().length);
    return out.put(replies.own()).put(replies.other());
  }

  private static ByteBuffer encode(Trouble note) {
    ByteBuffer out = begin(19, 0).putChar((char) note.hosts());
    out.putChar((char) note.hanging()).putChar((char) note.failing());
    out.putLong(note.fatal()).putLong(note.finished()).putLong(note.candidate());
    return out.put((byte) note.stance().ordinal());
  }

  private static ByteBuffer encode(JoinedDatagrams entry) {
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

  /** Null if the bytes are no note for a service with so many hosts. */
  static @Nullable Note decode(byte[] bytes, int hosts) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    try {
      return switch (in.get()) {
        case 1 -> vote(in, hosts, false);
        case 2, 18, 29 -> new Retired();
        case 4 -> new LogWanted(offset(in));
        case 5 -> new LogPart(offset(in), in.get() != 0, in.get() != 0, rest(in));
        case 6 -> stateWanted(in);
        case 7 ->
            new StatePart(offset(in), offset(in), offset(in), offset(in), in.get() != 0, rest(in));
        case 8 -> outvoted(in, hosts);
        case 9 -> new Unproven(voter(in, hosts), offset(in), rest(in));
        case 10 -> new RefeedFails();
        case 11 -> new Settled(offset(in));
        case 12 -> digestsWanted(in, hosts);
        case 13 -> new DigestsPart(offset(in), rest(in));
        case 14 -> vote(in, hosts, true);
        case 15 -> new VotesWanted(offset(in), offset(in));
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
        case 32 -> new Overdue(offset(in), offset(in), in.get() != 0);
        case 33 -> new ReadsViews(in.get() != 0);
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
    int flags = field == Vote.NO_REPLY ? 0 : field & (Vote.MAY_DIFFER | Vote.HAS_SIZE);
    boolean mayDiffer = (flags & Vote.MAY_DIFFER) != 0;
    int size = (flags & Vote.HAS_SIZE) == 0 ? 0 : in.getChar();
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

  /** Releases up to 0.7.0 write at most a flag behind the range, and ignore what follows it. */
  private static DigestsWanted digestsWanted(ByteBuffer in, int hosts) {
    long from = offset(in);
    long below = offset(in);
    if (in.remaining() <= 1) {
      return new DigestsWanted(from, below, -1, 0);
    }
    int host = in.position(in.position() + 1).getShort();
    require(host < hosts);
    return new DigestsWanted(from, below, host, offset(in));
  }

  private static Outvoted outvoted(ByteBuffer in, int hosts) {
    return new Outvoted(voter(in, hosts), offset(in), in.get() != 0, in.get() != 0, difference(in));
  }

  private static @Nullable Split split(ByteBuffer in) {
    JoinedDatagrams entry = JoinedDatagrams.decode(rest(in));
    return entry == null ? null : new Split(entry);
  }

  /** Release 0.5.0 neither writes nor reads the last two fields. */
  private static StateWanted stateWanted(ByteBuffer in) {
    return new StateWanted(
        offset(in),
        offset(in),
        offset(in),
        in.hasRemaining() ? offset(in) : 0,
        in.hasRemaining() && in.get() != 0);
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
