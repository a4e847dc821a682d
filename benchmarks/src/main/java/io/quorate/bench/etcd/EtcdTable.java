package io.quorate.bench.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.quorate.bench.Samples;
import io.quorate.bench.etcd.Members.Kind;
import io.quorate.store.proto.CompactionRequest;
import io.quorate.store.proto.EmptyRequest;
import io.quorate.store.proto.EmptyResponse;
import io.quorate.store.proto.PutRequest;
import io.quorate.store.proto.RangeRequest;
import io.quorate.store.proto.RangeResponse;
import io.quorate.store.proto.RequestOp;
import io.quorate.store.proto.StatusResponse;
import io.quorate.store.proto.TxnRequest;
import io.quorate.store.proto.WatchCreateRequest;
import io.quorate.store.proto.WatchRequest;
import io.quorate.store.proto.WatchResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Three members of the store beside three of etcd. Each is stopped while the other is measured.
 *
 * <p>System properties: {@code bench.warmup} and {@code bench.seconds} in seconds, {@code
 * bench.keys}, {@code bench.systems} as a regular expression, and {@code bench.folder}. The peer is
 * the {@code etcd} on the search path.
 *
 * <p>A client has one call open at a time, and about ten share a connection; the connections are
 * spread over the members, and a single client calls the leader. Puts and reads go to 100,000 keys
 * of 16 bytes with values of 256, for 2 s a row, or 8 s if many clients put. For the watch row, 100
 * connections have 100 watches of one prefix each, and one client puts 100 keys; the time ends when
 * all events have arrived. The store warms up for 40 s, and etcd, which has no compiler, for one
 * pass.
 *
 * <p>In further rounds all three members are killed at once. A restart ends when each has answered
 * a linearizable count, and the load that follows at once meets cold JVMs. Memory is that of the
 * largest member.
 */
public final class EtcdTable {

  private static final int KEYS = Integer.getInteger("bench.keys", 100_000);
  private static final Duration ROW_TIME =
      Duration.ofSeconds(Integer.getInteger("bench.seconds", 2));

  /** Long enough to include a snapshot of the store, at least with 1,000 clients. */
  private static final Duration PUTS_TIME = ROW_TIME.multipliedBy(4);

  private static final Duration COLD_TIME = Duration.ofSeconds(10);

  private static final int WATCH_STREAMS = 100;
  private static final int WATCHES_PER_STREAM = 100;
  private static final int WATCHED_PUTS = 100;
  private static final int PUTS_PER_TXN = 100;
  private static final Duration START_MAX = Duration.ofMinutes(5);
  private static final ByteString VALUE = randomValue();

  private final Samples samples = new Samples();
  private final List<String> figures = new ArrayList<>();
  private String etcdVersion = "not measured";
  private long watchesCreated;
  private long events;

  private EtcdTable() {}

  private static ByteString randomValue() {
    byte[] value = new byte[256];
    new Random(1).nextBytes(value);
    return ByteString.copyFrom(value);
  }

  /** The argument is the number of rounds. */
  public static void main(String[] args) throws IOException, InterruptedException {
    EtcdTable table = new EtcdTable();
    String systems = "(?i)" + System.getProperty("bench.systems", ".*");
    table.run(
        Stream.of(Kind.values()).filter(kind -> kind.name().matches(systems)).toList(),
        Integer.parseInt(args[0]));
    table.print();
  }

  private void run(List<Kind> kinds, int rounds) throws IOException, InterruptedException {
    List<Members> all = new ArrayList<>();
    try {
      for (Kind kind : kinds) {
        all.add(new Members(kind));
        warmUp(all.getLast());
      }
      for (int round = 0; round < rounds; round++) {
        for (Members members : all) {
          members.setPaused(false);
          settle(members);
          measure(members, ROW_TIME, true);
          members.setPaused(true);
        }
      }
      for (int round = 0; round < rounds; round++) {
        for (Members members : all) {
          restart(members);
          members.setPaused(true);
        }
      }
    } finally {
      for (Members members : all) {
        members.close();
      }
    }
  }

