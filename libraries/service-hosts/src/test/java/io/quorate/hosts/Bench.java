package io.quorate.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Host;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Udp;
import io.quorate.hosts.audit.Seat;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.driver.HostOutput;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.driver.MajorityClock;
import io.quorate.hosts.driver.MemoryFiles;
import io.quorate.hosts.driver.RequestId;
import io.quorate.hosts.driver.Upkeep;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.LogEntry.Position;
import io.quorate.hosts.log.OrderedPackets;
import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.log.Stamps;
import io.quorate.hosts.log.View;
import io.quorate.hosts.site.HostRegisters;
import io.quorate.hosts.site.HostReport;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.site.ReplyDigests;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.step.JoinedDatagrams;
import io.quorate.hosts.step.Revision;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.stream.Segment;
import io.quorate.hosts.votes.LocalVotes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One switch of a {@link Rack}'s fabric without the others, for the tests of single classes. The
 * test writes the log, moves the clock, and sees what the switch sends. The hosts h1 to h3 have the
 * indexes 0 to 2.
 */
public final class Bench implements HostOutput {

  public final Site site;
  public final OrderedPackets packets;
  public final ReplyDigests digests;

  /** The payloads that clients have got. */
  public final List<String> replies = new ArrayList<>();

  /** The frames that the switch wants to have in the log. */
  public final List<byte[]> ordered = new ArrayList<>();

  /** The values that the switch has proposed. Only the test writes the log. */
  public final List<byte[]> proposed = new ArrayList<>();

  /** The frames that hosts have got, and whether their ports take no more. */
  public final List<byte[]> toHosts = new ArrayList<>();

  public boolean isPortFull;

  public final List<HostEvent> events = new ArrayList<>();

  private final List<Note> notes = new ArrayList<>();
  private final long[] registers = new long[HostRegisters.COUNT];
  private final Host client;
  private long nowNs = 1_000 * Site.MS;
  private long slot;

  /** The switch W of the client, or S1 of h1. In deterministic mode, step 1 is the first tick. */
  public Bench(String switchName, String agree, boolean isStepped) {
    this(switchName, agree, isStepped, null);
  }

  public Bench(String switchName, String agree, boolean isStepped, @Nullable RequestId requestId) {
    this(switchName, agree, isStepped, requestId, Revision.NEWEST, null);
  }

  /**
   * S1 in deterministic mode, on a machine that runs this revision and may have a clock of its own.
   */
  public Bench(int revision, @Nullable MajorityClock clock) {
    this("S1", "majority", true, RequestId.FIRST_TWO_BYTES, revision, clock);
  }

  private Bench(
      String switchName,
      String agree,
      boolean isStepped,
      @Nullable RequestId requestId,
      int revision,
      @Nullable MajorityClock clock) {
    Rack rack = new Rack(agree, Programs::counter, isStepped);
    Rack.Node keeper = rack.new Node(switchName);
    HostSetup.Deterministic sources =
        new HostSetup.Deterministic(
            () -> nowNs, () -> new Step.Seed(5, 5), false, revision, revision, clock);
    HostSetup setup =
        new HostSetup(
            HostSetup.LOG_BYTES_MIN,
            requestId,
            Pattern.compile("^vary"),
            new MemoryFiles(),
            keeper,
            isStepped ? sources : null,
            Upkeep.DEFAULT,
            false);
    this.client = rack.client;
    this.site = new Site(rack.fabric, switchName, setup, Rack.VALUE_BYTES_MAX, this);
    this.packets = new OrderedPackets(setup, true, this, () -> {});
    this.digests = new ReplyDigests(site, packets.log);
    if (isStepped) {
      append(Stamps.firstTick(new LogEntry.Clock(nowNs, sources.seeds().get(), revision)));
    }
  }

  public static byte[] bytes(String text) {
    return Rack.bytes(text);
  }

  /** The final record of a whole reply with these datagrams, which surely answers its request. */
  public static ReplyDigest digest(String... datagrams) {
    int sum = Stream.of(datagrams).mapToInt(each -> ReplyDigest.hash(bytes(each))).sum();
    int first = ReplyDigest.hash(bytes(datagrams[0]));
    return new ReplyDigest(
        ReplyDigest.Source.HOST, first, sum, datagrams.length, 0, false, true, false);
  }

  /** The same for a reply that may belong to another request. */
  public static ReplyDigest unsure(String... datagrams) {
    ReplyDigest sure = digest(datagrams);
    return new ReplyDigest(
        ReplyDigest.Source.UNSURE_HOST, sure.first(), sure.sum(), sure.datagrams(), 0, false);
  }

