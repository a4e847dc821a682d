package io.quorate.bench.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** One of three durable members of a group that counts commands. */
interface Member {

  /**
   * Where a member runs.
   *
   * @param id 1 to 3
   * @param ports the loopback ports of all members, by id
   * @param sharedMemory a folder in memory, for all members
   */
  record Setup(int id, List<Integer> ports, Path folder, Path sharedMemory) {
    String address(int member) {
      return "127.0.0.1:" + ports.get(member - 1);
    }
  }

  /** Completes when a majority has synced the command and this member has executed it. */
  CompletableFuture<?> submit(byte[] command);

  boolean isLeader();

  /** Starts handing the leadership to member 1. */
  void handOver() throws IOException;
}
