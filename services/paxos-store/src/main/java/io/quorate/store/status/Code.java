package io.quorate.store.status;

/** gRPC's status codes, in the order of their numbers, each with its HTTP status. */
public enum Code {
  OK(200),
  CANCELLED(499),
  UNKNOWN(500),
  INVALID_ARGUMENT(400),
  DEADLINE_EXCEEDED(504),
  NOT_FOUND(404),
  ALREADY_EXISTS(409),
  PERMISSION_DENIED(403),
  RESOURCE_EXHAUSTED(429),
  FAILED_PRECONDITION(400),
  ABORTED(409),
  OUT_OF_RANGE(400),
  UNIMPLEMENTED(501),
  INTERNAL(500),
  UNAVAILABLE(503),
  DATA_LOSS(500),
  UNAUTHENTICATED(401);

  private final int httpStatus;

  Code(int httpStatus) {
    this.httpStatus = httpStatus;
  }

  public static Code of(int number) {
    return number >= 0 && number < values().length ? values()[number] : UNKNOWN;
  }

  @SuppressWarnings("EnumOrdinal") // gRPC fixes the order.
  public int number() {
    return ordinal();
  }

  public int httpStatus() {
    return httpStatus;
  }

  public StatusException with(String message) {
    return new StatusException(this, message);
  }
}
