package io.quorate.ovs.server;

import java.util.OptionalLong;

/** One life of a host's server, from its start with an empty state. */
public interface Server {

  boolean isAlive();

  /** Why it has ended, in one line. */
  String lastWords();

  /** Why it cannot run under the log's clock; empty unless that is known. */
  default String obstacle() {
    return "";
  }

  /** The process that was started; empty for a built-in server. */
  default OptionalLong pid() {
    return OptionalLong.empty();
  }

  /** Stalls it, or lets it go on. */
  void pause(boolean paused);

  /** Ends it without warning, and returns when its socket is closed. */
  void kill();
}
