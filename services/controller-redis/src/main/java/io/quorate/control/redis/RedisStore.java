package io.quorate.control.redis;

import io.quorate.control.store.BlockingStore;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.params.XReadParams;
import redis.clients.jedis.resps.StreamEntry;

/**
 * A counter for the revision, a hash of the records, and a stream of the latest commits, whose ids
 * are their revisions. Scripts read and change them at once.
 */
final class RedisStore extends BlockingStore {

  static final int BLOCK_MS = 5_000;

  private static final int HISTORY = 1_000;
  private static final int COMMITS_PER_ANSWER = 100;

  private static final String READ =
      "return {redis.call('GET', KEYS[1]) or '0', redis.call('HGETALL', KEYS[2])}";

  /**
   * The arguments are the revision before, the one after, the writes as JSON, and the history's
   * length. A script is not undone, so the one call that may fail, for lack of memory, is the
   * first.
   */
  private static final String COMMIT =
      """
      if (redis.call('GET', KEYS[1]) or '0') ~= ARGV[1] then return 0 end
      local writes = cjson.decode(ARGV[3])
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
  private final String streamKey;
  private final List<String> keys;

  RedisStore(UnifiedJedis redis, String prefix) {
    this.redis = redis;
    this.revisionKey = prefix + "revision";
    this.streamKey = prefix + "commits";
    this.keys = List.of(revisionKey, prefix + "records", streamKey);
  }

  @Override
  protected Contents readNow() {
    List<?> answer = (List<?>) redis.eval(READ, keys, List.of());
    List<?> pairs = (List<?>) answer.get(1);
    Map<String, String> values = new TreeMap<>();
    for (int i = 0; i < pairs.size(); i += 2) {
      values.put((String) pairs.get(i), (String) pairs.get(i + 1));
    }
    return new Contents(Long.parseLong((String) answer.getFirst()), values);
  }

  @Override
  protected long revisionNow() {
    return Long.parseLong(Objects.requireNonNullElse(redis.get(revisionKey), "0"));
  }

  @Override
  protected boolean commitNow(Commit commit) {
    List<String> arguments =
        List.of(
            Long.toString(commit.revision() - 1),
            Long.toString(commit.revision()),
            commit.json(),
            Integer.toString(HISTORY));
    return redis.eval(COMMIT, keys, arguments).equals(1L);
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
