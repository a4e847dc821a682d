package io.quorate.hosts.qualify;

import io.quorate.hosts.step.StepReport.Datagram;
import org.jspecify.annotations.Nullable;

/** A running server. Its time is real, unless it is under the library. */
public interface Copy extends AutoCloseable {

  /**
   * Lets the time come, and then gives the server the request, if there is one. Without a request,
   * a plain server may return earlier, when it has sent something.
   */
  void take(long timeNs, @Nullable Datagram request);

  /** When the server may next send something by itself. */
  long nextNs();

  /** All that has happened so far. */
  Transcript transcript();

  /** Ends the server, and all that it has started. */
  @Override
  void close();
}
