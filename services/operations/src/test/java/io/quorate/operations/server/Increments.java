package io.quorate.operations.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.ovs.port.Affinity;
import io.quorate.ovs.topology.LiveFabric;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** Clients on all processors that increment memcached's key {@code count}, and their history. */
final class Increments implements AutoCloseable {

  private record Answer(long sentNs, long answeredNs, long count) {}

  private final List<CompletableFuture<List<Answer>>> clients = new ArrayList<>();
  private final AtomicLong sent = new AtomicLong();
  private final AtomicLong answered = new AtomicLong();
  private volatile boolean isClosed;

  Increments(LiveFabric live, int count) {
    int[] processors = Affinity.allowed();
    for (int client = 0; client < count; client++) {
      int processor = processors[client % processors.length];
      clients.add(
          CompletableFuture.supplyAsync(
              () -> ask(live, processor), work -> Thread.ofPlatform().daemon().start(work)));
    }
  }

  /**
   * A late reply must not meet a later request, so a client without an answer takes a new socket.
   */
  private List<Answer> ask(LiveFabric live, int processor) {
    List<Answer> answers = new ArrayList<>();
    var _ = Affinity.keepOn(processor);
    while (!isClosed) {
      try (MemcachedClient client =
          new MemcachedClient(live, "c1", live.fabric().service().ipv4())) {
        for (boolean isAnswered = true; isAnswered && !isClosed; ) {
          long sentNs = System.nanoTime();
          sent.incrementAndGet();
          Optional<String> reply = client.askBriefly("incr count 1");
          isAnswered = reply.isPresent();
          if (isAnswered) {
            answers.add(new Answer(sentNs, System.nanoTime(), Long.parseLong(reply.orElseThrow())));
            answered.incrementAndGet();
          }
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return answers;
  }

  long answered() {
    clients.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
    return answered.get();
  }

  /**
   * The counts give the only possible order. It must agree with real time, and its gaps must be
   * requests that got no answer.
   */
  void assertLinearizable(long finalCount) {
    List<Answer> all =
        clients.stream()
            .flatMap(each -> each.join().stream())
            .sorted(Comparator.comparingLong(Answer::count))
            .toList();
    long latestSentNs = all.getFirst().sentNs();
    long previous = 0;
    for (Answer each : all) {
      assertThat(each.count()).as("a count that two clients have got").isGreaterThan(previous);
      assertThat(each.answeredNs()).as("answered before a lower count").isGreaterThan(latestSentNs);
      latestSentNs = Math.max(latestSentNs, each.sentNs());
      previous = each.count();
    }
    assertThat(finalCount).isBetween(previous, sent.get());
  }

  @Override
  public void close() {
    isClosed = true;
    clients.forEach(CompletableFuture::join);
  }
}
