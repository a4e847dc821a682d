package io.quorate.node;

/** A listener's subscription to a {@link Group}. */
public interface Registration extends AutoCloseable {

  /** Removes the listener, and drops the calls that wait. One that is under way may finish. */
  @Override
  void close();
}
