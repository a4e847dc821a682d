package io.quorate.node.log;

import io.quorate.base.file.BadFile;

/**
 * Names the owner of a log. Opening another member's promises and votes would break agreement.
 *
 * @param fabric name of the fabric, one printable line
 * @param group id of the Paxos group
 * @param node id of the member in that group, from 1
 */
public record LogIdentity(String fabric, int group, int node) {

  private static final int NAME_CHARS_MAX = 200;

  public LogIdentity {
    boolean printable = fabric.chars().allMatch(each -> each >= ' ' && each != 0x7F);
    if (fabric.isBlank() || !printable || fabric.length() > NAME_CHARS_MAX) {
      throw new IllegalArgumentException("a fabric's name must be one line of 1 to 200 characters");
    }
    if (group < 0 || node < 1) {
      throw new IllegalArgumentException("invalid identity: group " + group + ", node " + node);
    }
  }

  /** The first lines of the identity file, which name the owner. */
  String text() {
    return "fabric " + fabric + "\ngroup " + group + "\nnode " + node + "\n";
  }

  /** Refuses another member's log. */
  static void check(String folder, String expected, String found) {
    if (!found.equals(expected)) {
      throw BadFile.whole(
          folder,
          "the log belongs to " + line(found) + ", not to " + line(expected),
          "give each member of each group a folder of its own");
    }
  }

  private static String line(String text) {
    return text.strip().replace("\n", ", ");
  }
}
