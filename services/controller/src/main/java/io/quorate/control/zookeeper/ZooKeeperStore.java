package io.quorate.control.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.control.store.BlockingStore;
import io.quorate.control.store.StoreRefusedException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * ZooKeeper neither reads many nodes at one moment nor tells a watcher what has changed, so the
 * store is a log with snapshots. All but the numbers is gzipped JSON.
 *
 * <pre>
 * ROOT              the revision
 * ROOT/commits/N    a commit; it can be created only while N-1 is there, and N is not
 * ROOT/snapshots/N  the number of its pieces, once they are all there
 * ROOT/snapshots/N/I
 * </pre>
 */
final class ZooKeeperStore extends BlockingStore {

  private static final int COMMITS_PER_SNAPSHOT = 500;
  private static final int COMMITS_PER_ANSWER = 100;

  /** Before compression, and well below the megabyte that a node may have. */
  private static final int PIECE_CHARS = 300_000;

  private static final int READS_AT_A_TIME = 100;

  private static final byte[] EMPTY = {};

  private final ZooKeeperSession session;
  private final String root;
  private final String commits;
  private final String snapshots;
  private volatile Consumer<String> log = _ -> {};

  /** One object for all watches, so that the client keeps it only once. */
  private final Semaphore news = new Semaphore(0);

  private final Watcher watcher = _ -> news.release();

  ZooKeeperStore(ZooKeeperSession session, String root) {
    this.session = session;
    this.root = root;
    this.commits = root + "/commits";
    this.snapshots = root + "/snapshots";
  }

  @Override
  public void reportTo(Consumer<String> operator) {
    log = operator;
  }

  @Override
  protected long revisionNow() throws IOException, InterruptedException, KeeperException {
    ZooKeeper client = session.client();
    // A server other than the leader may be behind.
    client.sync(root);
    byte[] revision = data(root);
    if (revision != null) {
      return number(revision);
    }
    try {
      client.multi(
          List.of(
              create(root, digits(0)),
              create(commits, EMPTY),
              create(commits + "/0", EMPTY),
              create(snapshots, EMPTY),
              create(snapshots + "/0", digits(0))));
      return 0;
    } catch (KeeperException.NodeExistsException _) {
      return revisionNow();
    }
  }

  @Override
  protected Contents readNow() throws IOException, InterruptedException, KeeperException {
    try {
      return contentsAt(revisionNow());
    } catch (KeeperException.NoNodeException e) {
      // If later snapshots have replaced ours, the next read succeeds.
      throw new IOException(e.getPath() + " is missing; if this lasts, restore a backup", e);
    }
  }

  private Contents contentsAt(long revision)
      throws IOException, InterruptedException, KeeperException {
    ZooKeeper client = session.client();
    long start = latestSnapshot(revision);
    String snapshot = snapshots + "/" + start;
    List<String> paths = new ArrayList<>();
    LongStream.range(0, number(client.getData(snapshot, false, null)))
        .forEach(piece -> paths.add(snapshot + "/" + piece));
    LongStream.rangeClosed(start + 1, revision).forEach(each -> paths.add(commits + "/" + each));
    Map<String, String> values = new TreeMap<>();
    for (int i = 0; i < paths.size(); i += READS_AT_A_TIME) {
      for (byte[] data : all(paths.subList(i, Math.min(paths.size(), i + READS_AT_A_TIME)))) {
        decode(revision, data)
            .writes()
            .forEach((key, value) -> values.compute(key, (_, _) -> value));
      }
    }
    return new Contents(revision, values);
  }

  /** Reads nodes in one round trip. If the connection is lost, the client fails each read. */
  private List<byte[]> all(List<String> paths)
      throws IOException, InterruptedException, KeeperException {
    @SuppressWarnings("ArrayRecordComponent")
    record Answer(int code, byte[] data) {}
    ZooKeeper client = session.client();
    BlockingQueue<Answer> answers = new LinkedBlockingQueue<>();
    for (String path : paths) {
      client.getData(
          path, false, (code, _, _, data, _) -> answers.add(new Answer(code, data)), null);
    }
    List<byte[]> found = new ArrayList<>();
    for (String path : paths) {
      Answer answer = answers.take();
      if (answer.code() != KeeperException.Code.OK.intValue()) {
        throw KeeperException.create(KeeperException.Code.get(answer.code()), path);
      }
      found.add(answer.data());
    }
    return found;
  }

  /** The last whole snapshot up to a revision; -1 if there is none. */
  private long latestSnapshot(long revision)
      throws IOException, InterruptedException, KeeperException {
    for (long each : children(snapshots).reversed()) {
      byte[] pieces = each <= revision ? data(snapshots + "/" + each) : null;
      if (pieces != null && pieces.length > 0) {
        return each;
      }
    }
    return -1;
  }

