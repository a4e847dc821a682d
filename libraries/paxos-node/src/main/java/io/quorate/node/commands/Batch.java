package io.quorate.node.commands;

import io.quorate.node.RequestId;
import io.quorate.node.engine.ByteReader;
import io.quorate.node.engine.ByteWriter;
import io.quorate.node.peers.PeerAddress;
import java.util.List;

/**
 * Consecutive commands of one session. The value of a slot is one or more encoded batches.
 *
 * @param first the id of the first command
 * @param answered the first sequences of earlier batches whose results nobody needs any more
 */
public record Batch(RequestId first, List<Long> answered, List<Command> commands) {

  private static final int APPLY = 1;
  private static final int RETRY = 2;
  private static final int ADD = 3;
  private static final int REMOVE = 4;
  private static final int UPGRADE = 5;
  private static final int ADD_LEARNER = 6;
  private static final int PROMOTE = 7;
  private static final int CLAIM = 8;
  private static final int APPLY_IN_TERM = 9;
  private static final int CLOCK = 10;
  private static final int COMPARE = 11;

  private static final int ID_BYTES = 3 * Long.BYTES;
  private static final int COMMAND_HEADER_BYTES = 1 + Integer.BYTES;

  /** Enough for a host name of 255 characters. */
  private static final int CHANGE_BYTES_MAX = 512;

  /** An upper bound of the command's encoded length. */
  static int length(Command command) {
    return switch (command) {
      case Command.Apply apply -> COMMAND_HEADER_BYTES + apply.bytes().length;
      case Command.Retry retry -> COMMAND_HEADER_BYTES + ID_BYTES + retry.bytes().length;
      case Command.ApplyInTerm apply -> COMMAND_HEADER_BYTES + Long.BYTES + apply.bytes().length;
      case Command.Claim _, Command.Note _ -> 1 + 2 * Long.BYTES;
      case Command.Change _, Command.Upgrade _ -> CHANGE_BYTES_MAX;
    };
  }

  /** A note is a batch of its own, and belongs to no session. */
  public static byte[] encode(Command.Note note) {
    return new Batch(new RequestId(0, 0, 0), List.of(), List.of(note)).encode();
  }

  boolean isNote() {
    return commands.size() == 1 && commands.getFirst() instanceof Command.Note;
  }

  public byte[] encode() {
    int length = ID_BYTES + 2 * Integer.BYTES + answered.size() * Long.BYTES;
    for (Command command : commands) {
      length += length(command);
    }
    ByteWriter out = new ByteWriter(length);
    write(first, out).putAll(answered, out::putLong);
    out.putAll(commands, command -> write(command, out));
    return out.length() == length ? out.array() : out.toByteArray();
  }

  private static ByteWriter write(RequestId id, ByteWriter out) {
    return out.putLong(id.session()).putLong(id.openedAt()).putLong(id.sequence());
  }

  private static void write(Command command, ByteWriter out) {
    switch (command) {
      case Command.Apply(byte[] bytes) -> out.putByte(APPLY).putBytes(bytes);
      case Command.Retry(RequestId id, byte[] bytes) ->
          write(id, out.putByte(RETRY)).putBytes(bytes);
      case Command.Add(int node, PeerAddress address, boolean asLearner) ->
          address.write(out.putByte(asLearner ? ADD_LEARNER : ADD).putInt(node));
      case Command.Promote(int node) -> out.putByte(PROMOTE).putInt(node);
      case Command.Remove(int node) -> out.putByte(REMOVE).putInt(node);
      case Command.Upgrade(int format) -> out.putByte(UPGRADE).putByte(format);
      case Command.Claim(long session) -> out.putByte(CLAIM).putLong(session);
      case Command.ApplyInTerm(long term, byte[] bytes) ->
          out.putByte(APPLY_IN_TERM).putLong(term).putBytes(bytes);
      case Command.Clock(long term, long elapsedMs) ->
          out.putByte(CLOCK).putLong(term).putLong(elapsedMs);
      case Command.Compare _ -> out.putByte(COMPARE);
    }
  }

  public static Batch read(ByteReader in) {
    return new Batch(readId(in), in.getList(ByteReader::getLong), in.getList(Batch::readCommand));
  }

  private static RequestId readId(ByteReader in) {
    return new RequestId(in.getLong(), in.getLong(), in.getLong());
  }

  private static Command readCommand(ByteReader in) {
    int kind = in.getByte();
    return switch (kind) {
      case APPLY -> new Command.Apply(in.getBytes());
      case RETRY -> new Command.Retry(readId(in), in.getBytes());
      case ADD, ADD_LEARNER ->
          new Command.Add(in.getNodeId(), PeerAddress.read(in), kind == ADD_LEARNER);
      case PROMOTE -> new Command.Promote(in.getNodeId());
      case REMOVE -> new Command.Remove(in.getNodeId());
      case UPGRADE -> new Command.Upgrade(in.getByte());
      case CLAIM -> new Command.Claim(in.getLong());
      case APPLY_IN_TERM -> new Command.ApplyInTerm(in.getLong(), in.getBytes());
      case CLOCK -> new Command.Clock(in.getLong(), in.getNonNegativeLong());
      case COMPARE -> new Command.Compare();
      default -> throw new IllegalArgumentException("unknown command type " + kind);
    };
  }

  /** The id of the command that comes so many after this one. */
  static RequestId after(RequestId first, int commands) {
    return new RequestId(first.session(), first.openedAt(), first.sequence() + commands);
  }
}
