package io.quorate.fabric;

/** Distribution of a link's propagation delay; all times in nanoseconds. */
public sealed interface Latency {

  /** The shortest delay. */
  long minNs();

  /** The mean; of a normal distribution before it is cut off. */
  long meanNs();

  /** Always the same. */
  record Constant(long delayNs) implements Latency {
    public Constant {
      Checks.within("latency in nanoseconds", delayNs, 0, Long.MAX_VALUE);
    }

    @Override
    public long minNs() {
      return delayNs;
    }

    @Override
    public long meanNs() {
      return delayNs;
    }
  }

  /** Uniform between {@code minNs} and {@code maxNs}, both included. */
  record Uniform(long minNs, long maxNs) implements Latency {
    public Uniform {
      Checks.within("minimum latency in nanoseconds", minNs, 0, maxNs);
    }

    @Override
    public long meanNs() {
      return minNs + (maxNs - minNs) / 2;
    }
  }

  /** Normal, cut off below at {@code minNs}. */
  record Normal(long meanNs, long deviationNs, long minNs) implements Latency {
    public Normal {
      Checks.within("minimum latency in nanoseconds", minNs, 0, meanNs);
      Checks.within("deviation of latency in nanoseconds", deviationNs, 0, Long.MAX_VALUE);
    }
  }

  /** {@code minNs} plus an exponential of mean {@code meanNs - minNs}. */
  record Exponential(long minNs, long meanNs) implements Latency {
    public Exponential {
      Checks.within("minimum latency in nanoseconds", minNs, 0, meanNs);
    }
  }

  /**
   * A random delay, after which a frame also waits for all earlier frames. Under load, frames
   * therefore take longer than {@code drawn} says, and longer than {@link #meanNs}.
   */
  record InOrder(Latency drawn) implements Latency {
    public InOrder {
      if (drawn instanceof Constant || drawn instanceof InOrder) {
        throw new IllegalArgumentException(drawn + " keeps frames in order already");
      }
    }

    @Override
    public long minNs() {
      return drawn.minNs();
    }

    @Override
    public long meanNs() {
      return drawn.meanNs();
    }
  }

  /** This distribution, delayed by a constant time. */
  default Latency plus(long moreNs) {
    return switch (this) {
      case Constant(long delayNs) -> new Constant(delayNs + moreNs);
      case Uniform(long minNs, long maxNs) -> new Uniform(minNs + moreNs, maxNs + moreNs);
      case Normal(long meanNs, long deviationNs, long minNs) ->
          new Normal(meanNs + moreNs, deviationNs, minNs + moreNs);
      case Exponential(long minNs, long meanNs) -> new Exponential(minNs + moreNs, meanNs + moreNs);
      case InOrder(Latency drawn) -> new InOrder(drawn.plus(moreNs));
    };
  }
}
