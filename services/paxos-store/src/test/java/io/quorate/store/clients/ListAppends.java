package io.quorate.store.clients;

import static io.quorate.store.clients.Jetcd.bytes;
import static io.quorate.store.clients.Jetcd.text;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.check.history.Keyword;
import io.quorate.check.txn.Judgement;
import io.quorate.check.txn.Ruling;
import io.quorate.check.txn.Transactions;
import io.quorate.check.txn.Workload;
import io.quorate.check.verdict.Budget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Transactions that read and append to lists, recorded for the checker. Thread-safe. */
final class ListAppends {
  private static final int KEYS_AT_A_TIME = 12;
  private static final int ELEMENTS_PER_KEY = 12;

  /** Reads a list if the element is 0, and otherwise appends it. */
  private record Step(long key, long element) {
    ByteSequence name() {
      return bytes("/list/" + key);
    }

    List<@Nullable Object> recorded(@Nullable List<Long> read) {
      return element == 0
          ? Arrays.asList(new Keyword("r"), key, read)
          : Arrays.asList(new Keyword("append"), key, element);
    }
  }

  private final HistoryRecorder history = new HistoryRecorder();
  private final AtomicLong elements = new AtomicLong();
  private final Queue<Watcher.Change> written = new ConcurrentLinkedQueue<>();

  /** Runs one transaction, and returns whether it has committed. */
  boolean run(int process, KV kv, Random random) throws InterruptedException {
    long firstKey = elements.get() / ELEMENTS_PER_KEY;
    List<Step> steps = new ArrayList<>();
    for (long key :
        random
            .longs(firstKey, firstKey + KEYS_AT_A_TIME)
            .distinct()
            .limit(1 + random.nextInt(3))
            .toArray()) {
      steps.add(new Step(key, random.nextBoolean() ? 0 : elements.incrementAndGet()));
    }
    record(() ->
        history.invoke(
            process,
            "txn",
            steps.stream().map(step -> step.recorded(null)).toList(),
            System.nanoTime()));
    try {
      List<GetResponse> reads = commit(kv, steps);
      if (reads == null) {
        record(() -> history.fail(process, "conflict", System.nanoTime()));
        return false;
      }
      Iterator<GetResponse> next = reads.iterator();
      List<?> results =
          steps.stream()
              .map(step -> step.recorded(step.element == 0 ? list(next.next()) : null))
              .toList();
      record(() -> history.ok(process, results, System.nanoTime()));
      return true;
    } catch (ExecutionException | TimeoutException e) {
      record(() -> history.info(process, e.toString(), System.nanoTime()));
      return false;
    }
  }

  private synchronized void record(Runnable event) {
    event.run();
  }

  /** An append writes a longer list, if the old one is unchanged. Null if one has changed. */
  private @Nullable List<GetResponse> commit(KV kv, List<Step> steps)
      throws InterruptedException, ExecutionException, TimeoutException {
    if (steps.size() == 1 && steps.getFirst().element == 0) {
      return List.of(Jetcd.answer(kv.get(steps.getFirst().name())));
    }
    List<Cmp> unchanged = new ArrayList<>();
    List<Op> operations = new ArrayList<>();
    List<String> puts = new ArrayList<>();
    for (Step step : steps) {
      if (step.element == 0) {
        operations.add(Op.get(step.name(), GetOption.DEFAULT));
        continue;
      }
      GetResponse old = Jetcd.answer(kv.get(step.name()));
      long revision = old.getKvs().stream().mapToLong(KeyValue::getModRevision).sum();
      String value =
          Stream.concat(list(old).stream(), Stream.of(step.element))
              .map(String::valueOf)
              .collect(joining(" "));
      unchanged.add(new Cmp(step.name(), Cmp.Op.EQUAL, CmpTarget.modRevision(revision)));
      operations.add(Op.put(step.name(), bytes(value), PutOption.DEFAULT));
      puts.add(text(step.name()) + "=" + value);
    }
    TxnResponse response =
        Jetcd.answer(
            kv.txn()
                .If(unchanged.toArray(Cmp[]::new))
                .Then(operations.toArray(Op[]::new))
                .commit());
    if (!response.isSucceeded()) {
      return null;
    }
    puts.forEach(put -> written.add(new Watcher.Change(response.getHeader().getRevision(), put)));
    return response.getGetResponses();
  }

  private static List<Long> list(GetResponse response) {
    return response.getKvs().stream()
        .flatMap(kv -> Arrays.stream(text(kv.getValue()).split(" ")))
        .map(Long::valueOf)
        .toList();
  }

  /** The puts that were answered. */
  Collection<Watcher.Change> written() {
    return written;
  }

  synchronized void assertStrictlySerializable() {
    Judgement judgement =
        Transactions.check(history.history(), Workload.LIST_APPEND, Budget.unlimitedTime());
    assertThat(judgement.ruling()).as(judgement.explanation()).isEqualTo(Ruling.VALID);
  }
}
