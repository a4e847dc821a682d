package io.quorate.control.inventory;

import io.quorate.base.json.JsonKey;
import io.quorate.control.records.Index;

/**
 * Internal: the port that an interface's {@code iface-id} has been found to name. It stays until
 * the interface goes or asks for something else, even if the port is renamed or deleted.
 *
 * @param port an id; empty if the interface is to get none
 */
public record ResolvedName(@JsonKey("iface_id") String ifaceId, String port) {

  /** {@code SWITCH/NAME} of the interface follows. */
  public static final String PREFIX = "resolved-names/";

  static final Index BY_PORT = Index.of("resolved-names", "port");
}
