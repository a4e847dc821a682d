package io.quorate.store.clients;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Seeded calls in the notation of {@code Gateway}, on few keys and leases, so that they meet each
 * other. Among more than twelve keys, etcd's sort would not keep the order of equal ones.
 */
final class RandomCalls {

  record Call(String path, String request) {}

  private static final List<String> KEYS = List.of("a", "a/1", "a/2", "b", "b0", "c", "d", "é");

  private final SplittableRandom random;
  private long revision;

  RandomCalls(long seed) {
    this.random = new SplittableRandom(seed);
  }

  /** The next call to a store that is at a revision. */
  Call next(long current) {
    revision = current;
    int kind = random.nextInt(100);
    if (kind < 25) {
      return new Call("kv/put", put());
    } else if (kind < 55) {
      return new Call("kv/range", range());
    } else if (kind < 60) {
      return new Call("kv/deleterange", delete());
    } else if (kind < 92) {
      return new Call("kv/txn", txn(2));
    } else if (kind < 94) {
      return new Call("kv/compaction", object("'revision':" + (current - random.nextInt(-1, 30))));
    } else if (kind < 99) {
      return new Call("lease/grant", object("'TTL':9000", "'ID':" + lease()));
    }
    return new Call("lease/revoke", object("'ID':" + lease()));
  }

  private String put() {
    return object(
        key(),
        sometimes(90, "'value':" + value()),
        sometimes(15, "'lease':" + lease()),
        sometimes(30, "'prev_kv':true"),
        sometimes(4, "'ignore_value':true"),
        sometimes(4, "'ignore_lease':true"));
  }

  private String range() {
    return object(
        key(),
        sometimes(80, rangeEnd()),
        sometimes(50, "'limit':" + random.nextInt(-1, 4)),
        sometimes(25, "'revision':" + revision()),
        sometimes(35, "'sort_order':" + random.nextInt(3)),
        sometimes(60, "'sort_target':" + random.nextInt(5)),
        sometimes(10, "'keys_only':true"),
        sometimes(5, "'count_only':true"),
        sometimes(
            20,
            "'%s_%s_revision':%d".formatted(of("min", "max"), of("mod", "create"), revision())));
  }

  private String delete() {
    return object(key(), sometimes(15, rangeEnd()), sometimes(50, "'prev_kv':true"));
  }

  private String txn(int depth) {
    return object(
        "'compare':" + list(2, this::compare),
        "'success':" + list(3, () -> operation(depth)),
        "'failure':" + list(2, () -> operation(depth)));
  }

  private String compare() {
    return object(
        key(),
        sometimes(20, rangeEnd()),
        "'result':" + random.nextInt(4),
        of(
            "'target':'VERSION','version':" + random.nextInt(3),
            "'target':'CREATE','create_revision':" + revision(),
            "'target':'MOD','mod_revision':" + revision(),
            "'target':'VALUE','value':" + value(),
            "'target':'LEASE','lease':" + random.nextInt(3)));
  }

  private String operation(int depth) {
    return object(
        switch (random.nextInt(depth > 0 ? 8 : 7)) {
          case 0, 1, 2 -> "'request_range':" + range();
          case 3, 4, 5 -> "'request_put':" + put();
          case 6 -> "'request_delete_range':" + delete();
          default -> "'request_txn':" + txn(depth - 1);
        });
  }

  private String key() {
    return sometimes(99, "'key':<" + KEYS.get(random.nextInt(KEYS.size())) + ">");
  }

  private String rangeEnd() {
    return "'range_end':<" + of("\0", "\0", "a0", "b", "c", "z") + ">";
  }

  private String value() {
    return "<" + of("", "x", "y", "z") + ">";
  }

  private int lease() {
    return random.nextInt(1, 4);
  }

  private long revision() {
    return random.nextInt(4) == 0 ? random.nextInt(-2, 2) : revision - random.nextInt(-1, 12);
  }

  private String sometimes(int percent, String field) {
    return random.nextInt(100) < percent ? field : "";
  }

  private String of(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private String list(int lengthMax, Supplier<String> item) {
    return Stream.generate(item)
        .limit(random.nextInt(lengthMax + 1))
        .collect(joining(",", "[", "]"));
  }

  private static String object(String... fields) {
    return Stream.of(fields).filter(field -> !field.isEmpty()).collect(joining(",", "{", "}"));
  }
}
