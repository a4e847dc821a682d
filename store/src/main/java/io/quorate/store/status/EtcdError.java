package io.quorate.store.status;

/** etcd's errors. Clients look up the whole message, so nothing may be added to one. */
public enum EtcdError {
  EMPTY_KEY(Code.INVALID_ARGUMENT, "etcdserver: key is not provided"),
  KEY_NOT_FOUND(Code.INVALID_ARGUMENT, "etcdserver: key not found"),
  VALUE_PROVIDED(Code.INVALID_ARGUMENT, "etcdserver: value is provided"),
  LEASE_PROVIDED(Code.INVALID_ARGUMENT, "etcdserver: lease is provided"),
  INVALID_SORT(Code.INVALID_ARGUMENT, "etcdserver: invalid sort option"),
  TOO_MANY_OPERATIONS(Code.INVALID_ARGUMENT, "etcdserver: too many operations in txn request"),
  DUPLICATE_KEY(Code.INVALID_ARGUMENT, "etcdserver: duplicate key given in txn request"),
  REQUEST_TOO_LARGE(Code.INVALID_ARGUMENT, "etcdserver: request is too large"),
  COMPACTED(Code.OUT_OF_RANGE, "etcdserver: mvcc: required revision has been compacted"),
  FUTURE_REVISION(Code.OUT_OF_RANGE, "etcdserver: mvcc: required revision is a future revision"),
  NO_SPACE(Code.RESOURCE_EXHAUSTED, "etcdserver: mvcc: database space exceeded"),

  LEASE_NOT_FOUND(Code.NOT_FOUND, "etcdserver: requested lease not found"),
  LEASE_EXISTS(Code.FAILED_PRECONDITION, "etcdserver: lease already exists"),
  LEASE_TTL_TOO_LARGE(Code.OUT_OF_RANGE, "etcdserver: too large lease TTL"),

  SESSION_EXPIRED(Code.UNKNOWN, "mutex: session is expired"),
  ELECTION_NOT_LEADER(Code.UNKNOWN, "election: not leader"),
  ELECTION_NO_LEADER(Code.UNKNOWN, "election: no leader"),
  LEADER_MISSING(Code.UNKNOWN, "\"leader\" field must be provided"),

  TOO_MANY_REQUESTS(Code.RESOURCE_EXHAUSTED, "etcdserver: too many requests"),
  NO_LEADER(Code.UNAVAILABLE, "etcdserver: no leader"),
  TIMED_OUT(Code.UNAVAILABLE, "etcdserver: request timed out"),
  STOPPED(Code.UNAVAILABLE, "etcdserver: server stopped");

  private final Code code;
  private final String message;

  EtcdError(Code code, String message) {
    this.code = code;
    this.message = message;
  }

  public String message() {
    return message;
  }

  public StatusException exception() {
    return code.with(message);
  }

  public boolean matches(StatusException failure) {
    return message.equals(failure.getMessage());
  }
}
