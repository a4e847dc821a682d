package io.quorate.simulations.store;

import io.quorate.base.random.SeededRandom;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.client.RequestSource;
import java.util.List;
import java.util.StringJoiner;

/**
 * Draws the requests of one client. They name revisions around the latest that it has seen, so that
 * some are compacted and some lie in the future.
 */
final class StoreClient implements RequestSource {
  /** The store's clock is this much faster than virtual time, so that leases end in short runs. */
  static final int CLOCK_SPEED = 20;

  private static final int KEYS_MIN = 3;
  private static final int KEYS_MAX = 20;
  private static final int OPERATIONS_MAX = KEYS_MIN;
  private static final int RANGE_KEYS_MAX = 4;
  private static final int REVISIONS_BACK = 10;
  private static final int LEASES = 3;
  private static final int VALUES = 1_000;
  private static final long NS_PER_MS = 1_000_000;
  private static final List<String> RELATIONS = List.of(" = ", " != ", " < ", " > ");

  private final SeededRandom random;
  private final int keys;
  private final int readPercent;
  private long revision = 1;
  private long timeMs;

  StoreClient(Workload workload, boolean onlyReads, SeededRandom random) {
    this.random = random;
    this.keys = Math.clamp(workload.keys(), KEYS_MIN, KEYS_MAX);
    this.readPercent = onlyReads ? 100 : workload.readPercent();
  }

  /** The log of switches has no time, so a command carries that of the client's last answer. */
  @Override
  public Request next() {
    if (random.nextInt(100) >= readPercent) {
      return listed(command() + " at " + timeMs);
    }
    return listed(random.nextInt(3) == 0 ? "get events " + keys() + " rev " + revision() : get());
  }

  @Override
  public Request listed(String command) {
    return new Request(OwnService.REQUEST, null, command, command, true);
  }

  @Override
  public boolean answered(String answer, HistoryRecorder history, int process, long nowNs) {
    history.ok(process, answer, nowNs);
    saw(answer);
    timeMs = nowNs * CLOCK_SPEED / NS_PER_MS;
    return true;
  }

  void saw(String answer) {
    revision = Math.max(revision, AnswerText.revision(answer));
  }

  /** A request that may change the store. */
  String command() {
    return switch (random.nextInt(16)) {
      case 0, 1, 2, 3 -> put(random.nextInt(keys));
      case 4, 5 -> "del " + keys();
      case 6 -> "compact " + revision();
      case 7, 8 -> "grant " + lease() + " " + (1 + random.nextInt(4));
      case 9 -> "renew " + lease();
      case 10 -> (random.nextInt(4) == 0 ? "revoke " : "renew ") + lease();
      default -> "if " + compares() + "then " + operations() + " else " + operations();
    };
  }

  String get() {
    return "get "
        + keys()
        + (random.nextInt(4) == 0 ? " rev " + revision() : "")
        + (random.nextInt(3) == 0 ? " limit " + (1 + random.nextInt(2)) : "");
  }

  /** A single key, or a range. */
  String keys() {
    int first = random.nextInt(keys);
    int width = random.nextInt(RANGE_KEYS_MAX + 1);
    return width == 0 ? key(first) : key(first) + ".." + key(first + width);
  }

  private String put(int key) {
    String lease = random.nextInt(4) == 0 ? " lease " + lease() : "";
    return "put " + key(key) + " " + random.nextInt(VALUES) + lease;
  }

  private String compares() {
    StringBuilder compares = new StringBuilder();
    for (int left = random.nextInt(3); left > 0; left--) {
      String subject = key(random.nextInt(keys)) + RELATIONS.get(random.nextInt(RELATIONS.size()));
      compares.append(
          switch (random.nextInt(5)) {
            case 0 -> "mod " + subject + revision();
            case 1 -> "create " + subject + revision();
            case 2 -> "version " + subject + random.nextInt(3);
            case 3 -> "lease " + subject + lease();
            default -> "value " + subject + random.nextInt(VALUES);
          });
      compares.append(' ');
    }
    return compares.toString();
  }

  /** Each writes another key, as etcd requires. */
  private String operations() {
    StringJoiner operations = new StringJoiner(" and ");
    int first = random.nextInt(keys);
    for (int i = random.nextInt(OPERATIONS_MAX); i >= 0; i--) {
      int key = (first + i) % keys;
      operations.add(
          switch (random.nextInt(5)) {
            case 0, 1 -> put(key);
            case 2 -> "del " + key(key);
            default -> get();
          });
    }
    return operations.toString();
  }

  private static String key(int number) {
    return Character.toString('a' + number);
  }

  private long revision() {
    return Math.max(1, revision + 2 - random.nextInt(REVISIONS_BACK));
  }

  private int lease() {
    return 1 + random.nextInt(LEASES);
  }
}
