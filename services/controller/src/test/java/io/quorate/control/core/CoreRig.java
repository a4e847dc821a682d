package io.quorate.control.core;

import io.quorate.base.random.SeededRandom;
import io.quorate.control.ControlModule;
import io.quorate.control.Stage;
import io.quorate.control.inventory.Binding;
import io.quorate.control.inventory.Bindings;
import io.quorate.control.records.RecordSet;
import io.quorate.control.store.ControlStore;
import io.quorate.control.store.ControlStore.Commit;
import io.quorate.control.store.ControlStore.Contents;
import io.quorate.control.store.StoreRefusedException;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Controllers on one store in memory, in virtual time. Each call to the store takes 1 ms. */
@SuppressWarnings({"JdkObsolete", "UndefinedEquals"}) // As RecordSet; a watch is only itself.
final class CoreRig {

  private record Task(long atNs, long order, Runnable run) {}

  /** Gives each bound port one flow. */
  record PortFlows() implements ControlModule, SwitchApp<SwitchApp.NoConfig> {
    @Override
    public List<Stage> stages() {
      return List.of(Stage.of("ports", this));
    }

    @Override
    public void entries(Table own, SwitchView now, NoConfig config) {
      own.forEachStored(
          Binding.BY_SWITCH.prefix(now.name()),
          (_, id) -> {
            if (now.store().containsKey("poison/" + id)) {
              throw new IllegalArgumentException("port " + id + " is poisoned; cure it");
            }
            String json = now.store().get(Binding.key(id));
            int ofport =
                json == null ? 0 : RecordSet.parse(Binding.class, json).ofport(now.store()::get);
            if (ofport > 0) {
              own.add(100, "in_port=" + ofport, "drop");
            }
          });
    }
  }

  private final Queue<Task> tasks =
      new PriorityQueue<>(Comparator.comparingLong(Task::atNs).thenComparingLong(Task::order));
  private final SeededRandom random = new SeededRandom(1);
  final Map<String, String> values = new TreeMap<>();
  final List<Commit> commits = new ArrayList<>();

  /** Watches cannot start before this revision. */
  long compacted;

  /** It refuses ordinary commits. */
  boolean isFull;

  /** While it is full, it takes more than removals from its reserve. */
  boolean hasReserve;

  /** It makes the next commit that it refuses, as etcd does with the one that fills it. */
  boolean makesRefusedCommit;

  private long nowNs;
  private long order;

  void run(Duration time) {
    long endNs = nowNs + time.toNanos();
    while (!tasks.isEmpty() && tasks.element().atNs() <= endNs) {
      Task next = tasks.remove();
      nowNs = next.atNs();
      next.run().run();
    }
    nowNs = endNs;
  }

  void runSeconds(int seconds) {
    run(Duration.ofSeconds(seconds));
  }

  /** Long enough for anything that waits for no timer. */
  void settle() {
    run(Duration.ofMillis(100));
  }

  void later(Duration delay, Runnable task) {
    tasks.add(new Task(nowNs + delay.toNanos(), order++, task));
  }

  Member start(String name) {
    Member member = new Member(name);
    var _ = member.core.start();
    settle();
    return member;
  }

  /** One controller, with its thread and its connection to the store. */
  final class Member implements ControlLoop, ControlStore {
    final ControlCore core;
    final List<String> log = new ArrayList<>();
    boolean isDead;
    boolean isCutOff;
    boolean losesAnswers;
    boolean isWatchSilent;
    int writesMax = Integer.MAX_VALUE;
    int reads;
    Duration readTime = Duration.ZERO;
    private CompletableFuture<List<Commit>> watch = new CompletableFuture<>();

    private Member(String name) {
      core = new ControlCore(name, List.of(new PortFlows()), this, this);
    }

    CompletableFuture<Boolean> put(String key, String field, Object value) {
      return core.transact(edit -> {
        edit.put(key, Map.of(field, value));
        return true;
      });
    }

    CompletableFuture<Boolean> remove(String key) {
      return core.transact(edit -> {
        edit.remove(key);
        return true;
      });
    }

    String status(String portId) {
      return Bindings.status(core.records(), portId);
    }

    @Override
    public void execute(Runnable task) {
      after(Duration.ZERO, task);
    }

    @Override
    public void after(Duration delay, Runnable task) {
      later(
          delay,
          () -> {
            if (!isDead) {
              task.run();
            }
          });
    }

    @Override
    public long nowNs() {
      return nowNs;
    }

    @Override
    public long nowMs() {
      return nowNs / 1_000_000;
    }

    @Override
    public RandomGenerator random() {
      return random;
    }

    @Override
    public void report(String line) {
      log.add(line);
    }

    private <T> CompletableFuture<T> call(Supplier<T> atStore) {
      CompletableFuture<T> answer = new CompletableFuture<>();
      later(
          Duration.ofMillis(1),
          () -> {
            T value = isCutOff ? null : atStore.get();
            if (value == null || losesAnswers) {
              answer.completeExceptionally(new IOException("no route"));
            } else {
              answer.complete(value);
            }
          });
      return answer;
    }

    @Override
    public CompletableFuture<Contents> read() {
      reads++;
      if (readTime.isZero()) {
        return call(() -> new Contents(commits.size(), new TreeMap<>(values)));
      }
      Contents contents = new Contents(commits.size(), new TreeMap<>(values));
      CompletableFuture<Contents> slow = new CompletableFuture<>();
      later(readTime, () -> slow.complete(contents));
      return slow;
    }

    @Override
    public CompletableFuture<Optional<String>> get(String key) {
      return call(() -> Optional.ofNullable(values.get(key)));
    }

    @Override
    public CompletableFuture<Long> revision() {
      return call(() -> (long) commits.size());
    }

    @Override
    public CompletableFuture<Boolean> commit(Commit commit) {
      if (!isFull) {
        return write(commit);
      }
      boolean isMade = makesRefusedCommit;
      makesRefusedCommit = false;
      return (isMade ? write(commit) : call(() -> true))
          .thenCompose(
              _ -> CompletableFuture.failedFuture(new StoreRefusedException("no space", null)));
    }

    @Override
    public CompletableFuture<Boolean> commitFromReserve(Commit commit) {
      return hasReserve || commit.writes().values().stream().allMatch(Objects::isNull)
          ? write(commit)
          : commit(commit);
    }

    private CompletableFuture<Boolean> write(Commit commit) {
      if (commit.writes().size() > writesMax) {
        return CompletableFuture.failedFuture(new IOException("the request is too large"));
      }
      return call(() -> {
        if (commit.revision() != commits.size() + 1) {
          return false;
        }
        commit.writes().forEach((key, value) -> values.compute(key, (_, _) -> value));
        return commits.add(commit);
      });
    }

    @Override
    public CompletableFuture<List<Commit>> watch(long after) {
      watch = new CompletableFuture<>();
      poll(watch, after);
      return watch;
    }

    private void poll(CompletableFuture<List<Commit>> asked, long revision) {
      after(
          Duration.ofMillis(1),
          () -> {
            if (!isCutOff && !isWatchSilent && revision < commits.size()) {
              asked.complete(
                  revision < compacted
                      ? List.of()
                      : List.copyOf(commits.subList((int) revision, commits.size())));
            } else if (asked.equals(watch)) {
              poll(asked, revision);
            }
          });
    }

    @Override
    public void close() {}
  }
}
