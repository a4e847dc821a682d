package io.quorate.fabric.fastpath;

import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import io.quorate.hosts.driver.HostKeeper;
import io.quorate.hosts.packetfeed.Loan;
import io.quorate.hosts.packetfeed.PacketFeed;
import io.quorate.hosts.supervision.HostSupervisor;
import java.nio.ByteBuffer;

/**
 * One {@code struct host}, which mirrors a feed's {@link Loan}.
 *
 * <p>The program cannot ask whether a server still runs. Instead it counts on the host's own
 * interface how often another socket has answered, and takes replies only while that count is the
 * one after which the keeper has seen the server. A new process can keep its predecessor's socket,
 * so only a server of one process is lent.
 */
final class LentHost {

  private static final int IS_FED = 0;
  private static final int IS_LENT = 8;
  private static final int INTERFACE = 16;
  private static final int UNTIL_NS = 24;
  private static final int HAS_IDS = 32;
  private static final int SENT = 40;
  private static final int ANSWERED = 48;
  private static final int PROCESSOR = 56;
  private static final int LAST_REPLY = 64;
  private static final int CHANGES = 80;
  private static final int VERIFIED = 88;
  private static final int WINDOW = 96;
  private static final int HAS_LONG_REPLIES = 104;
  private static final int LEFT = 112;
  private static final int ADDRESS = 120;
  private static final int EPOCH = 124;
  private static final int MAC = 128;
  private static final int INDEX = 134;

  private final HostSupervisor supervisor;
  private final PacketFeed feed;
  private final Loan loan;
  private final SharedMemory memory;
  private final ByteBuffer bytes;
  private final LoadedProgram program;
  private final int at;
  private final int port;

  /** The server that the keeper has seen at the count {@code VERIFIED}; 0 for none. */
  private long verifiedSocket;

  LentHost(HostSupervisor supervisor, int place, SharedMemory memory, LoadedProgram program) {
    this.supervisor = supervisor;
    this.feed = (PacketFeed) supervisor.feed;
    this.loan = feed.loan;
    this.memory = memory;
    this.bytes = memory.bytes;
    this.program = program;
    this.at = SharedMemory.HOSTS + SharedMemory.HOST_BYTES * place;
    this.port = program.interfaceTo(feed.host);
  }

  /** Goes on with the loan of a process that has died. */
  void inherit() {
    boolean isSame =
        bytes.getInt(at + ADDRESS) == Integer.reverseBytes(feed.host.ipv4())
            && bytes.getInt(at + EPOCH) == Integer.reverseBytes(feed.voter().epoch());
    if (bytes.getLong(at + IS_LENT) != 0 && isSame && supervisor.isFed()) {
      loan.begin();
    }
  }

  void begin() {
    loan.end();
    bytes.putLong(at + IS_FED, 0).putLong(at + IS_LENT, 0).putLong(at + INTERFACE, port);
    bytes.putLong(at + LEFT, 0);
    bytes.putInt(at + ADDRESS, Integer.reverseBytes(feed.host.ipv4()));
    bytes.putShort(at + INDEX, SharedMemory.bigEndian(feed.seat.host));
    memory.putMac(at + MAC, feed.host.mac());
  }

  void repeatReply(JournalEntry entry) {
    if (loan.isOn() && !loan.replied(entry.number(), entry.frame(), entry.requests())) {
      supervisor.distrust();
    }
  }

  void settle() {
    loan.keepUpTo(bytes.getLong(at + LEFT));
    if (loan.isOn() && !loan.takeBack(bytes.getLong(at + SENT))) {
      supervisor.distrust(); // The disk has refused a request although it had promised the room.
    }
  }

  /** The program has the requests between these offsets. */
  void offer(long from, long end, int backlogMax) {
    boolean mayTake = port != 0 && supervisor.isFed() && feed.readAt() >= from && isVerified();
    loan.offer(mayTake ? from : Long.MAX_VALUE, end, backlogMax);
  }

  private boolean isVerified() {
    HostKeeper keeper = feed.site.setup.keeper();
    if (!keeper.isOneProcess(feed.host, feed.socket())) {
      return false;
    }
    long changes = program.read(at + CHANGES);
    if (changes != bytes.getLong(at + VERIFIED) || verifiedSocket != feed.socket()) {
      if (!keeper.stillRuns(feed.host, feed.socket())) {
        return false;
      }
      bytes.putLong(at + VERIFIED, changes);
      verifiedSocket = feed.socket();
    }
    return true;
  }

  /** Writes the loan. Returns true if the process feeds the host, and clients may wait for it. */
  boolean write() {
    if (!loan.isTaken() || !supervisor.isFed()) {
      loan.end();
      bytes.putLong(at + IS_FED, 0).putLong(at + IS_LENT, 0);
      return supervisor.isVoting();
    }
    if (loan.isNew() || loan.isOverdue()) {
      bytes.putLong(at + PROCESSOR, -1); // The program waits for all replies.
    }
    if (loan.isNew()) {
      bytes.putLong(at + HAS_IDS, loan.hasIds() ? 1 : 0);
      bytes.putLong(at + HAS_LONG_REPLIES, loan.hasLongReplies() ? 1 : 0);
      bytes.putLong(at + SENT, feed.lastSent()).putLong(at + ANSWERED, loan.answered());
      bytes.putInt(at + EPOCH, Integer.reverseBytes(feed.voter().epoch()));
      writeLastReply(loan.lastFrame());
    }
    // A request travels in the buffer of whatever frame has started the run.
    bytes.putLong(at + WINDOW, loan.window(Bytecode.FRAME_BYTES_MAX));
    bytes.putLong(at + UNTIL_NS, program.clockAt(supervisor.freshUntilNs()));
    bytes.putLong(at + IS_FED, 1).putLong(at + IS_LENT, 1);
    loan.handOver();
    return false;
  }

  private void writeLastReply(byte[] frame) {
    int udp = frame.length > Ethernet.HEADER_BYTES ? Udp.at(frame) : -1;
    if (udp >= 0) {
      int identification = Ipv4.identification(frame, Ipv4.at(frame));
      bytes.putShort(at + LAST_REPLY, SharedMemory.bigEndian(identification));
      bytes.putShort(at + LAST_REPLY + 2, SharedMemory.bigEndian(Udp.checksum(frame, udp)));
    }
  }

  boolean needsRun() {
    return loan.isOn() && feed.lastSent() < feed.log.requests();
  }
}
