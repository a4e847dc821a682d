package io.quorate.spi;

import java.net.InetSocketAddress;
import java.util.random.RandomGenerator;

/**
 * What the fabric gives a {@link TimedService}. Use it only within the service's {@code start},
 * {@code answer} and {@code wake}, and the methods of a {@link StreamService} that take a
 * connection; elsewhere its methods throw an {@link IllegalStateException}.
 */
public interface ServiceContext {

  /**
   * The log's time in milliseconds since 1970. It stands still during a call and never runs back.
   * It comes from the switches' clocks, so it jumps ahead if they differ.
   */
  long nowMs();

  /** Cryptographically strong random numbers, from the log's secret seed. */
  RandomGenerator random();

  /**
   * Has {@link TimedService#wake} called once, at this time but at least a millisecond from now. It
   * replaces the time given before; {@link Long#MAX_VALUE} means never.
   */
  void wakeAt(long timeMs);

  /**
   * The sender of the request that is being answered.
   *
   * @throws IllegalStateException outside {@code answer}
   */
  InetSocketAddress client();

  /**
   * Sends the datagram {@code * TEXT} from the service's port to a {@link #client}. It arrives at
   * most once: if it is lost, nothing sends it again.
   *
   * @throws IllegalArgumentException if the address is not one of IPv4
   */
  void send(InetSocketAddress client, String text);
}
