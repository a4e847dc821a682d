package io.quorate.bench.etcd;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import org.HdrHistogram.Histogram;

/** Connections that one thread serves, and clients on them that each have one call open. */
final class Clients implements AutoCloseable {

  /** The calls that were answered, and how long each took in nanoseconds. */
  record Load(double perSecond, Histogram latency) {}

  private static final long SILENCE_MS_MAX = 120_000;

  private final Selector selector = Selector.open();
  private final List<GrpcConnection> connections = new ArrayList<>();
  private long started;
  private int open;

  /** Spreads the connections evenly over the servers. */
  Clients(List<InetSocketAddress> servers, int count) throws IOException {
    try {
      for (int i = 0; i < count; i++) {
        GrpcConnection connection = new GrpcConnection(servers.get(i % servers.size()));
        connection.socket().register(selector, SelectionKey.OP_READ, connection);
        connections.add(connection);
      }
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /** Makes one call on a connection of its own. */
  static <R> R ask(InetSocketAddress server, String method, Message request, Parser<R> parser)
      throws IOException {
    List<R> answer = new ArrayList<>();
    try (Clients clients = new Clients(List.of(server), 1)) {
      clients
          .connection(0)
          .call(
              GrpcConnection.method(method),
              List.of(request),
              true,
              bytes -> answer.add(parse(parser, bytes)));
      clients.runUntil(() -> !answer.isEmpty());
    }
    return answer.getFirst();
  }

  static <R> R parse(Parser<R> parser, ByteBuffer bytes) {
    try {
      return parser.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException(e);
    }
  }

  GrpcConnection connection(int client) {
    return connections.get(client % connections.size());
  }

  Load run(int clients, String method, LongFunction<Message> requests, Duration time)
      throws IOException {
    long endNs = System.nanoTime() + time.toNanos();
    return run(clients, method, requests, () -> System.nanoTime() - endNs < 0);
  }

  Load run(int clients, String method, LongFunction<Message> requests, long calls)
      throws IOException {
    return run(clients, method, requests, () -> started < calls);
  }

  private Load run(
      int clients, String method, LongFunction<Message> requests, BooleanSupplier goesOn)
      throws IOException {
    Loop loop = new Loop(GrpcConnection.method(method), requests, goesOn, new Histogram(3));
    long startNs = System.nanoTime();
    started = 0;
    for (int i = 0; i < clients; i++) {
      next(connection(i), loop);
    }
    runUntil(() -> open == 0);
    return new Load(started * 1e9 / (System.nanoTime() - startNs), loop.latency());
  }

  private record Loop(
      Http2Headers method,
      LongFunction<Message> requests,
      BooleanSupplier goesOn,
      Histogram latency) {}

  private void next(GrpcConnection connection, Loop loop) {
    if (!loop.goesOn().getAsBoolean()) {
      return;
    }
    long sentNs = System.nanoTime();
    open++;
    connection.call(
        loop.method(),
        List.of(loop.requests().apply(started++)),
        true,
        _ -> {
          open--;
          loop.latency().recordValue(System.nanoTime() - sentNs);
          next(connection, loop);
        });
  }

  void runUntil(BooleanSupplier isDone) throws IOException {
    for (SelectionKey key : selector.keys()) {
      flush(key);
    }
    while (!isDone.getAsBoolean()) {
      if (selector.select(SILENCE_MS_MAX) == 0) {
        throw new IOException("the servers have stopped answering");
      }
      for (SelectionKey key : selector.selectedKeys()) {
        ((GrpcConnection) key.attachment()).read();
        flush(key);
      }
      selector.selectedKeys().clear();
    }
  }

  private static void flush(SelectionKey key) throws IOException {
    boolean isFlushed = ((GrpcConnection) key.attachment()).flush();
    key.interestOps(SelectionKey.OP_READ | (isFlushed ? 0 : SelectionKey.OP_WRITE));
  }

  @Override
  public void close() throws IOException {
    for (GrpcConnection connection : connections) {
      connection.close();
    }
    selector.close();
  }
}
