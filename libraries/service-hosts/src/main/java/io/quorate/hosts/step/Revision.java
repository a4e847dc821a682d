package io.quorate.hosts.step;

/**
 * Numbers what a server sees in deterministic mode: the order of its threads, its random bytes, its
 * process ids and more. A replay rebuilds a server only with the behaviour that the log was written
 * under. So the first tick of a log decides the revision, and every start step names it.
 */
public final class Revision {

  /** The behaviour of release 0.5.0. */
  public static final int FIRST = 1;

  /** The revision in which deterministic mode behaves as in release 0.6.0. */
  public static final int SECOND = 2;

  /**
   * The first version of deterministic mode in which a log entry of TCP input may exceed one
   * Ethernet frame. From this version on, fragmented requests to a server also carry a CRC.
   */
  public static final int LONG_ENTRIES = 3;

  /** The revision in which deterministic mode behaves as in release 0.7.0. */
  public static final int THIRD = 3;

  /** The last revision that lets a server write outside its own folders. */
  public static final int FOURTH = 4;

  /** The last revision in which a server's working folder is read-only. */
  public static final int FIFTH = 5;

  /**
   * The latest revision of deterministic mode's behaviour. {@code revisions.h} lists the changes
   * since revision 2.
   */
  public static final int NEWEST = 6;

  private Revision() {}
}
