package io.quorate.cli;

/** A verb whose options and files can be checked without running anything. */
interface Checkable {

  /**
   * Checks what the verb would refuse before its run begins.
   *
   * @throws io.quorate.base.file.BadFile with the first mistake
   */
  void check();
}
