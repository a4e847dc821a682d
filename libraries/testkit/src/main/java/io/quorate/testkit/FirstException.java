package io.quorate.testkit;

import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.ProvidedStore;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.switchprogram.ProtocolCode;
import io.quorate.spi.ServiceContext;
import io.quorate.spi.StreamService;
import io.quorate.spi.TextService;
import io.quorate.spi.TimedService;
import org.jspecify.annotations.Nullable;

/** Captures the first exception from a user's code, so that the report has its stack trace. */
final class FirstException {

  private @Nullable Throwable first;

  @Nullable Throwable first() {
    return first;
  }

  /** The same scenario, with the exceptions of the user's code captured. */
  Scenario watch(Scenario tried) {
    Application watched =
        switch (tried.application()) {
          case OwnService own ->
              new OwnService(
                  () -> watch(own.copies().get()),
                  own.requests(),
                  own.specification(),
                  own.source());
          case OwnMachine machine -> machine.reportingTo(this::note);
          case Protocol _, ProvidedStore _, RealServer _ -> tried.application();
        };
    ProtocolCode code = ProtocolCode.of(tried.fabric());
    return code == null
        ? tried.with(watched)
        : tried
            .with(watched)
            .with(
                tried
                    .fabric()
                    .withCode(
                        new ProtocolCode(code.members(), code.invariants(), this::note), null));
  }

  private TextService watch(TextService copy) {
    TextService watched =
        request -> {
          try {
            return copy.answer(request);
          } catch (RuntimeException | Error e) {
            note(e);
            throw e;
          }
        };
    return switch (copy) {
      case StreamService streams -> watch(streams, watched);
      case TimedService timed -> watch(timed, watched);
      default -> watched;
    };
  }

  private StreamService watch(StreamService copy, TextService answers) {
    return new StreamService() {
      @Override
      public void start(ServiceContext context) {
        run(() -> copy.start(context));
      }

      @Override
      public String answer(String request) {
        return answers.answer(request);
      }

      @Override
      public void wake() {
        run(copy::wake);
      }

      @Override
      public void opened(Connection connection) {
        run(() -> copy.opened(connection));
      }

      @Override
      public void received(Connection from, byte[] bytes) {
        run(() -> copy.received(from, bytes));
      }

      @Override
      public void ended(Connection from) {
        run(() -> copy.ended(from));
      }

      @Override
      public void closed(Connection connection) {
        run(() -> copy.closed(connection));
      }

      @Override
      public byte[] encodeRequest(String request) {
        return copy.encodeRequest(request);
      }

      @Override
      public @Nullable String decodeAnswer(byte[] received) {
        return copy.decodeAnswer(received);
      }
    };
  }

  private TimedService watch(TimedService copy, TextService answers) {
    return new TimedService() {
      @Override
      public void start(ServiceContext context) {
        run(() -> copy.start(context));
      }

      @Override
      public String answer(String request) {
        return answers.answer(request);
      }

      @Override
      public void wake() {
        run(copy::wake);
      }
    };
  }

  private void run(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | Error e) {
      note(e);
      throw e;
    }
  }

  private void note(Throwable thrown) {
    first = first == null ? thrown : first;
  }
}
