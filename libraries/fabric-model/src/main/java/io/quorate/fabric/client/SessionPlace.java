package io.quorate.fabric.client;

import io.quorate.fabric.switchprogram.SessionId;

/**
 * A client process's share of a session: the sequence numbers equal to {@code index} modulo {@code
 * of}.
 *
 * @param session the session id
 * @param index index of the process among those that share the session
 * @param of the maximum number of processes that share it
 */
public record SessionPlace(long session, int index, int of) {

  /**
   * Assigns consecutive processes of a host to the same session.
   *
   * @param mac address of the host
   * @param first number of the host's first process for this service
   * @param number number of the process
   * @param sharing processes per session
   */
  public static SessionPlace of(long mac, int first, int number, int sharing) {
    int index = (number - first) % sharing;
    return new SessionPlace(SessionId.ofClient(mac, number - index), index, sharing);
  }

  /** The index of the process that owns a sequence number. */
  public static int index(long sequence, int of) {
    return (int) Math.floorMod(sequence, (long) of);
  }
}
