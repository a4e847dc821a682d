package io.quorate.store.service;

import com.google.protobuf.Descriptors.MethodDescriptor;
import io.quorate.store.rpc.RpcCall;
import io.quorate.store.status.Code;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Consumer;

/** Counts the calls that it is shown, by method and by how they end. Thread-safe. */
public final class CallCounts implements Consumer<RpcCall> {

  /**
   * The calls of one method.
   *
   * @param ended by the number of their code
   */
  record Counts(AtomicLong started, AtomicLongArray ended, Durations durations) {}

  private final Map<MethodDescriptor, Counts> byMethod = new ConcurrentHashMap<>();

  @Override
  public void accept(RpcCall call) {
    Counts counts =
        byMethod.computeIfAbsent(
            call.descriptor(),
            _ ->
                new Counts(
                    new AtomicLong(), new AtomicLongArray(Code.values().length), new Durations()));
    counts.started().incrementAndGet();
    long startNs = System.nanoTime();
    call.whenClosed(() -> {
      counts.durations().add(System.nanoTime() - startNs);
      counts.ended().incrementAndGet(call.outcome().number());
    });
  }

  /** A live view of the methods that have been called. */
  Map<MethodDescriptor, Counts> byMethod() {
    return byMethod;
  }
}