  /** The same for a reply that may go on. */
  public static ReplyDigest draft(String... datagrams) {
    ReplyDigest sure = digest(datagrams);
    return ReplyDigest.draft(sure.first(), sure.sum(), sure.datagrams());
  }

  /** The client's socket with this port. */
  public long socket(int port) {
    return Request.socket(client.ipv4(), port);
  }

  /** Appends a request from the client's port 4000 to the log. */
  public Request logs(String request) {
    return logs(4_000, request);
  }

  public Request logs(int port, String request) {
    return logs(site.frameToService(client.ipv4(), port, 7_000, bytes(request)));
  }

  /** Appends one entry with a request from the port 4000 of each of these clients. */
  public Request logsJoined(String... clients) {
    List<JoinedDatagrams.Part> parts =
        Stream.of(clients)
            .map(name ->
                new JoinedDatagrams.Part(site.fabric.host(name).ipv4(), 4_000, bytes("put")))
            .toList();
    byte[] joined = new JoinedDatagrams(1, 7_000, parts).encode();
    return logs(site.frameToService(client.ipv4(), 4_000, Segment.PORT, joined));
  }

  private Request logs(byte[] frame) {
    byte[] packet = Arrays.copyOfRange(frame, Ethernet.HEADER_BYTES, frame.length);
    long offset = packets.log.end();
    append(site.isStepped ? Stamps.stamped(packet, nowNs) : packet);
    return Request.of(offset, packets.log.requests(), packet);
  }

  /** What release 0.8.0 proposes for a view of one host, {@link View#ALL} or {@link View#SEAL}. */
  public static byte[] proposal(View before, int host, long from) {
    byte[] proposal = before.proposal(0);
    ByteBuffer.wrap(proposal).position(1 + Long.BYTES).putLong(from).putShort((short) host);
    return proposal;
  }

  /** Appends such a view. */
  public View logsView(int host, long from) {
    append(proposal(packets.views.latest(), host, from));
    assertThat(packets.views.latest().host()).isEqualTo(host);
    return packets.views.latest();
  }

  /** Appends a view of all hosts in which the group has lost the switch S3, and h3 with it. */
  public void logsViewWithoutHost2() {
    append(packets.views.latest().proposal(1 << 1 | 1 << 2));
  }

  /** Appends a view in which the first group votes again. */
  public void logsFirstView() {
    append(packets.views.latest().proposal(0));
  }

  public void append(byte[] value) {
    packets.delivered(new Position(slot++, 0), true, value);
    var _ = packets.merge();
  }

  /** A new seat of host 0. */
  public Seat seat() {
    LocalVotes votes = new LocalVotes(site, new int[] {0}, _ -> true);
    return new Seat(site, 0, packets, digests, votes, new HostRegisters(this, 0));
  }

  /** Lets so many reply timeouts pass. */
  public void waits(double patiences) {
    nowNs += (long) (patiences * site.patienceNs);
  }

  /** The notes of one type that the switch has sent since the last call. */
  public <N extends Note> List<N> sent(Class<N> type) {
    List<N> sent = notes.stream().filter(type::isInstance).map(type::cast).toList();
    notes.removeIf(type::isInstance);
    return sent;
  }

  /** A member's answer about all requests of the log; its digests count as copied. */
  public Note.Digests answer(int host, long done) {
    HostReport report = new HostReport(new Note.Voter(host, 0), done, done, true, true, false);
    return new Note.Digests(report, 1, packets.log.requests() + 1, new byte[0]);
  }

  /** The same from a member whose host votes on none of them any more. */
  public Note.Digests finalAnswer(int host) {
    return answer(host, packets.log.end());
  }

  @Override
  public long nowNs() {
    return nowNs;
  }

  @Override
  public void toEdge(Host of, long socket, long number, byte[] note) {
    notes.add(Objects.requireNonNull(Note.decode(note, site.hosts.size())));
  }

  @Override
  public void toMember(int node, byte[] note) {
    toEdge(client, 0, 0, note);
  }

  @Override
  public void toClient(byte[] frame) {
    replies.add(Rack.text(Udp.payload(frame, Udp.at(frame))));
  }

  @Override
  public boolean toHost(Host host, byte[] frame) {
    return !isPortFull && toHosts.add(frame);
  }

  @Override
  public boolean propose(byte[] value) {
    return proposed.add(value);
  }

  @Override
  public void order(byte[] frame) {
    ordered.add(frame);
  }

  @Override
  public void noted(HostEvent event) {
    events.add(event);
  }

  @Override
  public void count(Count what) {}

  @Override
  public long register(int index) {
    return registers[index];
  }

  @Override
  public void setRegister(int index, long value) {
    registers[index] = value;
  }
}
