package io.quorate.fabric;

/** Distribution of a link's propagation delay; all times in nanoseconds. */
public sealed interface Latency {

  /** Always the same. */
  record Constant(long delayNs) implements Latency {
    public Constant {
      Checks.within("latency in nanoseconds", delayNs, 0, Long.MAX_VALUE);
    }
  }

  /** Uniform between {@code minNs} and {@code maxNs}, both included. */
  record Uniform(long minNs, long maxNs) implements Latency {
    public Uniform {
      Checks.within("minimum latency in nanoseconds", minNs, 0, maxNs);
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
}