  @Override
  protected boolean commitNow(Commit commit)
      throws IOException, InterruptedException, KeeperException {
    long revision = commit.revision();
    if (revision == 1) {
      var _ = revisionNow();
    }
    try {
      session
          .client()
          .multi(
              List.of(
                  Op.check(commits + "/" + (revision - 1), -1),
                  create(commits + "/" + revision, encode(commit.writes())),
                  Op.setData(root, digits(revision), -1)));
    } catch (KeeperException.NodeExistsException | KeeperException.NoNodeException _) {
      return false;
    } catch (KeeperException.NoAuthException | KeeperException.QuotaExceededException e) {
      throw new StoreRefusedException(String.valueOf(e.getMessage()), e);
    }
    if (revision % COMMITS_PER_SNAPSHOT == 0) {
      Thread.startVirtualThread(() -> compact(revision));
    }
    return true;
  }

  /** Writes a snapshot, and deletes what precedes the one before it. */
  private void compact(long revision) {
    try {
      long before = latestSnapshot(revision - 1);
      writeSnapshot(contentsAt(revision));
      ZooKeeper client = session.client();
      // In ascending order, so that no stale controller finds a commit without its successor.
      for (long each : children(commits).stream().filter(n -> n < before).toList()) {
        client.delete(commits + "/" + each, -1);
      }
      for (long each : children(snapshots).stream().filter(n -> n < before).toList()) {
        String snapshot = snapshots + "/" + each;
        List<Op> deletions = new ArrayList<>();
        children(snapshot).forEach(piece -> deletions.add(Op.delete(snapshot + "/" + piece, -1)));
        deletions.add(Op.delete(snapshot, -1));
        client.multi(deletions);
      }
    } catch (IOException | InterruptedException | KeeperException e) {
      log.accept(
          "the store has not compacted its history; the next snapshot tries again: "
              + e.getMessage());
    }
  }

  private void writeSnapshot(Contents contents)
      throws IOException, InterruptedException, KeeperException {
    ZooKeeper client = session.client();
    String snapshot = snapshots + "/" + contents.revision();
    client.create(snapshot, EMPTY, session.access(), CreateMode.PERSISTENT);
    int pieces = 0;
    for (var rest = contents.values().entrySet().iterator(); rest.hasNext(); pieces++) {
      Map<String, @Nullable String> piece = new LinkedHashMap<>();
      for (int chars = 0; chars < PIECE_CHARS && rest.hasNext(); ) {
        Map.Entry<String, String> next = rest.next();
        piece.put(next.getKey(), next.getValue());
        chars += next.getKey().length() + next.getValue().length();
      }
      client.create(
          snapshot + "/" + pieces, encode(piece), session.access(), CreateMode.PERSISTENT);
    }
    client.setData(snapshot, digits(pieces), -1);
  }

  @Override
  protected List<Commit> awaitCommits(long after)
      throws IOException, InterruptedException, KeeperException {
    while (true) {
      news.drainPermits();
      long latest = number(session.client().getData(root, watcher, null));
      long last = Math.min(latest, after + COMMITS_PER_ANSWER);
      if (last > after) {
        List<Commit> found = new ArrayList<>();
        try {
          for (byte[] data :
              all(
                  LongStream.rangeClosed(after + 1, last)
                      .mapToObj(each -> commits + "/" + each)
                      .toList())) {
            found.add(decode(after + 1 + found.size(), data));
          }
        } catch (KeeperException.NoNodeException _) {
          return List.of();
        }
        return found;
      }
      news.acquire();
    }
  }

  private Op create(String path, byte[] data) {
    return Op.create(path, data, session.access(), CreateMode.PERSISTENT);
  }

  private byte @Nullable [] data(String path)
      throws IOException, InterruptedException, KeeperException {
    try {
      return session.client().getData(path, false, null);
    } catch (KeeperException.NoNodeException _) {
      return null;
    }
  }

  /** Ascending. */
  private List<Long> children(String path)
      throws IOException, InterruptedException, KeeperException {
    return session.client().getChildren(path, false).stream().map(Long::valueOf).sorted().toList();
  }

  private static byte[] digits(long number) {
    return Long.toString(number).getBytes(UTF_8);
  }

  private long number(byte @Nullable [] digits) throws IOException {
    String text = digits == null ? "" : new String(digits, UTF_8);
    if (!text.matches("[0-9]{1,18}")) {
      throw new IOException(root + " belongs to another program; choose another prefix");
    }
    return Long.parseLong(text);
  }

  private static byte[] encode(Map<String, @Nullable String> writes) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
      out.write(new Commit(0, writes).json().getBytes(UTF_8));
    }
    return bytes.toByteArray();
  }

  private static Commit decode(long revision, byte[] data) throws IOException {
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(data))) {
      return Commit.parse(revision, new String(in.readAllBytes(), UTF_8));
    }
  }

  @Override
  protected void closeClient() {
    session.close();
  }
}
