package io.quorate.paxos.cluster;

/** The key-value machine, which throws instead of executing a command when it is told to. */
final class FallibleMachine extends WrappedStore {

  /** What it throws. */
  static final class Failure extends RuntimeException {
    Failure() {
      super("the machine has failed");
    }
  }

  boolean failsNext;

  @Override
  public byte[] apply(byte[] command) {
    if (failsNext) {
      failsNext = false;
      throw new Failure();
    }
    return super.apply(command);
  }
}
