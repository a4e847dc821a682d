package io.quorate.fabric.nodes;

/**
 * What must hold throughout a run of nodes. A shrunk run must violate the same one as the original.
 */
enum NodeInvariant {
  MACHINE_RETURNS("the machine does not throw"),
  EQUAL_COPIES("copies are equal"),
  EQUAL_AFTER_RESTORE("restored copies are equal"),
  ONLY_COMMANDS_WRITE("only commands change the state"),
  SAME_COMMANDS("members apply the same commands once"),
  CLUSTERS_APART("clusters stay apart"),
  NODES_RUN("nodes keep running");

  final String text;

  NodeInvariant(String text) {
    this.text = text;
  }
}
