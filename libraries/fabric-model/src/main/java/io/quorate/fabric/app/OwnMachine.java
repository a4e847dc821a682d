package io.quorate.fabric.app;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.check.model.Model;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.spi.ServiceModel;
import io.quorate.spi.Step;
import io.quorate.spi.TextService;
import java.util.HexFormat;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A user's state machine, which runs in nodes on the fabric's hosts instead of in its switches.
 *
 * @param questions null if clients only propose
 * @param specification null to compare with a single copy
 * @param isBinary whether requests and replies are shown in hexadecimal instead of as UTF-8
 * @param onThrown is given what a copy throws
 */
public record OwnMachine(
    Supplier<? extends StateMachine> copies,
    Function<? super RandomGenerator, byte[]> commands,
    @Nullable Function<? super RandomGenerator, byte[]> questions,
    @Nullable ServiceModel<?> specification,
    boolean isBinary,
    Consumer<Throwable> onThrown)
    implements Application {

  private static final String PROPOSE = "propose ";
  private static final String READ = "read ";

  /** The same, with another listener for exceptions. */
  public OwnMachine reportingTo(Consumer<Throwable> listener) {
    return new OwnMachine(copies, commands, questions, specification, isBinary, listener);
  }

  /** The same, with other copies. */
  public OwnMachine withCopies(Supplier<? extends StateMachine> others) {
    return new OwnMachine(others, commands, questions, specification, isBinary, onThrown);
  }

  /** A request or a reply as text. */
  public String text(byte[] bytes) {
    return isBinary ? HexFormat.of().formatHex(bytes) : new String(bytes, UTF_8);
  }

  /** A request as the history has it. */
  public String describe(boolean isQuestion, byte[] request) {
    return (isQuestion ? READ : PROPOSE) + text(request);
  }

  /** True if a request of the history is a question. */
  public static boolean isQuestion(String described) {
    return described.startsWith(READ);
  }

  /**
   * The bytes of a request of the history.
   *
   * @throws IllegalArgumentException if {@link #describe} cannot have returned the text
   */
  public byte[] bytes(String described) {
    if (!isQuestion(described) && !described.startsWith(PROPOSE)) {
      throw new IllegalArgumentException("neither a command nor a question: " + described);
    }
    String text = argument(described);
    return isBinary ? HexFormat.of().parseHex(text) : text.getBytes(UTF_8);
  }

  /** The machine as a service whose requests are those of the history. */
  public OwnService asService() {
    ServiceModel<?> ofRequests = specification == null ? null : new OfRequests<>(specification);
    return new OwnService(
        this::singleCopy, random -> describe(false, commands.apply(random)), ofRequests, null);
  }

  @Override
  public UdpService service() {
    return asService().service();
  }

  @Override
  public StateMachine machine() {
    return copies.get();
  }

  @Override
  public boolean hasQuestions() {
    return false;
  }

  @Override
  public String request(byte[] datagram) {
    return asService().request(datagram);
  }

  @Override
  public Model<?> model() {
    return asService().model();
  }

  private TextService singleCopy() {
    StateMachine copy = copies.get();
    return request -> {
      byte[] bytes = bytes(request);
      return text(isQuestion(request) ? copy.query(bytes) : copy.apply(bytes));
    };
  }

  private static String argument(String request) {
    return request.substring(request.indexOf(' ') + 1);
  }

  /** Gives the user's model the bare requests, and lets no question change its state. */
  private record OfRequests<S>(ServiceModel<S> model) implements ServiceModel<S> {
    @Override
    public S initial() {
      return model.initial();
    }

    @Override
    public Step<S> next(S state, String request) {
      Step<S> step = model.next(state, argument(request));
      return isQuestion(request) ? new Step<>(state, step.answer()) : step;
    }

    @Override
    public @Nullable Object part(String request) {
      return model.part(argument(request));
    }
  }
}
