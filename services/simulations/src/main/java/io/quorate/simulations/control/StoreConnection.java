package io.quorate.simulations.control;

import static java.util.Objects.requireNonNull;

import io.quorate.base.random.SeededRandom;
import io.quorate.control.etcd.EtcdLayout;
import io.quorate.control.store.ControlStore;
import io.quorate.control.store.ControlStore.Commit;
import io.quorate.fabric.run.Figure;
import io.quorate.store.proto.WatchCreateRequest;
import io.quorate.store.proto.WatchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A controller's client of the store. It stays with one node until a call fails or times out. */
final class StoreConnection implements ControlStore {
  private static final EtcdLayout LAYOUT = EtcdLayout.USUAL;
  private static final long TIMEOUT_NS = 2 * RunScope.SECOND;

  private record Session(StoreMember member, Streams.End end) {}

  private final RunScope scope;
  private final StoreCluster cluster;
  private final Streams.Party party;
  private final SeededRandom random;
  private final List<CompletableFuture<?>> unanswered = new ArrayList<>();
  private @Nullable Session session;

  /** For each revision that a read or a watch has given, that of the nodes. */
  private final Map<Long, Long> nodeRevisions = new TreeMap<>();

  StoreConnection(RunScope scope, StoreCluster cluster, Streams.Party party, SeededRandom random) {
    this.scope = scope;
    this.cluster = cluster;
    this.party = party;
    this.random = random;
  }

  @Override
  public CompletableFuture<ControlStore.Contents> read() {
    return ask(member -> member.range(LAYOUT.rangeOfAll()))
        .thenApply(response -> {
          ControlStore.Contents contents = LAYOUT.contents(response.getKvsList());
          nodeRevisions.put(contents.revision(), response.getHeader().getRevision());
          return contents;
        });
  }

  @Override
  public CompletableFuture<Long> revision() {
    return ask(member -> member.range(LAYOUT.rangeOfRevision()))
        .thenApply(response -> LAYOUT.contents(response.getKvsList()).revision());
  }

  @Override
  public CompletableFuture<Optional<String>> get(String key) {
    return ask(member -> member.range(LAYOUT.rangeOf(key)))
        .thenApply(found ->
            found.getKvsList().stream().findFirst().map(each -> each.getValue().toStringUtf8()));
  }

  @Override
  public CompletableFuture<Boolean> commit(Commit commit) {
    return ask(member -> member.txn(LAYOUT.transaction(commit)))
        .thenApply(response -> {
          scope.count(Figure.COMMIT_CONFLICTS, response.getSucceeded() ? 0 : 1);
          return response.getSucceeded();
        });
  }

  @Override
  public CompletableFuture<List<Commit>> watch(long after) {
    WatchCreateRequest request = LAYOUT.watchAfter(requireNonNull(nodeRevisions.get(after)));
    return this.<WatchResponse>call(member -> member.firstChanges(request))
        .thenApply(response -> {
          List<Commit> commits = LAYOUT.commits(after, response.getEventsList());
          if (commits.isEmpty()) {
            scope.count(Figure.WATCHES_COMPACTED);
          } else {
            long last = response.getEventsList().getLast().getKv().getModRevision();
            nodeRevisions.put(commits.getLast().revision(), last);
          }
          return commits;
        });
  }

  /** A call with a timeout. */
  private <T> CompletableFuture<T> ask(Function<StoreMember, CompletableFuture<T>> request) {
    CompletableFuture<T> answer = call(request);
    party.loop().schedule(() -> closeUnless(answer.isDone()), TIMEOUT_NS);
    return answer;
  }

  private void closeUnless(boolean isAnswered) {
    if (!isAnswered) {
      close();
    }
  }

  private <T> CompletableFuture<T> call(Function<StoreMember, CompletableFuture<T>> request) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    unanswered.removeIf(CompletableFuture::isDone);
    unanswered.add(answer);
    if (session == null) {
      session = cluster.any(random).map(this::connect).orElse(null);
    }
    if (session == null) {
      close();
      return answer;
    }
    Session used = session;
    Streams.End far = used.end.peer();
    used.end.send(() -> {
      var _ =
          request
              .apply(used.member)
              .whenComplete((value, failure) -> {
                if (failure == null) {
                  far.send(() -> answer.complete(value));
                } else {
                  far.close();
                }
              });
    });
    return answer;
  }

  private Session connect(StoreMember member) {
    Session opened = new Session(member, cluster.streams.connect(party, member.party, () -> 0));
    opened.end.onClose(() -> closeUnless(!opened.equals(session)));
    return opened;
  }

  /** Fails all calls. The next one connects again. */
  @Override
  public void close() {
    if (session != null) {
      session.end.close();
    }
    session = null;
    List.copyOf(unanswered)
        .forEach(each -> each.completeExceptionally(new IllegalStateException("no node answers")));
  }
}
