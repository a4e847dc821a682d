package io.quorate.ovs.port;

/** How an AF_PACKET socket hands frames over. Pcap4J has its own way and ignores this. */
public enum Reception {
  /** By recvmmsg(2): least memory, a system call for a batch. */
  MESSAGES,
  /**
   * A ring of frames shared with the kernel (TPACKET_V2): a frame is there at once, and is read
   * without a system call. Each takes the room of {@link PortOptions#frameBytesMax}.
   */
  FRAME_RING,

  /**
   * A ring of blocks of frames (TPACKET_V3): the least processor time a frame, but a block that is
   * not full is handed over only after {@link PortOptions#blockTimeoutMs}, and is used up however
   * few frames it holds: the ring lasts for as many timeouts as it has blocks of 64 KiB.
   */
  BLOCK_RING
}
