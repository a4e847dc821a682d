package io.quorate.control.resource;

/** Refuses a request, and undoes its transaction. The client gets status, type and message. */
public final class ApiException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final int status;
  private final String type;

  /** The status is HTTP's; the type is a name like Neutron's, such as {@code PortNotFound}. */
  public ApiException(int status, String type, String message) {
    super(message, null, false, false);
    this.status = status;
    this.type = type;
  }

  /** Status 400, for a request that does not have the declared form. */
  public static ApiException malformed(String message) {
    return new ApiException(400, "HTTPBadRequest", message);
  }

  /** Status 400, for values that do not fit together. */
  public static ApiException invalid(String message) {
    return new ApiException(400, "InvalidInput", message);
  }

  /** Status 403, for what the caller may not do. */
  public static ApiException forbidden(String message) {
    return new ApiException(403, "PolicyNotAuthorized", message);
  }

  /** Status 409, for something that is taken or in use. */
  public static ApiException conflict(String type, String message) {
    return new ApiException(409, type, message);
  }

  public int status() {
    return status;
  }

  public String type() {
    return type;
  }
}
