package io.quorate.store.keys;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import io.quorate.fixture.Rounds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A keyspace against a model that keeps a whole copy of the keys for each revision. */
final class KeyspaceTest {

  private final NavigableMap<Long, NavigableMap<String, String>> copies = new TreeMap<>();
  private Keyspace keys = Keyspace.EMPTY;

  KeyspaceTest() {
    copies.put(1L, new TreeMap<>());
  }

  static IntStream seeds() {
    return IntStream.range(0, Rounds.of(10));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyRevisionReadsAsItWasWhateverHappensLater(int seed) throws IOException {
    Random random = new Random(seed);
    int distinct = seed % 2 == 0 ? 900 : 12;
    Keyspace frozen = keys;
    for (int step = 0; step < 250; step++) {
      int choice = random.nextInt(20);
      if (choice == 0 && keys.compacted() < keys.revision()) {
        keys =
            keys.compact(random.nextLong(Math.max(1, keys.compacted() + 1), keys.revision() + 1));
      } else if (choice == 1) {
        keys = reloaded(keys);
      } else if (choice == 2) {
        frozen = keys;
      } else if (choice == 3) {
        keys.put(bytes("dropped"), bytes(""), 0, keys.revision() + 1);
      } else {
        commit(random, distinct);
      }
      check(keys, random, distinct);
      check(frozen, random, distinct);
    }
    Keyspace again = reloaded(keys);
    assertThat(again.bytes()).isEqualTo(keys.bytes());
    assertThat(again.digest(keys.revision())).isEqualTo(keys.digest(keys.revision()));
    assertThat(saved(again)).isEqualTo(saved(keys));
  }

  /** One revision, in which a key may also be put and deleted. */
  private void commit(Random random, int distinct) {
    long at = keys.revision() + 1;
    NavigableMap<String, String> copy = new TreeMap<>(copies.lastEntry().getValue());
    for (int left = random.nextInt(1, 25); left > 0; left--) {
      int number = random.nextInt(distinct);
      if (random.nextInt(15) > 0) {
        String value = "v" + random.nextInt();
        keys = keys.put(bytes(key(number)), bytes(value), 0, at);
        copy.put(key(number), value);
      } else {
        String end = key(number + (random.nextInt(20) == 0 ? distinct : random.nextInt(1, 9)));
        List<KeyVersion> found = new ArrayList<>();
        keys.range(range(key(number), end), keys.revision()).forEach(found::add);
        keys = keys.delete(found, at);
        copy.subMap(key(number), end).clear();
      }
    }
    copies.put(keys.revision(), copy);
  }

  private void check(Keyspace view, Random random, int distinct) {
    long at = random.nextLong(Math.max(1, view.compacted()), view.revision() + 1);
    int first = random.nextInt(distinct);
    String end = key(first + random.nextInt(distinct));
    var expected = copies.floorEntry(at).getValue().subMap(key(first), end);
    List<String> found = new ArrayList<>();
    for (KeyVersion each : view.range(range(key(first), end), at)) {
      found.add(new String(each.key(), UTF_8) + "=" + each.value().toStringUtf8());
    }

    assertThat(found).isEqualTo(expected.entrySet().stream().map(Object::toString).toList());
    assertThat(view.count(range(key(first), end), at)).isEqualTo(expected.size());
  }

  /** Many are the beginning of another, or differ from it only in zeros or in a late byte. */
  @ParameterizedTest
  @MethodSource("seeds")
  void keysAreFoundAndOrderedByAllTheirBytes(int seed) {
    Random random = new Random(seed);
    byte[] alphabet = {0, 0, 0, 1, -128, -1};
    TreeSet<byte[]> expected = new TreeSet<>(Arrays::compareUnsigned);
    for (int step = 0; step < 2_000; step++) {
      byte[] key = new byte[random.nextInt(1, 14)];
      for (int at = 0; at < key.length; at++) {
        key[at] = alphabet[random.nextInt(alphabet.length)];
      }
      assertThat(keys.get(key) != null).isEqualTo(expected.contains(key));
      keys = keys.put(key, key, 0, keys.revision() + 1);
      expected.add(key);
    }

    assertThat(keys.range(KeyRange.ALL, keys.revision()))
        .extracting(each -> ByteString.copyFrom(each.key()))
        .isEqualTo(expected.stream().map(ByteString::copyFrom).toList());
  }

  @Test
  void deletingAndCompactingGivesAllMemoryBack() {
    for (int i = 0; i < 3_000; i++) {
      keys = keys.put(bytes(key(i)), new byte[1_000], 0, keys.revision() + 1);
    }
    List<KeyVersion> all = new ArrayList<>();
    keys.range(KeyRange.ALL, keys.revision()).forEach(all::add);
    keys = keys.delete(all, keys.revision() + 1);

    Keyspace withTombstones = keys.compact(keys.revision());
    assertThat(withTombstones.changes(keys.revision(), keys.revision())).hasSize(3_000);
    assertThat(withTombstones.bytes()).isLessThan(3_000 * 200);
    assertThat(withTombstones.compact(keys.revision() + 1).bytes()).isZero();
  }

  @Test
  void aCountLooksAtFewKeysEvenInThePast() {
    for (int i = 0; i < 9_000; i++) {
      keys = keys.put(bytes(key(i)), bytes(""), 0, 2);
    }
    keys = keys.put(bytes(key(4_000) + "x"), bytes(""), 0, 3);
    List<KeyVersion> asked = new ArrayList<>();

    long count =
        keys.index()
            .count(range(key(7), key(8_007)), 2, each -> asked.add(each) && each.revision() <= 2);

    assertThat(count).isEqualTo(8_000);
    assertThat(asked).hasSizeLessThan(50);
  }

  private static String key(int number) {
    return "k" + (10_000 + number);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }

  private static KeyRange range(String from, String to) {
    return KeyRange.of(ByteString.copyFromUtf8(from), ByteString.copyFromUtf8(to));
  }

  private static byte[] saved(Keyspace keys) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    CodedOutputStream out = CodedOutputStream.newInstance(bytes);
    KeyspaceCodec.write(keys, out);
    out.flush();
    return bytes.toByteArray();
  }

  private static Keyspace reloaded(Keyspace keys) throws IOException {
    return KeyspaceCodec.read(CodedInputStream.newInstance(saved(keys)));
  }
}
