package io.quorate.trunk;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Finds the receiver for each message. Any thread may bind and unbind; the event loop delivers. */
final class Endpoints {

  private record Binding(Receiver receiver, boolean autobound, AtomicLong messages) {}

  private final Map<Integer, Binding> bindings = new ConcurrentHashMap<>();
  private final AtomicInteger autobound = new AtomicInteger();
  private final int autoboundMax;
  private final IntFunction<@Nullable Receiver> factory;
  private final @Nullable Receiver fallback;

  Endpoints(
      int autoboundMax, IntFunction<@Nullable Receiver> factory, @Nullable Receiver fallback) {
    this.autoboundMax = autoboundMax;
    this.factory = factory;
    this.fallback = fallback;
  }

  void bind(int endpoint, Receiver receiver) {
    if (bindings.putIfAbsent(endpoint, new Binding(receiver, false, new AtomicLong())) != null) {
      throw new IllegalStateException("endpoint " + endpoint + " is already bound");
    }
  }

  void unbind(int endpoint) {
    Binding removed = bindings.remove(endpoint);
    if (removed != null && removed.autobound()) {
      autobound.decrementAndGet();
    }
  }

  void deliver(TrunkMessage message, boolean mayAutobind) {
    Binding binding = bindings.get(message.destination());
    if (binding == null && mayAutobind && autobound.get() < autoboundMax) {
      binding = autobind(message.destination());
    }
    if (binding != null) {
      // There is one writer, so the increment need not be atomic.
      binding.messages().setRelease(binding.messages().getPlain() + 1);
      binding.receiver().receive(message);
    } else if (fallback != null) {
      fallback.receive(message);
    } else if (mayAutobind && autobound.get() >= autoboundMax) {
      message.refuse("autobind has reached limits.endpoints, " + autoboundMax);
    } else {
      message.refuse("it is not bound");
    }
  }

  private @Nullable Binding autobind(int endpoint) {
    Receiver receiver = factory.apply(endpoint);
    if (receiver != null
        && bindings.putIfAbsent(endpoint, new Binding(receiver, true, new AtomicLong())) == null) {
      autobound.incrementAndGet();
    }
    return bindings.get(endpoint);
  }

  List<EndpointStats> stats() {
    List<EndpointStats> stats = new ArrayList<>();
    bindings.forEach((id, binding) ->
        stats.add(new EndpointStats(id, binding.autobound(), binding.messages().get())));
    stats.sort(Comparator.comparingInt(EndpointStats::id));
    return List.copyOf(stats);
  }
}
