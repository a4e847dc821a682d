package io.quorate.store.access;

import io.quorate.store.keys.KeyRange;
import io.quorate.store.proto.DeleteRangeRequest;
import io.quorate.store.proto.Permission;
import io.quorate.store.proto.PutRequest;
import io.quorate.store.proto.RangeRequest;
import io.quorate.store.proto.RequestOp;
import io.quorate.store.proto.Role;
import io.quorate.store.proto.StoreCommand;
import io.quorate.store.proto.TxnRequest;
import io.quorate.store.status.EtcdError;
import java.util.Collection;
import java.util.List;
import java.util.function.LongFunction;

/** What one caller may do. A check throws etcd's error. */
public final class Rights {

  static final Rights ALL = new Rights("", true, List.of());

  private final String user;
  private final boolean isRoot;
  private final List<Role> roles;
  private final List<KeyRange> readable;
  private final List<KeyRange> writable;

  Rights(String user, boolean isRoot, List<Role> roles) {
    this.user = user;
    this.isRoot = isRoot;
    this.roles = roles;
    this.readable = rangesBut(Permission.Type.WRITE);
    this.writable = rangesBut(Permission.Type.READ);
  }

  private List<KeyRange> rangesBut(Permission.Type only) {
    return roles.stream()
        .flatMap(role -> role.getPermissionsList().stream())
        .filter(each ->
            each.getPermType() != only && each.getPermType() != Permission.Type.UNRECOGNIZED)
        .map(each -> KeyRange.of(each.getKey(), each.getRangeEnd()))
        .sorted(KeyRange.BY_START)
        .toList();
  }

  public void requireRoot() {
    require(false);
  }

  public void requireToBe(String name) {
    require(user.equals(name));
  }

  public void requireRole(String name) {
    require(roles.stream().anyMatch(role -> role.getName().equals(name)));
  }

  public void requireRead(KeyRange range) {
    require(range.isCoveredBy(readable));
  }

  private void requireWrite(KeyRange range) {
    require(range.isCoveredBy(writable));
  }

  private void require(boolean isAllowed) {
    if (!isRoot && !isAllowed) {
      throw EtcdError.PERMISSION_DENIED.exception();
    }
  }

  /**
   * Checks a command. Using a lease takes the right to write all its keys, since they share its
   * fate.
   */
  public void check(StoreCommand command, LongFunction<Collection<byte[]>> keysOfLease) {
    if (isRoot) {
      return;
    }
    switch (command.getKindCase()) {
      case RANGE -> check(command.getRange());
      case PUT -> check(command.getPut(), keysOfLease);
      case DELETE_RANGE -> check(command.getDeleteRange());
      case TXN -> check(command.getTxn(), keysOfLease);
      case LEASE_REVOKE -> requireWrites(keysOfLease.apply(command.getLeaseRevoke().getID()));
      case LEASE_KEEP_ALIVE ->
          requireWrites(keysOfLease.apply(command.getLeaseKeepAlive().getID()));
      case LEASE_TIME_TO_LIVE -> {
        if (command.getLeaseTimeToLive().getKeys()) {
          keysOfLease
              .apply(command.getLeaseTimeToLive().getID())
              .forEach(key -> requireRead(KeyRange.only(key)));
        }
      }
      case LEASE_GRANT, LEASE_LIST -> {}
      case COMPACT, TICK, ACCESS, ALARM, PUBLISH_MEMBER, RESERVE_MEMBER_ID, KIND_NOT_SET ->
          requireRoot();
    }
  }

  public void check(RangeRequest range) {
    if (!isRoot) {
      requireRead(KeyRange.of(range.getKey(), range.getRangeEnd()));
    }
  }

  /** Both branches count, whichever would be taken. */
  public void check(TxnRequest txn, LongFunction<Collection<byte[]>> keysOfLease) {
    txn.getCompareList()
        .forEach(each -> requireRead(KeyRange.of(each.getKey(), each.getRangeEnd())));
    txn.getSuccessList().forEach(each -> check(each, keysOfLease));
    txn.getFailureList().forEach(each -> check(each, keysOfLease));
  }

  private void check(RequestOp operation, LongFunction<Collection<byte[]>> keysOfLease) {
    switch (operation.getRequestCase()) {
      case REQUEST_RANGE -> check(operation.getRequestRange());
      case REQUEST_PUT -> check(operation.getRequestPut(), keysOfLease);
      case REQUEST_DELETE_RANGE -> check(operation.getRequestDeleteRange());
      case REQUEST_TXN -> check(operation.getRequestTxn(), keysOfLease);
      case REQUEST_NOT_SET -> {}
    }
  }

  private void check(PutRequest put, LongFunction<Collection<byte[]>> keysOfLease) {
    checkWrite(KeyRange.only(put.getKey().toByteArray()), put.getPrevKv());
    requireWrites(keysOfLease.apply(put.getLease()));
  }

  private void check(DeleteRangeRequest delete) {
    checkWrite(KeyRange.of(delete.getKey(), delete.getRangeEnd()), delete.getPrevKv());
  }

  private void checkWrite(KeyRange range, boolean alsoReads) {
    requireWrite(range);
    if (alsoReads) {
      requireRead(range);
    }
  }

  private void requireWrites(Collection<byte[]> keys) {
    keys.forEach(key -> requireWrite(KeyRange.only(key)));
  }
}
