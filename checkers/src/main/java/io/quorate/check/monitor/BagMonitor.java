package io.quorate.check.monitor;

/** Checks a bag. Without empty takes, it allows duplicate values and ignores crashed takes. */
final class BagMonitor implements Monitor {
  private final Monitor distinct = new ContainerMonitor(new BagLinearizer());

  @Override
  public MonitorResult judge(Slice slice) {
    for (int op = 0; op < slice.size(); op++) {
      switch (slice.type(op)) {
        case PUT, TAKE, TAKE_UNKNOWN -> {}
        case FIND_EMPTY -> {
          if (slice.required(op)) {
            return distinct.judge(slice);
          }
        }
        default -> {
          return MonitorResult.UNDECIDED;
        }
      }
    }
    return BagLinearizer.linearizeWithDuplicates(slice);
  }
}