  private void warmUp(Members members) throws IOException, InterruptedException {
    System.err.println("warming up " + members.kind().title);
    members.start();
    awaitKeys(members);
    noteVersion(members);
    fill(members);
    int seconds = members.kind() == Kind.QUORATE ? Integer.getInteger("bench.warmup", 40) : 1;
    long endNs = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
    while (System.nanoTime() - endNs < 0) {
      settle(members);
      measure(members, Duration.ofSeconds(1), false);
    }
    members.setPaused(true);
  }

  private void noteVersion(Members members) throws IOException {
    if (members.kind() == Kind.ETCD) {
      etcdVersion =
          Clients.ask(
                  members.addresses().getFirst(),
                  "Maintenance/Status",
                  EmptyRequest.getDefaultInstance(),
                  StatusResponse.parser())
              .getVersion();
    }
  }

  /** Compacts, and gives the members time to get over that and over their pause. */
  private static void settle(Members members) throws IOException, InterruptedException {
    long revision = awaitKeys(members).getHeader().getRevision();
    CompactionRequest compaction =
        CompactionRequest.newBuilder().setRevision(revision).setPhysical(true).build();
    Clients.ask(members.addresses().getFirst(), "KV/Compact", compaction, EmptyResponse.parser());
    Thread.sleep(1_000);
    awaitKeys(members);
  }

  private void measure(Members members, Duration time, boolean counts) throws IOException {
    Recorder recorder = (figure, value) -> record(counts, members.kind(), figure, value);
    try (Clients one = new Clients(List.of(members.leader()), 1)) {
      Clients.Load load = one.run(1, "KV/Put", i -> put(scattered(i)), time);
      recorder.add("put with 1 client, p50, µs", load.latency().getValueAtPercentile(50) / 1e3);
      recorder.add("put with 1 client, mean, µs", load.latency().getMean() / 1e3);
    }
    for (int count : List.of(64, 1_000)) {
      try (Clients many = connect(members, count)) {
        long processorNs = members.processorNs();
        Clients.Load puts =
            many.run(count, "KV/Put", i -> put(scattered(i)), counts ? PUTS_TIME : time);
        processorNs = members.processorNs() - processorNs;
        recorder.add("puts a second, " + count + " clients", puts.perSecond());
        recorder.add(
            "put with " + count + " clients, p99, µs",
            puts.latency().getValueAtPercentile(99) / 1e3);
        recorder.add(
            "processor time a put, " + count + " clients, µs",
            processorNs / 1e3 / puts.latency().getTotalCount());
        Clients.Load reads = many.run(count, "KV/Range", i -> get(scattered(i)), time);
        recorder.add("linearizable reads a second, " + count + " clients", reads.perSecond());
      }
    }
    recorder.add("events a second to 10,000 watchers", eventsPerSecond(members));
    recorder.add("resident memory under load, MiB", members.residentMiB());
  }

  private static Clients connect(Members members, int clients) throws IOException {
    return new Clients(
        members.addresses(), Math.ceilDiv(clients, 10 * Members.COUNT) * Members.COUNT);
  }

  private interface Recorder {
    void add(String figure, double value);
  }

  private void record(boolean counts, Kind kind, String figure, double value) {
    if (counts) {
      samples.add(kind.title + ": " + figure, value);
      if (!figures.contains(figure)) {
        figures.add(figure);
      }
    }
  }

  /** From one client's first put until every watcher has every event. */
  private double eventsPerSecond(Members members) throws IOException {
    WatchCreateRequest.Builder prefix =
        WatchCreateRequest.newBuilder().setKey(text("/w/")).setRangeEnd(text("/w0"));
    List<WatchRequest> creates =
        Collections.nCopies(
            WATCHES_PER_STREAM, WatchRequest.newBuilder().setCreateRequest(prefix).build());
    long watches = (long) WATCH_STREAMS * WATCHES_PER_STREAM;
    watchesCreated = 0;
    events = 0;
    try (Clients clients = new Clients(members.addresses(), 1 + WATCH_STREAMS)) {
      for (int i = 1; i <= WATCH_STREAMS; i++) {
        clients
            .connection(i)
            .call(GrpcConnection.method("Watch/Watch"), creates, false, this::count);
      }
      clients.runUntil(() -> watchesCreated == watches);
      long startNs = System.nanoTime();
      clients.run(1, "KV/Put", i -> put(text("/w/" + i)), WATCHED_PUTS);
      clients.runUntil(() -> events == watches * WATCHED_PUTS);
      return events * 1e9 / (System.nanoTime() - startNs);
    }
  }

