package io.quorate.spi;

/**
 * A service that also has a clock, random numbers and a timer, and can send to any client. It takes
 * them all from its {@link ServiceContext}, so they are the same for all instances. It needs a
 * fabric with service hosts, and turns on {@code --deterministic} by itself.
 */
public interface TimedService extends TextService {

  /** Called once, before the first request. Keep the context for the other methods. */
  void start(ServiceContext context);

  /** Called when the time of {@link ServiceContext#wakeAt} has come, before any later request. */
  default void wake() {}
}
