package io.quorate.fabric.hosts;

/** What a switch must still know of one local host after its own restart. */
@SuppressWarnings("EnumOrdinal") // The layout of the registers.
final class HostRegisters {

  enum Field {
    /** A {@code HostSupervisor.Phase}. */
    PHASE,
    /** Counts the times that the host's state was found wrong. */
    EPOCH,
    /** The server's socket, as a look names it. */
    SOCKET,
    /** The host's count of datagrams, less the requests that its server has read. */
    SURPLUS,
    /** The offset of the next entry to send, and the number of the last request before it. */
    SENT,
    SENT_NUMBER,
    /** The same for the first entry that the server is not known to have read. */
    READ,
    READ_NUMBER,
    /** Replies to the requests below this offset are withheld. */
    COUNTS_FROM,
    /** 1 if replies were seen not to begin like their requests. */
    LACKS_IDS,
    /** 1 if a reply was seen to have several datagrams. */
    HAS_LONG_REPLIES,
    /** The offset of the oldest request whose reply may still come, although it was read. */
    UNANSWERED
  }

  static final int COUNT = Field.values().length;

  private final HostOutput output;
  private final int first;

  HostRegisters(HostOutput output, int first) {
    this.output = output;
    this.first = first;
  }

  long get(Field field) {
    return output.register(first + field.ordinal());
  }

  void set(Field field, long value) {
    output.setRegister(first + field.ordinal(), value);
  }
}
