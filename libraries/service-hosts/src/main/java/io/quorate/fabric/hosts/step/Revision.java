package io.quorate.fabric.hosts.step;

/**
 * Numbers what a server sees in deterministic mode: the order of its threads, its random bytes, its
 * process ids and more. A replay rebuilds a server only with the behaviour that the log was written
 * under. So the first tick of a log decides the revision, and every start step names it.
 */
public final class Revision {

  /** The behaviour of release 0.5.0. */
  public static final int FIRST = 1;

  /** The behaviour of release 0.6.0. */
  public static final int SECOND = 2;

  /** From this revision on, TCP input may exceed a frame, and long steps carry a checksum. */
  public static final int LONG_ENTRIES = 3;

  /** The library's {@code revisions.h} lists what each revision after the second has changed. */
  public static final int NEWEST = 3;

  private Revision() {}
}
