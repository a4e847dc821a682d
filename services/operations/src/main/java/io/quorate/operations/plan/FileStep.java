package io.quorate.operations.plan;

/**
 * One change of a fabric's folder. Names are relative to that folder. A step is durable before the
 * next one begins, and the power may fail between any two.
 */
public sealed interface FileStep {
  /** Deletes a file or a folder. An interruption may leave a part of a folder. */
  record Delete(String name) implements FileStep {}

  /** Renames atomically, and replaces a file of the new name. */
  record Rename(String name, String newName) implements FileStep {}

  /** Makes an empty file. */
  record Create(String name) implements FileStep {}

  /** Copies a file or a folder. The copy appears only when it is complete. */
  record Copy(String name, String copy) implements FileStep {}

  /** Overwrites the mark of a server's folder in place, since the server may have the file open. */
  record Mark(String folder, FolderMark mark) implements FileStep {}

  /** Makes all that is in a folder durable. */
  record Sync(String folder) implements FileStep {}
}
