package io.quorate.store.clients;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.store.clients.RudeClient.Method;
import io.quorate.store.keys.KeyRange;
import io.quorate.store.proto.DeleteRangeRequest;
import io.quorate.store.proto.PutRequest;
import io.quorate.store.proto.RangeRequest;
import io.quorate.store.proto.RequestOp;
import io.quorate.store.proto.TxnRequest;
import io.quorate.store.proto.WatchCreateRequest;
import io.quorate.store.proto.WatchRequest;
import io.quorate.trunk.config.Address;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Random;

/** Clients that keep to each limit on one request, and together ask for much more than a heap. */
final class Nuisances implements AutoCloseable {

  /** What a crowd of them does. */
  enum Kind {
    HALF_SENT_PUTS,
    HALF_SENT_HEADERS,
    UNREAD_RANGES,
    UNREAD_TRANSACTIONS,
    UNREAD_WATCHES,
    PIPELINED_REQUESTS,
    IDLE_CONNECTIONS,
    MANY_WATCHES,
    MANY_SHORT_KEYS,
    LONG_KEYS,
    DELETES_THAT_RETURN_ALL
  }

  /** It stays until a round, and either reads a little in each or nothing. */
  private record Guest(RudeClient client, int lastRound, boolean sips) {}

  private static final String OWN = "/other/";
  private static final int ROUNDS_MAX = 100;

  /** The client and the member must both have descriptors for them. */
  private static final int GUESTS_MAX = 3_000;

  private final Random random;
  private final List<Guest> guests = new ArrayList<>();
  private int round;

  Nuisances(long seed) {
    this.random = new Random(seed);
  }

  static RangeRequest.Builder range(String prefix) {
    return RangeRequest.newBuilder()
        .setKey(copyFromUtf8(prefix))
        .setRangeEnd(KeyRange.prefixEnd(copyFromUtf8(prefix)));
  }

  static PutRequest put(String key, int valueBytes) {
    return PutRequest.newBuilder()
        .setKey(copyFromUtf8(key))
        .setValue(ByteString.copyFrom(new byte[valueBytes]))
        .build();
  }

  /** It writes, so that every member computes its answer. */
  static TxnRequest writingAndReading(String prefix) {
    return TxnRequest.newBuilder()
        .addSuccess(RequestOp.newBuilder().setRequestPut(put("/written", 0)))
        .addSuccess(RequestOp.newBuilder().setRequestRange(range(prefix)))
        .build();
  }

  private static WatchRequest watch(String prefix) {
    return WatchRequest.newBuilder()
        .setCreateRequest(
            WatchCreateRequest.newBuilder()
                .setKey(range(prefix).getKey())
                .setRangeEnd(range(prefix).getRangeEnd())
                .setPrevKv(true))
        .build();
  }

  void arrive(Kind kind, Address member) throws IOException {
    String prefix = random.nextInt(4) == 0 ? OWN : CheckedWrites.PREFIX;
    switch (kind) {
      case HALF_SENT_PUTS ->
          crowd(member, 100, Method.PUT, put(OWN, random.nextInt(100, 1_000_000)), 9);
      case HALF_SENT_HEADERS ->
          crowd(member, 300, ascii("GET / HTTP/1.1\r\n" + "a:b\r\n".repeat(6_000)), 0);
      case UNREAD_RANGES -> crowd(member, 200, Method.RANGE, range(prefix).build(), 0);
      case UNREAD_TRANSACTIONS -> crowd(member, 30, Method.TXN, writingAndReading(prefix), 0);
      case UNREAD_WATCHES -> crowd(member, 100, Method.WATCH, watch(CheckedWrites.PREFIX), 0);
      case PIPELINED_REQUESTS ->
          crowd(member, 10, ascii("GET /version HTTP/1.1\r\n\r\n".repeat(400)), 0);
      case IDLE_CONNECTIONS -> crowd(member, 2_000, ascii("GET /version HTTP/1.1\r\n\r\n"), 0);
      case MANY_WATCHES ->
          guest(member).call(Method.WATCH, Collections.nCopies(15_000, watch("/quiet/")), 0);
      case MANY_SHORT_KEYS -> putShortKeys(guest(member));
      case LONG_KEYS -> putLongKeys(guest(member));
      case DELETES_THAT_RETURN_ALL -> guest(member).call(Method.TXN, List.of(deleting(OWN)), 0);
    }
  }

  private static byte[] ascii(String text) {
    return text.getBytes(ISO_8859_1);
  }

  private static TxnRequest deleting(String prefix) {
    DeleteRangeRequest.Builder delete =
        DeleteRangeRequest.newBuilder()
            .setKey(range(prefix).getKey())
            .setRangeEnd(range(prefix).getRangeEnd())
            .setPrevKv(true);
    return TxnRequest.newBuilder()
        .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(delete))
        .build();
  }

  private void putShortKeys(RudeClient client) {
    for (int left = random.nextInt(200); left >= 0; left--) {
      TxnRequest.Builder txn = TxnRequest.newBuilder();
      for (int i = 0; i < 128; i++) {
        txn.addSuccess(
            RequestOp.newBuilder().setRequestPut(put(OWN + random.nextInt(1_000) + "/" + i, 1)));
      }
      client.call(Method.TXN, List.of(txn.build()), 0);
    }
  }

  private void putLongKeys(RudeClient client) {
    for (int left = random.nextInt(10); left >= 0; left--) {
      client.call(Method.PUT, List.of(put(OWN + "k".repeat(random.nextInt(1, 700_000)), 0)), 0);
    }
  }

  /** As JSON on connections of their own, or as gRPC on one. */
  private void crowd(Address member, int most, Method method, Message request, int withheld)
      throws IOException {
    if (random.nextBoolean()) {
      crowd(member, most, RudeClient.json(method, request), withheld);
      return;
    }
    RudeClient client = guest(member);
    for (int left = random.nextInt(most); left >= 0; left--) {
      client.call(method, List.of(request), withheld);
    }
  }

  private void crowd(Address member, int most, byte[] bytes, int withheld) throws IOException {
    for (int left = random.nextInt(most); left >= 0 && guests.size() < GUESTS_MAX; left--) {
      guest(member).send(bytes, withheld);
    }
  }

  private RudeClient guest(Address member) throws IOException {
    RudeClient client = new RudeClient(member);
    guests.add(new Guest(client, round + 1 + random.nextInt(ROUNDS_MAX), random.nextInt(8) == 0));
    return client;
  }

  /** Some read a little, and some vanish. */
  void nextRound() throws IOException {
    round++;
    for (Iterator<Guest> each = guests.iterator(); each.hasNext(); ) {
      Guest guest = each.next();
      if (guest.lastRound() < round) {
        guest.client().close();
        each.remove();
      } else if (guest.sips()) {
        guest.client().sip();
      }
    }
  }

  @Override
  public void close() throws IOException {
    round += ROUNDS_MAX;
    nextRound();
  }
}
