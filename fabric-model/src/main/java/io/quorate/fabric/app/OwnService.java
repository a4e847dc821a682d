package io.quorate.fabric.app;

import io.quorate.check.history.HistoryRecorder;
import io.quorate.check.model.Model;
import io.quorate.fabric.breach.ServiceFailure;
import io.quorate.fabric.client.RequestSource;
import io.quorate.fabric.random.SeededRandom;
import io.quorate.fabric.server.DuplicateRequestCache;
import io.quorate.fabric.server.LoneCopy;
import io.quorate.fabric.server.RequestModel;
import io.quorate.fabric.server.ServiceSource;
import io.quorate.fabric.server.TextStateMachine;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ServiceModel;
import io.quorate.spi.TextService;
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
 * @param protocol creates the ordering protocol each time a member starts; null for Paxos
 * @param source where the classes were loaded from; null if they were passed in code
 */
public record OwnService(
    Supplier<? extends TextService> copies,
    Function<? super RandomGenerator, String> requests,
    @Nullable ServiceModel<?> specification,
    @Nullable Supplier<? extends OrderingProtocol> protocol,
    @Nullable ServiceSource source)
    implements Application {

  /** The function name of every operation in the history. */
  public static final String REQUEST = "request";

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
    DuplicateRequestCache cache = DuplicateRequestCache.ofText(answering(copies.get()));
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
        return new Request(REQUEST, null, command, command, true);
      }

      @Override
      public boolean answered(String answer, HistoryRecorder history, int of, long nowNs) {
        history.ok(of, answer, nowNs);
        return true;
      }
    };
  }

  @Override
  public boolean hasQuestions() {
    return false;
  }

  @Override
  public String request(byte[] datagram) {
    return DuplicateRequestCache.request(datagram);
  }

  @Override
  public Model<?> model() {
    return specification == null
        ? new RequestModel<>(new LoneCopy(copies))
        : new RequestModel<>(specification);
  }
}
