package io.quorate.control.inventory;

/**
 * A controller that runs. Each of its commits rewrites this record, which so serves as heartbeat.
 *
 * @param incarnation drawn at each start
 * @param revision that of its last commit
 */
public record ControllerRecord(String name, long incarnation, long revision) {

  public static final String PREFIX = "controllers/";

  public static String key(String name) {
    return PREFIX + name;
  }
}
