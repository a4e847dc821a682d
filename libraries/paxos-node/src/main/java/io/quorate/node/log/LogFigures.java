package io.quorate.node.log;

/**
 * The statistics of a log since it was opened.
 *
 * @param records the number of appends
 * @param bytes their total size
 * @param refused appends for which there was no room
 * @param syncs the number of completed syncs
 * @param segmentsMade the number of files created
 * @param segmentsDeleted the number of files deleted
 * @param segmentBytes the size of one file
 * @param sync how long syncs took, including the preceding write
 */
public record LogFigures(
    long records,
    long bytes,
    long refused,
    long syncs,
    long segmentsMade,
    long segmentsDeleted,
    int segmentBytes,
    SyncTimes sync) {

  /** Percentiles, in nanoseconds, to three digits; all 0 before the first sync. */
  public record SyncTimes(long p50Ns, long p90Ns, long p99Ns, long p999Ns, long maxNs) {}
}
