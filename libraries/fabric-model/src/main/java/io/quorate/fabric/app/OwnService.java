package io.quorate.fabric.app;

import io.quorate.base.file.BadFile;
import io.quorate.base.random.SeededRandom;
import io.quorate.base.text.Printable;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.check.model.Model;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Service;
import io.quorate.fabric.ServiceClass;
import io.quorate.fabric.breach.ServiceFailure;
import io.quorate.fabric.client.RequestSource;
import io.quorate.fabric.server.DuplicateRequestCache;
import io.quorate.fabric.server.LoneCopy;
import io.quorate.fabric.server.RequestModel;
import io.quorate.fabric.server.TextStateMachine;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.spi.ServiceModel;
import io.quorate.spi.Step;
import io.quorate.spi.StreamService;
import io.quorate.spi.TextService;
import io.quorate.spi.TimedService;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A service supplied by the user.
 *
 * @param copies creates empty instances of the service
 * @param requests generates the clients' requests
 * @param specification the expected behaviour; null to compare with a single instance
 * @param source where the classes were loaded from; null if they were passed in code
 */
public record OwnService(
    Supplier<? extends TextService> copies,
    Function<? super RandomGenerator, String> requests,
    @Nullable ServiceModel<?> specification,
    @Nullable ServiceClass source)
    implements Application {

  /** The function name of every operation in the history. */
  public static final String REQUEST = "request";

  /** Begins a datagram that a service sends beside its answers. */
  public static final String UNASKED = "* ";

  /** True if the application runs only under the log's clock. */
  public static boolean isTimed(Application application) {
    return application instanceof OwnService own && own.copies.get() instanceof TimedService;
  }

  /**
   * Checks that the fabric can give this service the time, if it needs that.
   *
   * @throws BadFile if this service is timed, and switches would have to run it themselves
   */
  public void requireClock(Fabric fabric) {
    if (isTimed(this)
        && fabric.services().stream()
            .anyMatch(each -> each.service().delivery() != Service.Delivery.PACKETS)) {
      throw BadFile.whole(
          fabric.name(),
          "runs a service in its switches, which have no clock for a TimedService",
          "use a fabric with `delivery: packets`, such as wan-three");
    }
  }

  /** Calls a method of an instance, so that an exception is reported as a bug of the service. */
  public static void call(String method, Runnable call) {
    try {
      call.run();
    } catch (Exception | AssertionError | LinkageError | StackOverflowError thrown) {
      throw ServiceFailure.in(method, thrown);
    }
  }

  /** Wraps an instance so that an exception or a null reply is reported as a bug of the service. */
  public static UnaryOperator<String> answering(TextService copy) {
    return request -> {
      String answer;
      try {
        answer = copy.answer(request);
      } catch (Exception | AssertionError | LinkageError | StackOverflowError thrown) {
        throw new ServiceFailure(request, thrown);
      }
      if (answer == null) {
        throw new ServiceFailure(request, null);
      }
      return answer;
    };
  }

  @Override
  public UdpService service() {
    return overUdp(copies.get());
  }

  /** Puts an instance behind a {@link DuplicateRequestCache}. */
  public static UdpService overUdp(TextService copy) {
    DuplicateRequestCache cache = DuplicateRequestCache.ofText(answering(copy));
    return new UdpService() {
      @Override
      public byte @Nullable [] answer(byte[] request) {
        return cache.answer(request);
      }

      @Override
      public long stateDigest() {
        return cache.digest(0);
      }
    };
  }

  @Override
  public StateMachine machine() {
    return new TextStateMachine(copies);
  }

  /** Creates the request generator of one client process. */
  public RequestSource requests(SeededRandom random) {
    return new RequestSource() {
      @Override
      public Request next() {
        return listed(requests.apply(random));
      }

      @Override
      public Request listed(String command) {
        String sent = Printable.inUtf8(command);
        return new Request(REQUEST, null, sent, sent, true);
      }

      @Override
      public boolean answered(String answer, HistoryRecorder history, int of, long nowNs) {
        history.ok(of, answer, nowNs);
        return true;
      }
    };
  }

  @Override
  public boolean hasStreams() {
    return copies.get() instanceof StreamService;
  }

  @Override
  public boolean hasQuestions() {
    return false;
  }

  @Override
  public String request(byte[] datagram) {
    String request = DuplicateRequestCache.request(datagram);
    return request.startsWith(UNASKED) ? "" : request;
  }

  @Override
  public boolean hasModel() {
    return specification != null || !isTimed(this);
  }

  @Override
  public Model<?> model() {
    if (specification != null) {
      return new RequestModel<>(specification);
    }
    return isTimed(this)
        ? new RequestModel<>(new AnyAnswer())
        : new RequestModel<>(new LoneCopy(copies));
  }

  /**
   * A history has neither the log's time nor its seed, so it cannot be checked against one copy of
   * a timed service. A simulated run compares the replies with such a copy as they arrive.
   */
  private static final class AnyAnswer implements ServiceModel<String> {
    @Override
    public String initial() {
      return "";
    }

    @Override
    public Step<String> next(String state, String request) {
      return new Step<>(state, null);
    }
  }
}
