package io.quorate.ovs.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.ovs.Live;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tasks at both ends of a wire, on one thread. */
@Live
final class PortLoopTest {

  private static final byte[] FRAME = Ways.frame(0x7a01, 64, 1);
  private static final Ways.Way RING =
      new Ways.Way(
          PortKind.FFM, PortOptions.defaults().with(Reception.FRAME_RING).withBufferBytes(1 << 17));

  /** Returns each frame, and has no time-out that could hide a missed wake-up. */
  private static class Echo implements PortLoop.Task {
    final RawPort port;
    final Predicate<Echo> isDone;
    final CountDownLatch begun = new CountDownLatch(1);
    long waitNs = TimeUnit.DAYS.toNanos(1);
    int frames;
    int turns;

    Echo(RawPort port, Predicate<Echo> isDone) {
      this.port = port;
      this.isDone = isDone;
    }

    @Override
    public void frame(MemorySegment memory, long offset, int length, long timestampNs) {
      frames++;
      port.send(memory, offset, length);
    }

    @Override
    public long turn() {
      turns++;
      port.flush();
      return System.nanoTime() + waitNs;
    }

    @Override
    public boolean isDone() {
      boolean done = isDone.test(this);
      begun.countDown();
      return done;
    }

    CompletableFuture<Void> in(PortLoop loop) {
      return loop.add(port, this);
    }
  }

  private static PortLoop loop() {
    return PortLoop.start("test loop", () -> {});
  }

  @ParameterizedTest
  @MethodSource("io.quorate.ovs.port.Ways#ways")
  void twoTasksExchangeFrames(Ways.Way way) {
    try (Wire wire = new Wire(1, 1_500);
        RawPort left = way.left(wire);
        RawPort right = way.right(wire);
        PortLoop loop = loop()) {
      left.send(FRAME, FRAME.length);

      CompletableFuture.allOf(
              new Echo(left, echo -> echo.frames == 20).in(loop),
              new Echo(right, echo -> echo.frames == 20).in(loop))
          .join();

      assertThat(right.statistics().sent()).isEqualTo(20);
    }
  }

  @Test
  void tasksThatAlwaysHaveFramesLeaveANewOneItsTimeOuts() {
    try (Wire wire = new Wire(2, 1_500);
        RawPort left = RING.left(wire);
        RawPort right = RING.right(wire);
        RawPort quiet = wire.left(1, RING.kind(), RING.options());
        PortLoop loop = loop()) {
      Echo timed = new Echo(quiet, echo -> echo.turns == 5);
      timed.waitNs = 2 * Ways.MS;
      AtomicBoolean over = new AtomicBoolean();
      Echo first = new Echo(left, _ -> over.get());
      left.send(FRAME, FRAME.length);
      var busy = CompletableFuture.allOf(first.in(loop), new Echo(right, _ -> over.get()).in(loop));
      // Both rings have gone round many times by then.
      Ways.until(() -> left.statistics().received() > 1_000, Thread::yield);

      long tookNs = Ways.elapsedNs(() -> timed.in(loop).join());
      over.set(true);
      busy.join();

      assertThat(tookNs).isGreaterThanOrEqualTo(4 * timed.waitNs);
      assertThat(first.frames).isGreaterThan(1_000);
    }
  }

  @Test
  void aDeletedInterfaceIsReportedAndCausesNoFurtherTurns() {
    try (Wire wire = new Wire(1, 1_500);
        RawPort port = RING.left(wire);
        PortLoop loop = loop()) {
      List<PortState> states = new ArrayList<>();
      Echo task =
          new Echo(port, echo -> echo.turns == 12) {
            @Override
            public void changed(PortState state) {
              states.add(state);
            }
          };
      task.waitNs = 5 * Ways.MS;
      wire.onLeft("link", "del", "a0");

      long tookNs = Ways.elapsedNs(() -> task.in(loop).join());

      assertThat(states).containsExactly(PortState.GONE);
      assertThat(tookNs).isGreaterThanOrEqualTo(10 * task.waitNs);
    }
  }

  @Test
  void aLoopThatHasCrashedFailsItsTasks() {
    try (Wire wire = new Wire(1, 1_500);
        RawPort port = RING.left(wire);
        PortLoop loop =
            PortLoop.start(
                "test loop",
                () -> {
                  throw new AssertionError("crashed");
                })) {
      assertThatThrownBy(() -> new Echo(port, _ -> true).in(loop).join())
          .hasRootCauseMessage("crashed");
    }
  }

  @Test
  void aTaskThatThrowsEndsAloneAndAnotherThreadCanWakeTheRest() throws InterruptedException {
    try (Wire wire = new Wire(1, 1_500);
        RawPort left = RING.left(wire);
        RawPort right = RING.right(wire);
        PortLoop loop = loop()) {
      AtomicBoolean asked = new AtomicBoolean();
      Echo sleeper =
          new Echo(left, _ -> asked.get()) {
            @Override
            public boolean hasWork() {
              return asked.get();
            }
          };
      CompletableFuture<Void> slept = sleeper.in(loop);
      sleeper.begun.await();
      Echo broken =
          new Echo(
              right,
              _ -> {
                throw new AssertionError("broken");
              });

      assertThatThrownBy(() -> broken.in(loop).join()).hasRootCauseMessage("broken");
      assertThat(slept).isNotDone();
      asked.set(true);
      left.wakeUp();
      slept.join();

      assertThat(sleeper.turns).isEqualTo(2);
    }
  }
}
