package io.quorate.ovs.port;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.ToIntBiFunction;

/**
 * Waits for many ports on one thread. Only that thread may use the poller and its ports, except for
 * {@link #wakeUp()}.
 *
 * <p>A wait is as precise as the kernel's timers: with {@link #precise()}, within tens of
 * microseconds. Ports are served in turn, a bounded batch each, so that a flooded one does not
 * starve the rest.
 */
public final class Poller implements AutoCloseable {

  /** Turns in which only rings are looked at, while frames keep coming, before all are asked. */
  private static final int TURNS_WITHOUT_CALL = 16;

  private static final int SET_TIMERSLACK = 29;

  private record Entry(PolledPort port, FrameHandler handler) {}

  private final PollSet waits = new PollSet();

  /** Replaced, never changed, so that a handler may add and remove ports. */
  private List<Entry> entries = List.of();

  private int changes;
  private int turns;

  /** True if the ports have changed since the last wait. */
  private boolean isUnwatched;

  /** True if some port must be asked although it has no event. */
  private boolean anyLooks;

  /** True if the last poll has found frames, so that more may be ready. */
  private boolean isBusy;

  private boolean closed;

  /** A poller without ports, which {@link #poll} can use to sleep until it is woken. */
  public Poller() {}

  /**
   * From the next poll on, the port's frames go to the handler. A port is in one poller at most.
   */
  public void add(RawPort port, FrameHandler handler) {
    List<Entry> more = new ArrayList<>(entries);
    PolledPort added = (PolledPort) port;
    more.add(new Entry(added, handler));
    entries = List.copyOf(more);
    added.joins(waits);
    watch();
    // Frames that arrived before the port joined raised no signal.
    waits.signal();
  }

  /** Removes a port without closing it. Its handler may call this, but must not close the port. */
  public void remove(RawPort port) {
    List<Entry> others = entries.stream().filter(entry -> entry.port() != port).toList();
    if (others.size() < entries.size()) {
      entries = others;
      ((PolledPort) port).joins(null);
      watch();
    }
  }

  private void watch() {
    changes++;
    isUnwatched = true;
  }

  /**
   * Waits until a port has frames, gives them to the ports' handlers, and returns. Also returns
   * when the time is over or {@link #wakeUp} is called, and sometimes spuriously.
   *
   * @param timeoutNs 0 or less does not block, {@link Long#MAX_VALUE} waits for ever
   * @return how many frames the handlers were given
   */
  public int poll(long timeoutNs) {
    int frames = isBusy || anyLooks || isUnwatched ? takeReady() : 0;
    if (frames > 0 && turns++ < TURNS_WITHOUT_CALL) {
      return frames;
    }
    turns = 0;
    if (isUnwatched) {
      isUnwatched = false;
      anyLooks = entries.stream().anyMatch(entry -> entry.port().looks());
      waits.watchMany(entries.stream().mapToInt(entry -> entry.port().descriptor()).toArray());
    }
    waits.await(frames > 0 ? 0 : anyLooks ? Math.min(timeoutNs, PolledPort.LOOK_NS) : timeoutNs);
    frames += takeAll();
    isBusy = frames > 0;
    return frames;
  }

  /** Serves the ports that are known to have frames without a system call. */
  private int takeReady() {
    return fromAll((entry, place) -> {
      if (!entry.port().ready()) {
        return 0;
      }
      int frames = entry.port().take(entry.handler());
      anyLooks |= entry.port().looks();
      return frames;
    });
  }

  private int takeAll() {
    boolean asksAll = anyLooks;
    anyLooks = false;
    return fromAll((entry, place) -> {
      if (!asksAll && waits.events(place) == 0) {
        return 0;
      }
      int frames = entry.port().afterWait(waits.events(place), entry.handler());
      anyLooks |= entry.port().looks();
      if (entry.port().seen() == PortState.GONE) {
        waits.forget(place);
      }
      return frames;
    });
  }

  /** If a handler changes the ports, the rest are served by the next poll. */
  private int fromAll(ToIntBiFunction<Entry, Integer> served) {
    int frames = 0;
    List<Entry> before = entries;
    int changesBefore = changes;
    for (int i = 0; i < before.size() && changes == changesBefore; i++) {
      frames += served.applyAsInt(before.get(i), i);
    }
    return frames;
  }

  /** The ports, in the order in which they were added. */
  public Collection<RawPort> ports() {
    return entries.stream().<RawPort>map(Entry::port).toList();
  }

  /** Sends the batches of all ports; how many frames could not be sent. */
  public int flush() {
    int unsent = 0;
    for (int i = 0; i < entries.size(); i++) {
      unsent += entries.get(i).port().flush();
    }
    return unsent;
  }

  /** Any thread: ends the wait, or if nobody waits, the next one. */
  public void wakeUp() {
    waits.signal();
  }

  /**
   * Lets the calling thread's waits end within microseconds of their time, at the price of more
   * wake-ups: the kernel's usual slack is 50 µs. Does nothing where there is no such setting.
   */
  public static void precise() {
    if (Native.isLinux()) {
      Libc.prctl(SET_TIMERSLACK, 1);
    }
  }

  /** Frees its own memory; the ports stay open, and belong to no poller. */
  @Override
  public void close() {
    if (!closed) {
      closed = true;
      entries.forEach(entry -> entry.port().joins(null));
      entries = List.of();
      waits.close();
    }
  }
}
