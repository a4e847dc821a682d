package io.quorate.hosts.driver;

import java.util.List;

/**
 * The directory in which one member keeps its packet log, the digests of replies and saved states.
 * Files outlast the member's process, as its registers do. A process that is killed may leave the
 * beginning of its last append.
 *
 * <p>A power cut may undo what was done since the last {@link #sync} began. It may lose any of the
 * written sectors. Files that were created, renamed or deleted are taken back in order, the latest
 * first.
 */
public interface HostFiles {

  /** The names of all files, in any order. */
  List<String> names();

  /** The length of a file; 0 if there is none. */
  long size(String name);

  /**
   * Adds to the end of a file, which is created if necessary.
   *
   * @return false if there is no room; then nothing was added
   */
  boolean append(String name, byte[] bytes);

  /**
   * Overwrites bytes of a file, which is created, or filled up with zeros, if necessary.
   *
   * @return false if there is no room
   */
  boolean write(String name, long at, byte[] bytes);

  /**
   * Sets room aside, so that no write to the first {@code bytes} of an existing file lacks it. The
   * file's size stays. A write that fails, or a cut, may free the room again.
   *
   * @return false if there is no room, or if the file system cannot promise any
   */
  boolean reserve(String name, long bytes);

  /** Reads up to {@code bytesMax} bytes; fewer only at the file's end. */
  byte[] read(String name, long from, int bytesMax);

  void truncate(String name, long size);

  /**
   * Makes the next sync cover all bytes of a file that an earlier process has written. After a
   * failed sync, Linux still shows the bytes that it could not write, and never tries to write them
   * again.
   */
  default void rewrite(String name) {}

  /** Renames a file in one step, replacing any other of the new name. */
  void rename(String name, String newName);

  /** Does nothing if there is no such file. */
  void delete(String name);

  /**
   * Makes all changes so far durable, without blocking the caller. One sync runs at a time. A sync
   * that fails ends the process.
   *
   * @param done runs on the switch's thread, during this call or later
   */
  void sync(Runnable done);
}
