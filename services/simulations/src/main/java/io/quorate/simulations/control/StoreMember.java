package io.quorate.simulations.control;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.node.Group;
import io.quorate.sim.nodes.NodeProgram;
import io.quorate.sim.nodes.SimulatedLoop;
import io.quorate.store.machine.StoreMachine;
import io.quorate.store.proto.CompactionRequest;
import io.quorate.store.proto.Event;
import io.quorate.store.proto.KeyValue;
import io.quorate.store.proto.RangeRequest;
import io.quorate.store.proto.RangeResponse;
import io.quorate.store.proto.TxnRequest;
import io.quorate.store.proto.TxnResponse;
import io.quorate.store.proto.WatchCreateRequest;
import io.quorate.store.proto.WatchResponse;
import io.quorate.store.service.Backend;
import io.quorate.store.service.Origin;
import io.quorate.store.service.Services;
import io.quorate.store.service.StoreLimits;
import io.quorate.store.watch.WatchStream;
import io.quorate.store.watch.Watchers;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/** The key-value service and the watches of one started node, as they ship. */
final class StoreMember implements NodeProgram.Server {
  private static final StoreLimits LIMITS = new StoreLimits(0, 128, 1);
  private static final byte[] COMPACT = "compact".getBytes(UTF_8);
  private static final byte[] STATUS = "status".getBytes(UTF_8);
  private static final int COMPACTS_ONE_IN = 8;

  final Streams.Party party;
  private final Services services;
  private final Origin origin;
  private final Watchers watchers;

  StoreMember(int id, StoreMachine machine, Group group, Streams.Party party) {
    SimulatedLoop loop = party.loop();
    Backend backend = new Backend(id, machine, group, LIMITS);
    this.party = party;
    this.services = Services.of(backend, loop, Duration.ofHours(1));
    this.origin = Origin.local(loop);
    this.watchers = new Watchers(machine.keys(), backend::header);
    var _ = group.onApplied(_ -> loop.execute(() -> watchers.advance(machine.keys())));
  }

  boolean hasProblem() {
    return services.backend().group().status().problem().isPresent();
  }

  /** What the store's operator asks next. */
  static byte[] anyRequest(RandomGenerator random) {
    return random.nextInt(COMPACTS_ONE_IN) == 0 ? COMPACT : STATUS;
  }

  /** A compaction keeps no history at all, so it overtakes any watch that is behind. */
  @Override
  public CompletableFuture<byte[]> serve(byte[] request, long deadlineNs) {
    Backend backend = services.backend();
    long revision = backend.machine().keys().revision();
    CompletableFuture<?> done =
        Arrays.equals(request, COMPACT)
            ? services
                .kv()
                .compact(origin, CompactionRequest.newBuilder().setRevision(revision).build())
            : backend.group().barrier();
    return done.thenApply(_ -> ("revision " + revision).getBytes(UTF_8));
  }

  CompletableFuture<RangeResponse> range(RangeRequest request) {
    return services
        .kv()
        .range(origin, request)
        .thenApply(reply -> {
          RangeResponse.Builder response = ((RangeResponse) reply.head()).toBuilder();
          reply.items().forEach(each -> response.addKvs((KeyValue) each));
          return response.build();
        });
  }

  CompletableFuture<TxnResponse> txn(TxnRequest request) {
    return services.kv().txn(origin, request);
  }

  /** Watches until there are events, or until it is clear that they have been compacted. */
  CompletableFuture<WatchResponse> firstChanges(WatchCreateRequest request) {
    Watching client = new Watching(new CompletableFuture<>());
    WatchStream stream = watchers.open(client);
    stream.create(request);
    return client.first.whenComplete((_, _) -> party.loop().execute(stream::close));
  }

  private record Watching(CompletableFuture<WatchResponse> first) implements WatchStream.Client {
    @Override
    public boolean isWritable() {
      return !first.isDone();
    }

    @Override
    public void send(WatchResponse head, List<Event> events) {
      if (head.getCanceled() || !events.isEmpty()) {
        first.complete(head.toBuilder().addAllEvents(events).build());
      }
    }

    /** One batch is all that it takes. */
    @Override
    public void resumeLater() {}
  }
}
