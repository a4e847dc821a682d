package io.quorate.control.inventory;

/**
 * The lease of one controller on a switch. It ends with that controller's {@link ControllerRecord}.
 *
 * @param generation of the OpenFlow role by which the switch refuses all earlier owners
 * @param synced true if the switch has confirmed the tables that this owner has computed
 * @param waited the last request to wait that the switch has caught up with
 */
public record Ownership(
    String controller, long incarnation, long generation, boolean synced, long waited) {

  public static final String PREFIX = "owners/";

  public static String key(String switchName) {
    return PREFIX + switchName;
  }
}
