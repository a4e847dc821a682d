package io.quorate.store.transfer;

import com.google.protobuf.ByteString;
import io.quorate.store.access.Access;
import io.quorate.store.keys.CopiedKeys;
import io.quorate.store.machine.FirstState;
import io.quorate.store.proto.AuthStatusResponse;
import io.quorate.store.proto.EmptyRequest;
import io.quorate.store.proto.KeyValue;
import io.quorate.store.proto.LeaseLeasesResponse;
import io.quorate.store.proto.LeaseResponse;
import io.quorate.store.proto.LeaseTimeToLiveRequest;
import io.quorate.store.proto.RangeRequest;
import io.quorate.store.proto.RangeResponse;
import java.io.IOException;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The keys that a running etcd had at one revision, and its leases.
 *
 * @param revision etcd's, at which the keys were read
 * @param laterRevisions how many more etcd had made when the copy was complete; 0 if they have only
 *     deleted the keys of ended leases, as the copy will
 */
public record EtcdCopy(StoreContents contents, long revision, int leases, long laterRevisions) {

  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  /**
   * etcd counts all remaining keys for each page, so pages grow until they are about this large.
   */
  private static final long PAGE_BYTES = 8 << 20;

  private static final long FIRST_PAGE_KEYS = 16;
  private static final int PAGE_GROWTH = 4;

  /**
   * Only reads. A lease that has ended since the revision gets the shortest time.
   *
   * @param access the copy's users; it must be enabled if etcd's authentication is
   */
  public static EtcdCopy of(EtcdGateway etcd, Access access) throws IOException {
    long revision = currentRevision(etcd);
    if (!access.isEnabled() && hasAuthentication(etcd)) {
      throw new IOException("its authentication is on, so the new store needs a password for root");
    }
    SortedSet<Long> leases = new TreeSet<>();
    etcd.call("lease/leases", EmptyRequest.getDefaultInstance(), LeaseLeasesResponse.newBuilder())
        .getLeasesList()
        .forEach(lease -> leases.add(lease.getID()));
    CopiedKeys keys = copyKeys(etcd, revision, leases);
    SortedMap<Long, Long> ttlSeconds = new TreeMap<>();
    for (long id : leases) {
      LeaseTimeToLiveRequest request = LeaseTimeToLiveRequest.newBuilder().setID(id).build();
      ttlSeconds.put(
          id, etcd.call("lease/timetolive", request, LeaseResponse.newBuilder()).getGrantedTTL());
    }
    StoreContents contents =
        new StoreContents(FirstState.of(keys.keyspace(), ttlSeconds, access), 0, 0);
    long remaining = keys.countKeys(lease -> lease == 0 || ttlSeconds.getOrDefault(lease, 0L) > 0);
    return new EtcdCopy(
        contents, revision, leases.size(), laterRevisions(etcd, revision, remaining));
  }

  /** Leases end by themselves, so etcd makes revisions even after its writers have stopped. */
  private static long laterRevisions(EtcdGateway etcd, long revision, long remainingKeys)
      throws IOException {
    long now = currentRevision(etcd);
    if (now == revision) {
      return 0;
    }
    RangeRequest.Builder all =
        RangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO).setRevision(now);
    long count = range(etcd, all.clone().setCountOnly(true)).getCount();
    all.setMinModRevision(revision + 1).setKeysOnly(true).setLimit(1);
    return count == remainingKeys && range(etcd, all).getKvsCount() == 0 ? 0 : now - revision;
  }

  /** A client that may read without a password may still be a user, by its certificate. */
  private static boolean hasAuthentication(EtcdGateway etcd) throws IOException {
    try {
      return etcd.call(
              "auth/status", EmptyRequest.getDefaultInstance(), AuthStatusResponse.newBuilder())
          .getEnabled();
    } catch (IOException e) {
      // etcd 3.4 lacks the call, but its gateway knows no user by a certificate.
      if (String.valueOf(e.getMessage()).contains("Not Found")) {
        return false;
      }
      throw e;
    }
  }

  private static long currentRevision(EtcdGateway etcd) throws IOException {
    long revision = range(etcd, RangeRequest.newBuilder().setKey(ZERO)).getHeader().getRevision();
    if (revision < 1) {
      throw new IOException("its answer has no revision, so it is not etcd");
    }
    return revision;
  }

  private static CopiedKeys copyKeys(EtcdGateway etcd, long revision, SortedSet<Long> leases)
      throws IOException {
    CopiedKeys keys = new CopiedKeys(revision);
    RangeRequest.Builder request =
        RangeRequest.newBuilder()
            .setKey(ZERO)
            .setRangeEnd(ZERO)
            .setRevision(revision)
            .setLimit(FIRST_PAGE_KEYS);
    while (true) {
      RangeResponse page = range(etcd, request);
      for (KeyValue entry : page.getKvsList()) {
        keys.add(entry);
        if (entry.getLease() != 0) {
          leases.add(entry.getLease());
        }
      }
      if (!page.getMore()) {
        return keys;
      }
      if (page.getKvsCount() == 0) {
        throw new IOException("it announces more keys, but sends none");
      }
      long fitting = PAGE_BYTES * page.getKvsCount() / page.getSerializedSize();
      request
          .setKey(page.getKvsList().getLast().getKey().concat(ZERO))
          .setLimit(Math.clamp(fitting, 1, PAGE_GROWTH * request.getLimit()));
    }
  }

  private static RangeResponse range(EtcdGateway etcd, RangeRequest.Builder request)
      throws IOException {
    return etcd.call("kv/range", request.build(), RangeResponse.newBuilder()).build();
  }
}
