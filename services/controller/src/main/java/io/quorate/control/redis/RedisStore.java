package io.quorate.control.redis;

import io.quorate.control.store.BlockingStore;
import io.quorate.control.store.StoreRefusedException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.params.XReadParams;
import redis.clients.jedis.resps.StreamEntry;

/**
 * A counter for the revision, a hash of the records, and a stream of the latest commits, whose ids
 * are their revisions. A script changes them at once.
 */
final class RedisStore extends BlockingStore {

  static final int BLOCK_MS = 5_000;

  private static final int HISTORY = 1_000;
  private static final int COMMITS_PER_ANSWER = 100;

  private static final int RECORDS_PER_PAGE = 2_000;

  /** How Redis's answers begin if it will not write. */
  private static final Pattern REFUSAL =
      Pattern.compile("\\b(OOM|MISCONF|READONLY|NOPERM|NOREPLICAS)\\b");

  private static final Pattern NO_CONFIG = Pattern.compile("NOPERM|unknown (sub)?command");

  private static final List<Map.Entry<String, String>> SYNCED =
      List.of(
          Map.entry("appendonly", "yes"),
          Map.entry("appendfsync", "always"),
          Map.entry("no-appendfsync-on-rewrite", "no"));

  /**
   * The arguments are the revision before, the one after, the writes as JSON, the history's length,
   * and whether {@code maxmemory} may be exceeded. A script is not undone, so Redis checks its
   * memory only at the first write; if that is a deletion, all writes are allowed.
   */
  private static final String COMMIT =
      """
      if (redis.call('GET', KEYS[1]) or '0') ~= ARGV[1] then return 0 end
      local writes = cjson.decode(ARGV[3])
      if ARGV[5] == 'true' then redis.call('HDEL', KEYS[2], '') end
      redis.call('XADD', KEYS[3], 'MAXLEN', ARGV[4], ARGV[2] .. '-0', 'writes', ARGV[3])
      for key, value in pairs(writes) do
        if value == cjson.null then
          redis.call('HDEL', KEYS[2], key)
        else
          redis.call('HSET', KEYS[2], key, value)
        end
      end
      redis.call('SET', KEYS[1], ARGV[2])
      return 1
      """;

  private final UnifiedJedis redis;
  private final String revisionKey;
  private final String recordsKey;
  private final String streamKey;
  private final List<String> keys;

  RedisStore(UnifiedJedis redis, String prefix) {
    this.redis = redis;
    this.revisionKey = prefix + "revision";
    this.streamKey = prefix + "commits";
    this.recordsKey = prefix + "records";
    this.keys = List.of(revisionKey, recordsKey, streamKey);
  }

  /** Why Redis may lose a write that it has acknowledged; an address could then be given twice. */
  Optional<String> risk() {
    Map<String, String> settings = new TreeMap<>();
    try {
      settings.putAll(redis.configGet("*append*"));
      settings.putAll(redis.configGet("maxmemory*"));
    } catch (JedisDataException e) {
      if (!NO_CONFIG.matcher(String.valueOf(e.getMessage())).find()) {
        throw e;
      }
      return Optional.of("Redis does not say whether it syncs its writes; allow CONFIG GET");
    }
    // The other policies evict only keys that expire.
    boolean evicts =
        settings.getOrDefault("maxmemory-policy", "").startsWith("allkeys")
            && !"0".equals(settings.get("maxmemory"));
    return Stream.concat(
            SYNCED.stream().filter(each -> !each.getValue().equals(settings.get(each.getKey()))),
            Stream.of(Map.entry("maxmemory-policy", "noeviction")).filter(_ -> evicts))
        .map(each -> each.getKey() + " to " + each.getValue())
        .reduce((one, other) -> one + ", and " + other)
        .map(changes -> "Redis may lose a write that it has acknowledged; set " + changes);
  }

  /** Pages may be of different revisions, so the commits made meanwhile are applied to them. */
  @Override
  protected Contents readNow() throws IOException {
    long revision = revisionNow();
    Map<String, String> values = new TreeMap<>();
    ScanParams size = new ScanParams().count(RECORDS_PER_PAGE);
    String cursor = ScanParams.SCAN_POINTER_START;
    do {
      var page = redis.hscan(recordsKey, cursor, size);
      page.getResult().forEach(each -> values.put(each.getKey(), each.getValue()));
      cursor = page.getCursor();
    } while (!cursor.equals(ScanParams.SCAN_POINTER_START));
    long latest = revisionNow();
    while (revision < latest) {
      List<StreamEntry> entries =
          redis.xrange(
              streamKey,
              new StreamEntryID(revision + 1, 0),
              new StreamEntryID(latest, 0),
              COMMITS_PER_ANSWER);
      if (entries.isEmpty() || entries.getFirst().getID().getTime() != revision + 1) {
        throw new IOException("more than " + HISTORY + " commits were made during one read");
      }
      for (StreamEntry each : entries) {
        commit(each).writes().forEach((key, value) -> values.compute(key, (_, _) -> value));
        revision++;
      }
    }
    return new Contents(revision, values);
  }

  @Override
  public CompletableFuture<Optional<String>> get(String key) {
    return callBlocking(() -> Optional.ofNullable(redis.hget(recordsKey, key)));
  }

  @Override
  protected long revisionNow() {
    return Long.parseLong(Objects.requireNonNullElse(redis.get(revisionKey), "0"));
  }

  @Override
  protected boolean commitNow(Commit commit) throws StoreRefusedException {
    return write(commit, false);
  }

  @Override
  public CompletableFuture<Boolean> commitFromReserve(Commit commit) {
    return callBlocking(() -> write(commit, true));
  }

  private boolean write(Commit commit, boolean mayExceedMemory) throws StoreRefusedException {
    Optional<String> risk = risk(); // Redis may have been restarted with other settings.
    if (risk.isPresent()) {
      throw new StoreRefusedException(risk.get(), null);
    }
    List<String> arguments =
        List.of(
            Long.toString(commit.revision() - 1),
            Long.toString(commit.revision()),
            commit.json(),
            Integer.toString(HISTORY),
            Boolean.toString(mayExceedMemory));
    try {
      return redis.eval(COMMIT, keys, arguments).equals(1L);
    } catch (JedisDataException e) {
      String message = String.valueOf(e.getMessage());
      if (REFUSAL.matcher(message).find()) {
        throw new StoreRefusedException(message, e);
      }
      throw e;
    }
  }

  @Override
  protected List<Commit> awaitCommits(long after) throws InterruptedException {
    XReadParams blocking = XReadParams.xReadParams().block(BLOCK_MS).count(COMMITS_PER_ANSWER);
    while (!Thread.interrupted()) {
      var streams = redis.xread(blocking, Map.of(streamKey, new StreamEntryID(after, 0)));
      if (streams != null && !streams.isEmpty()) {
        List<Commit> commits =
            streams.getFirst().getValue().stream().map(RedisStore::commit).toList();
        return commits.getFirst().revision() == after + 1 ? commits : List.of();
      }
    }
    throw new InterruptedException("the watch was abandoned");
  }

  private static Commit commit(StreamEntry entry) {
    return Commit.parse(
        entry.getID().getTime(), Objects.requireNonNull(entry.getFields().get("writes")));
  }

  @Override
  protected void closeClient() {
    redis.close();
  }
}
