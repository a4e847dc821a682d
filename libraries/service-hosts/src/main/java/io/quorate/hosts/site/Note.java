package io.quorate.hosts.site;

import io.quorate.hosts.step.JoinedDatagrams;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What switches tell each other about service hosts, as the value of a REPLY message. Any note may
 * be lost, repeated or late.
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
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
  }

  /** To every member: send the edge of this client's socket the votes on a request, if any. */
  record VotesWanted(long request, long socket) implements Note {}

  /** The greeting of a member of release 0.8.0, which needs no answer. */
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

  /** Asks a member for one host's report, and for its digests of a range of requests. */
  record DigestsWanted(long from, long below, int host) implements Note {}

  /** The answer. A member sends itself no digests, since it has them. */
  record Digests(HostReport report, long from, long below, byte[] bytes) implements Note {
    static final int HEADER_BYTES = 1 + VOTER_BYTES + HostReport.BYTES + 2 * Long.BYTES;
  }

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
    return NoteCodec.encode(this);
  }

  /** Null if the bytes are no note for a service with so many hosts. */
  static @Nullable Note decode(byte[] bytes, int hosts) {
    return NoteCodec.decode(bytes, hosts);
  }
}
