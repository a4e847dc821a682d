package io.quorate.ovs.server;

import io.quorate.hosts.step.Bundle;
import io.quorate.hosts.step.Step;
import org.jspecify.annotations.Nullable;

/**
 * Logs the requests and ticks among the steps that reach a host, each once and in order, as its
 * server takes them. Not thread-safe.
 */
final class SteppedLog {

  private static final long NOT_STARTED = -1;

  private final DatagramLog log;

  /** The numbers of the latest start, and of the last step that was logged. */
  private long started = NOT_STARTED;

  private long last = NOT_STARTED;

  SteppedLog(DatagramLog log) {
    this.log = log;
  }

  void received(byte[] datagram) {
    Bundle.split(datagram).forEach(each -> received(Step.decode(each)));
  }

  private void received(@Nullable Step step) {
    if (step == null) {
      return;
    }
    if (step.kind() == Step.Kind.START) {
      started = step.number();
      last = last == NOT_STARTED ? started : last;
    } else if (last != NOT_STARTED && step.number() == last + 1) {
      last++;
      add(step, log);
    }
  }

  /**
   * Joined datagrams are logged as their clients have sent them. A record without a sender precedes
   * them, which tells the reader, as a tick does, that this log does not have a record for each
   * step.
   */
  static void add(Step step, DatagramLog log) {
    if (step.hasJoinedDatagrams()) {
      log.received(0, 0, new byte[0]);
    }
    step.parts().forEach(each -> log.received(each.client(), each.clientPort(), each.payload()));
  }

  /** The log has been emptied. A server is started before it is {@code loaded}. */
  void cleared(boolean loaded) {
    started = loaded ? started : NOT_STARTED;
    last = started;
  }
}
