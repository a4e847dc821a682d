package io.quorate.control.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.base.json.JsonText;
import io.quorate.control.ControlModule;
import io.quorate.control.records.Edit;
import io.quorate.control.records.RecordMap;
import io.quorate.control.store.ControlStore;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The writes of the next commit. They are made in the mirror's own records, so that indexes show
 * them, and are undone before anything else reads those.
 */
@SuppressWarnings("JdkObsolete") // As RecordSet.
final class CommitDraft implements Edit {

  /** Room for the controller's own record. */
  private static final int RESERVED_BYTES = 1_000;

  private static final Pattern KEY = Pattern.compile("[a-z][\\w-]*/.+", Pattern.DOTALL);

  private record Write(String key, @Nullable String before, int bytes) {}

  private final RecordMap records;
  private final List<ControlModule> modules;
  private final ControlLoop loop;
  private final List<Write> writes = new ArrayList<>();

  /** The same writes by key. */
  private final Map<String, Deque<Write>> byKey = new LinkedHashMap<>();

  private long bytes;

  CommitDraft(RecordMap records, List<ControlModule> modules, ControlLoop loop) {
    this.records = records;
    this.modules = modules;
    this.loop = loop;
  }

  boolean isEmpty() {
    return writes.isEmpty();
  }

  int writeCount() {
    return writes.size();
  }

  /** Runs a transaction and lets the modules follow it. If that throws, it leaves no trace. */
  <T> T run(Function<Edit, T> transaction) {
    int start = writes.size();
    try {
      T result = transaction.apply(this);
      for (int i = start; i < writes.size(); i++) {
        Write write = writes.get(i);
        modules.forEach(module -> module.follow(write.key(), write.before(), this));
      }
      return result;
    } catch (RuntimeException e) {
      undoTo(start);
      throw e;
    }
  }

  /** Restores the records, and returns what had become of each key. */
  Map<String, @Nullable String> finish() {
    Map<String, @Nullable String> changes = new LinkedHashMap<>();
    byKey.forEach((key, ofKey) -> {
      if (!Objects.equals(ofKey.getFirst().before(), records.get(key))) {
        changes.put(key, records.get(key));
      }
    });
    undoTo(0);
    return changes;
  }

  private void undoTo(int size) {
    while (writes.size() > size) {
      Write last = writes.removeLast();
      records.set(last.key(), last.before());
      Deque<Write> ofKey = Objects.requireNonNull(byKey.get(last.key()));
      bytes -= ofKey.removeLast().bytes();
      if (ofKey.isEmpty()) {
        byKey.remove(last.key());
      } else {
        bytes += ofKey.getLast().bytes();
      }
    }
  }

  @Override
  public void put(String key, Object fields) {
    if (!(fields instanceof Map || fields instanceof Record)) {
      throw new IllegalArgumentException("the value of " + key + " must be a map or a record");
    }
    write(key, JsonText.write(fields));
  }

  @Override
  public void remove(String key) {
    write(key, null);
  }

  private void write(String key, @Nullable String json) {
    if (!KEY.matcher(key).matches()) {
      throw new IllegalArgumentException("a key has the form collection/id, unlike " + key);
    }
    if (Objects.equals(json, records.get(key))) {
      return;
    }
    int size = key.getBytes(UTF_8).length + (json == null ? 0 : json.getBytes(UTF_8).length);
    Write write = new Write(key, records.set(key, json), size);
    Deque<Write> ofKey = byKey.computeIfAbsent(key, _ -> new ArrayDeque<>(1));
    bytes += size - (ofKey.isEmpty() ? 0 : ofKey.getLast().bytes());
    ofKey.add(write);
    writes.add(write);
    // The last bound ends modules that follow each other in a circle.
    if (byKey.size() >= ControlStore.WRITES_MAX
        || bytes > ControlStore.BYTES_MAX - RESERVED_BYTES
        || writes.size() > 10 * ControlStore.WRITES_MAX) {
      throw new TooLargeException();
    }
  }

  @Override
  public @Nullable String get(String key) {
    return records.get(key);
  }

  @Override
  public SortedMap<String, String> under(String prefix) {
    return records.under(prefix);
  }

  @Override
  public RandomGenerator random() {
    return loop.random();
  }

  @Override
  public long nowMs() {
    return loop.nowMs();
  }
}
