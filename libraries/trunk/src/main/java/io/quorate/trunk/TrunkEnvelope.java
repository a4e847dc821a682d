package io.quorate.trunk;

/**
 * What a message carries beside its payload.
 *
 * @param source the sending endpoint
 * @param destination the endpoint at the peer
 * @param kind 0 to 255, for the application's use
 * @param processId the process on whose behalf the caller sends; 0 to let the trunk stamp the
 *     message with its own process id and the time of writing
 * @param timeMicros microseconds since 1970 if there is a process id, otherwise 0
 * @param alone whether the message needs a frame of its own; it keeps its place in the order
 */
public record TrunkEnvelope(
    int source, int destination, int kind, int processId, long timeMicros, boolean alone) {

  public TrunkEnvelope {
    if (kind < 0 || kind > 255) {
      throw new IllegalArgumentException("kind " + kind + " is not between 0 and 255");
    }
    if (processId < 0 || (processId == 0 && timeMicros != 0)) {
      throw new IllegalArgumentException("a stamp needs a positive process id, not " + processId);
    }
  }

  /** An envelope of kind 0 that the trunk stamps and may batch. */
  public static TrunkEnvelope of(int source, int destination) {
    return new TrunkEnvelope(source, destination, 0, 0, 0, false);
  }

  public TrunkEnvelope withKind(int kind) {
    return new TrunkEnvelope(source, destination, kind, processId, timeMicros, alone);
  }

  public TrunkEnvelope withStamp(int processId, long timeMicros) {
    return new TrunkEnvelope(source, destination, kind, processId, timeMicros, alone);
  }

  public TrunkEnvelope withAlone(boolean alone) {
    return new TrunkEnvelope(source, destination, kind, processId, timeMicros, alone);
  }
}
