package io.quorate.node.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.Executor;

/** Lets tests of other packages cut the power of a node's files. Serves one start of one node. */
public final class PowerSupply {

  private final ForgetfulDisk sectors = new ForgetfulDisk();

  public FileDisk open(Path folder, int node, Executor owner, int segmentBytes) {
    return new FileDisk(folder, node, owner, segmentBytes, sectors);
  }

  /** Plants a bug: syncs return without doing anything. */
  public void skipSyncs() {
    sectors.skipSyncs();
  }

  /** No sync ends any more, while the node still runs. */
  public void stall() {
    sectors.stall();
  }

  /** Ends a stall: all syncs fail. */
  public void failSyncs() {
    sectors.fail();
  }

  /** Stops the node, and loses sectors that it has not synced. */
  public void cut(FileDisk disk, Runnable stopNode, Random random) throws IOException {
    sectors.fail();
    stopNode.run();
    disk.abandon();
    sectors.losePower(random);
  }
}
