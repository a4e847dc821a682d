package io.quorate.fabric.server;

import io.quorate.base.random.SeededRandom;
import io.quorate.base.random.TextDigest;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Executes each request once however often it is retried, like the duplicate request cache of an
 * ONC RPC server. Datagrams are UTF-8 text:
 *
 * <pre>
 *   &lt;client> &lt;request-id> REQUEST
 *   &lt;client> &lt;request-id> ANSWER
 * </pre>
 *
 * <p>A client has one outstanding request and numbers its requests from 1. The cache holds each
 * client's latest request id and reply. A retry gets the cached reply, and an older request gets
 * {@code error stale request}. A datagram without a client name and id is ignored.
 *
 * <p>Beyond {@value #CLIENTS_MAX} clients, the least recently seen one is evicted. If it retries
 * after that, its request is executed again.
 */
public final class DuplicateRequestCache {

  static final int CLIENTS_MAX = RecentClients.CLIENTS_MAX;

  private static final int CLIENT_CHARS_MAX = 64;
  private static final int REQUEST_DIGITS_MAX = 18;

  /** The answer to a request that is older than the client's latest. */
  public static final String STALE_TEXT = "error stale request";

  private static final byte[] STALE = encode(STALE_TEXT);

  private final UnaryOperator<byte[]> service;
  private final RecentClients clients = new RecentClients();

  private long executedCount;
  private long repeatedCount;

  DuplicateRequestCache(UnaryOperator<byte[]> service) {
    this.service = service;
  }

  public static DuplicateRequestCache ofText(UnaryOperator<String> service) {
    return new DuplicateRequestCache(
        request -> encode(String.valueOf(service.apply(decode(request)))));
  }

  /** The client name and request id at the start of a request or reply; empty if absent. */
  public static String request(byte[] datagram) {
    int second = nextSpace(datagram, nextSpace(datagram, 0) + 1);
    return second < 0 ? "" : new String(datagram, 0, second, StandardCharsets.ISO_8859_1);
  }

  public byte @Nullable [] answer(byte[] datagram) {
    int nameEnd = nextSpace(datagram, 0);
    int idEnd = nextSpace(datagram, nameEnd + 1);
    long requestId = nameEnd < 1 ? 0 : requestId(datagram, nameEnd + 1, idEnd, REQUEST_DIGITS_MAX);
    RecentClients.Client client = requestId < 1 ? null : client(datagram, nameEnd);
    if (client == null) {
      return null;
    }
    if (requestId > client.requestId) {
      executedCount++;
      client.requestId = requestId;
      client.answer = service.apply(Arrays.copyOfRange(datagram, idEnd + 1, datagram.length));
    } else {
      repeatedCount++;
    }
    byte[] answer = requestId == client.requestId ? client.answer : STALE;
    return reply(client.name, datagram, nameEnd + 1, idEnd, answer);
  }

  /** The sender; null if its name is too long. Malformed UTF-8 in a name is replaced. */
  private RecentClients.@Nullable Client client(byte[] datagram, int nameEnd) {
    for (int i = 0; i < nameEnd; i++) {
      if (datagram[i] < 0) {
        String name = decode(Arrays.copyOf(datagram, nameEnd));
        byte[] wellFormed = encode(name);
        return name.length() > CLIENT_CHARS_MAX ? null : clients.see(wellFormed, wellFormed.length);
      }
    }
    return nameEnd > CLIENT_CHARS_MAX ? null : clients.see(datagram, nameEnd);
  }

  /** Joins the name, the request's id without leading zeros, and the answer. */
  private static byte[] reply(byte[] name, byte[] request, int idStart, int idEnd, byte[] answer) {
    int from = idStart;
    while (request[from] == '0') {
      from++;
    }
    int idBytes = idEnd + 1 - from;
    byte[] reply = Arrays.copyOf(name, name.length + 1 + idBytes + answer.length);
    reply[name.length] = ' ';
    System.arraycopy(request, from, reply, name.length + 1, idBytes);
    System.arraycopy(answer, 0, reply, reply.length - answer.length, answer.length);
    return reply;
  }

  /** The index of the first space from an index on, or -1. */
  public static int nextSpace(byte[] bytes, int from) {
    for (int i = from; i < bytes.length; i++) {
      if (bytes[i] == ' ') {
        return i;
      }
    }
    return -1;
  }

  private static String decode(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private static byte[] encode(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Parses a decimal request id; returns 0 if it is invalid or too long. */
  public static long requestId(byte[] bytes, int from, int to, int digitsMax) {
    if (to - from > digitsMax) {
      return 0;
    }
    long number = 0;
    for (int i = from; i < to; i++) {
      int digit = bytes[i] - '0';
      if (digit < 0 || digit > 9) {
        return 0;
      }
      number = number * 10 + digit;
    }
    return number;
  }

  /** Mixes every cached reply into the digest {@code first}; takes linear time. */
  public long digest(long first) {
    long digest = first;
    for (RecentClients.Client each : clients.leastRecentFirst()) {
      String line = decode(each.name) + " " + each.requestId + " " + decode(each.answer);
      digest = SeededRandom.mix(digest) + TextDigest.of(line);
    }
    return digest;
  }

  long executedCount() {
    return executedCount;
  }

  /** Duplicate and stale requests, which were not executed. */
  long repeatedCount() {
    return repeatedCount;
  }

  /** Clients evicted from the cache. */
  long evictedCount() {
    return clients.evictedCount();
  }
}
