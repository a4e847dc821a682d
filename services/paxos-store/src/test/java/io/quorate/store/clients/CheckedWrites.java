package io.quorate.store.clients;

import static io.quorate.store.clients.Jetcd.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.options.PutOption;
import io.grpc.Status;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Puts values of all sizes, and notices a lost write: each put returns the value that it replaces,
 * which must be the last one that was confirmed, or a later one whose outcome is unknown.
 */
final class CheckedWrites {

  static final String PREFIX = "/checked/";
  static final int KEYS = 200;

  private static final int VALUE_BYTES_MAX = 1_500 << 10;
  private static final PutOption WITH_PREVIOUS = PutOption.builder().withPrevKV().build();

  /** A value is its number, and so many bytes of the noise. The number 0 is a missing key. */
  private record Value(int number, int length) {}

  private final Random random;
  private final byte[] noise = new byte[2 * VALUE_BYTES_MAX];
  private final List<Set<Value>> possible = new ArrayList<>();
  private final Map<String, Integer> outcomes = new TreeMap<>();
  private int written;

  CheckedWrites(long seed) {
    random = new Random(seed);
    random.nextBytes(noise);
    for (int key = 0; key < KEYS; key++) {
      possible.add(new HashSet<>(Set.of(new Value(0, 0))));
    }
  }

  /** How often each has been the end of a put. */
  Map<String, Integer> outcomes() {
    return outcomes;
  }

  /** Puts to different keys at once, and returns the outcomes. */
  List<String> put(KV store, int count) {
    int first = random.nextInt(KEYS);
    return IntStream.range(first, first + count)
        .mapToObj(key -> putOne(store, key % KEYS))
        .toList()
        .stream()
        .map(CompletableFuture::join)
        .toList();
  }

  private CompletableFuture<String> putOne(KV store, int key) {
    int length =
        random.nextInt(4) == 0
            ? random.nextInt(VALUE_BYTES_MAX)
            : (int) Math.pow(VALUE_BYTES_MAX, random.nextDouble()) - 1;
    Value value = new Value(++written, length);
    return store
        .put(bytes(PREFIX + key), ByteSequence.from(content(value)), WITH_PREVIOUS)
        .handle((done, failure) ->
            failure == null
                ? confirmed(key, value, done.hasPrevKv() ? done.getPrevKv() : null)
                : failed(key, value, Status.fromThrowable(failure)));
  }

  private byte[] content(Value value) {
    return ByteBuffer.allocate(Integer.BYTES + value.length())
        .putInt(value.number())
        .put(noise, value.number() % VALUE_BYTES_MAX, value.length())
        .array();
  }

  private synchronized String confirmed(int key, Value value, @Nullable KeyValue previous) {
    check(key, previous);
    possible.set(key, new HashSet<>(Set.of(value)));
    return counted("OK");
  }

  /** A refusal promises that nothing was written. */
  private synchronized String failed(int key, Value value, Status status) {
    if (status.getCode() != Status.Code.RESOURCE_EXHAUSTED) {
      possible.get(key).add(value);
    }
    return counted(status.getCode() + ": " + status.getDescription());
  }

  private String counted(String outcome) {
    outcomes.merge(outcome, 1, Integer::sum);
    return outcome;
  }

  private synchronized void check(int key, @Nullable KeyValue found) {
    Value value = new Value(0, 0);
    if (found != null) {
      byte[] bytes = found.getValue().getBytes();
      value = new Value(ByteBuffer.wrap(bytes).getInt(), bytes.length - Integer.BYTES);
      assertThat(Arrays.equals(bytes, content(value)))
          .as("%s of key %d is intact", value, key)
          .isTrue();
    }
    assertThat(possible.get(key)).as("what key %d may be", key).contains(value);
  }

  void checkAll(KV store) {
    for (int key = 0; key < KEYS; key++) {
      List<KeyValue> found = store.get(bytes(PREFIX + key)).join().getKvs();
      check(key, found.isEmpty() ? null : found.getFirst());
    }
  }
}
