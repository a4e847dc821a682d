package io.quorate.fabric.client;

import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.RealServer;
import io.quorate.hosts.driver.RequestId;
import org.jspecify.annotations.Nullable;

/** The ids by which a fabric must recognise the retries of the built-in clients. */
public final class RetryIds {
  private RetryIds() {}

  /** Null if the application's clients never repeat a request, or its servers notice that. */
  public static @Nullable RequestId of(Application application) {
    Application spoken = RealServer.spokenBy(application);
    boolean needsOne = spoken == Protocol.MEMCACHED_RETRY || spoken == Protocol.DNS;
    return needsOne ? RequestId.FIRST_TWO_BYTES : null;
  }
}