  private void count(ByteBuffer response) {
    CodedInputStream fields = CodedInputStream.newInstance(response);
    try {
      for (int tag = fields.readTag(); tag != 0; tag = fields.readTag()) {
        events += WireFormat.getTagFieldNumber(tag) == WatchResponse.EVENTS_FIELD_NUMBER ? 1 : 0;
        watchesCreated +=
            WireFormat.getTagFieldNumber(tag) == WatchResponse.CREATED_FIELD_NUMBER ? 1 : 0;
        fields.skipField(tag);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void restart(Members members) throws IOException, InterruptedException {
    Recorder recorder = (figure, value) -> record(true, members.kind(), figure, value);
    members.kill();
    long startNs = System.nanoTime();
    members.start();
    if (awaitKeys(members).getCount() != KEYS) {
      throw new IllegalStateException(members.kind().title + " has lost keys");
    }
    recorder.add("restart of all members, ms", (System.nanoTime() - startNs) / 1e6);
    try (Clients many = connect(members, 64)) {
      Clients.Load puts = many.run(64, "KV/Put", i -> put(scattered(i)), COLD_TIME);
      recorder.add("puts a second, 64 clients, in the 10 s after a restart", puts.perSecond());
    }
    recorder.add("resident memory after those 10 s, MiB", members.residentMiB());
  }

  private static void fill(Members members) throws IOException {
    try (Clients clients = new Clients(members.addresses(), Members.COUNT)) {
      clients.run(4 * Members.COUNT, "KV/Txn", i -> putMany(i * PUTS_PER_TXN), KEYS / PUTS_PER_TXN);
    }
  }

  private static TxnRequest putMany(long first) {
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    for (long i = first; i < first + PUTS_PER_TXN; i++) {
      txn.addSuccess(RequestOp.newBuilder().setRequestPut(put(scattered(i))));
    }
    return txn.build();
  }

  /** Waits until every member answers a linearizable count of the keys, and returns the last. */
  private static RangeResponse awaitKeys(Members members) throws IOException, InterruptedException {
    RangeRequest count =
        RangeRequest.newBuilder()
            .setKey(text("/k/"))
            .setRangeEnd(text("/k0"))
            .setCountOnly(true)
            .build();
    long endNs = System.nanoTime() + START_MAX.toNanos();
    List<RangeResponse> answers = new ArrayList<>();
    while (answers.size() < Members.COUNT) {
      InetSocketAddress next = members.addresses().get(answers.size());
      try {
        answers.add(Clients.ask(next, "KV/Range", count, RangeResponse.parser()));
      } catch (IOException e) {
        if (System.nanoTime() - endNs > 0) {
          throw new IOException(members.kind().title + " does not answer at " + next, e);
        }
        Thread.sleep(20);
      }
    }
    return answers.getLast();
  }

  private static ByteString text(String text) {
    return ByteString.copyFromUtf8(text);
  }

  /** The keys come in no order, as real ones do. */
  private static ByteString scattered(long number) {
    return text("/k/" + (1_000_000_000_000L + number * 7_919 % KEYS));
  }

  private static PutRequest put(ByteString key) {
    return PutRequest.newBuilder().setKey(key).setValue(VALUE).build();
  }

  private static RangeRequest get(ByteString key) {
    return RangeRequest.newBuilder().setKey(key).build();
  }

  private void print() {
    System.out.println(
        "| | Quorate | etcd " + etcdVersion + " | ratio |\n| --- | ---: | ---: | ---: |");
    for (String figure : figures) {
      Samples.Series ours = samples.series(Kind.QUORATE.title + ": " + figure, 0);
      Samples.Series theirs = samples.series(Kind.ETCD.title + ": " + figure, 0);
      System.out.printf(
          "| %s | %s | %s | %s |%n", figure, ours.text(0), theirs.text(0), ours.ratioTo(theirs));
    }
  }
}
