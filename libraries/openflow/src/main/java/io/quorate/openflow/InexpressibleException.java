package io.quorate.openflow;

/** The OpenFlow version in use cannot encode a flow, group or meter. */
public final class InexpressibleException extends OpenFlowException {
  private static final long serialVersionUID = 1L;

  public InexpressibleException(String message) {
    super(message);
  }
}
