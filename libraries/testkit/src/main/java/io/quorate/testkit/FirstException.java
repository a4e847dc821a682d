package io.quorate.testkit;

import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.app.OwnProtocol;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.ProvidedStore;
import io.quorate.fabric.app.RealServer;
import io.quorate.spi.Feature;
import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ProtocolNode;
import io.quorate.spi.ServiceContext;
import io.quorate.spi.StreamService;
import io.quorate.spi.TextService;
import io.quorate.spi.TimedService;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Captures the first exception from a user's code, so that the report has its stack trace. */
final class FirstException {

  private @Nullable Throwable first;

  @Nullable Throwable first() {
    return first;
  }

  /** The same application, with its exceptions captured. */
  Application watch(Application tried) {
    return switch (tried) {
      case OwnService service -> watch(service);
      case OwnMachine machine -> machine.reportingTo(this::note);
      case Protocol _, ProvidedStore _, OwnProtocol _, RealServer _ -> tried;
    };
  }

  private OwnService watch(OwnService tried) {
    Supplier<? extends OrderingProtocol> protocol = tried.protocol();
    return new OwnService(
        () -> watch(tried.copies().get()),
        tried.requests(),
        tried.specification(),
        protocol == null ? null : () -> watch(protocol.get()),
        tried.source());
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

  private OrderingProtocol watch(OrderingProtocol protocol) {
    return new OrderingProtocol() {
      @Override
      public void start(ProtocolNode node, List<byte[]> saved) {
        run(() -> protocol.start(node, saved));
      }

      @Override
      public void receive(int from, byte[] frame) {
        run(() -> protocol.receive(from, frame));
      }

      @Override
      public String describe(byte[] frame) {
        return protocol.describe(frame);
      }

      @Override
      public long slot(byte[] frame) {
        return protocol.slot(frame);
      }

      @Override
      public String describeRecord(byte[] record) {
        return protocol.describeRecord(record);
      }

      @Override
      public String role() {
        return protocol.role();
      }

      @Override
      public String state() {
        return protocol.state();
      }

      @Override
      public void tick() {
        run(protocol::tick);
      }

      @Override
      public Set<Feature> features() {
        return protocol.features();
      }

      @Override
      public void read(long read) {
        run(() -> protocol.read(read));
      }

      @Override
      public void change(Set<Integer> voters) {
        run(() -> protocol.change(voters));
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
