package io.quorate.fabric.app;

import io.quorate.check.history.Call;
import io.quorate.check.model.Kind;
import io.quorate.check.model.Model;
import io.quorate.check.model.Move;
import io.quorate.check.model.Role;
import io.quorate.fabric.script.RequestScript;
import io.quorate.fabric.script.ScriptLine;
import io.quorate.hosts.process.ServerProgram;
import io.quorate.paxos.machine.StateMachine;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An unmodified server program, which the simulator runs in deterministic mode. The clients speak a
 * built-in protocol, send a user's requests, or both.
 *
 * @param workload the built-in protocol that the server speaks; null for none
 * @param script the user's file of requests; null for none
 * @param dialect the requests and the model of a test; if it is given, the other two are null
 */
public record RealServer(
    ServerProgram program,
    boolean hasStreams,
    @Nullable Protocol workload,
    @Nullable RequestScript script,
    @Nullable Dialect dialect)
    implements Application {

  /** The built-in protocol of an application's clients; otherwise the application itself. */
  public static Application spokenBy(Application application) {
    return application instanceof RealServer real && real.workload != null
        ? real.workload
        : application;
  }

  /** For a real server, the built-in one whose faults and limits it gets; otherwise the same. */
  public static Application imitationOf(Application application) {
    if (!(application instanceof RealServer real)) {
      return application;
    }
    return real.hasStreams ? Protocol.REDIS : Protocol.MEMCACHED;
  }

  /**
   * What a client process speaks. Beside a built-in protocol, every second process sends the user's
   * requests.
   *
   * @param number that of the process on its host
   */
  public static Application spokenBy(Application application, int number) {
    return application instanceof RealServer real && real.script != null && number % 2 == 1
        ? real
        : spokenBy(application);
  }

  /** How many processes a client host needs, so that all kinds of requests are sent. */
  public int processesMin() {
    return workload != null && script != null ? 2 : 1;
  }

  @Override
  public boolean hasModel() {
    return workload != null || (dialect != null && dialect.specification() != null);
  }

  /** What a client sends for one of the user's requests. */
  public byte[] bytes(ScriptLine line) {
    return dialect == null ? line.bytes(hasStreams) : dialect.encoder().apply(line.literal());
  }

  /** Null if clients cannot tell where an answer to the user's requests ends. */
  public @Nullable Function<byte[], @Nullable String> decoder() {
    return dialect == null ? null : dialect.decoder();
  }

  public RealServer withStepTimeout(Duration limit) {
    return new RealServer(
        program.with(program.files(), limit), hasStreams, workload, script, dialect);
  }

  @Override
  public UdpService service() {
    throw new IllegalStateException("a real server runs only in deterministic mode");
  }

  @Override
  public StateMachine machine() {
    throw new IllegalStateException("a real server runs only on service hosts");
  }

  @Override
  public boolean hasQuestions() {
    return false;
  }

  @Override
  public String request(byte[] datagram) {
    return workload == null || script != null ? "" : workload.request(datagram);
  }

  @Override
  public Model<?> model() {
    if (dialect != null && dialect.specification() != null) {
      return Dialect.model(dialect.specification());
    }
    Model<?> builtIn = Objects.requireNonNullElse(workload, Protocol.KEY_VALUE).model();
    return workload != null && script == null ? builtIn : besideScript(builtIn);
  }

  /**
   * Wraps a model so that it checks the requests of the built-in workload, and ignores those from
   * the user's request file.
   */
  public static Model<?> besideScript(Model<?> builtIn) {
    return new BesideScript<>(builtIn);
  }

  private record BesideScript<S>(Model<S> builtIn) implements Model<S> {
    @Override
    public String name() {
      return builtIn.name();
    }

    @Override
    public S init() {
      return builtIn.init();
    }

    @Override
    public @Nullable S step(S state, Call call) {
      return call.f().equals(ScriptLine.SEND) ? state : builtIn.step(state, call);
    }

    @Override
    public Role role(Call call) {
      return call.f().equals(ScriptLine.SEND) ? Role.IGNORED : builtIn.role(call);
    }

    @Override
    public @Nullable Object partition(Call call) {
      return call.f().equals(ScriptLine.SEND) ? null : builtIn.partition(call);
    }

    @Override
    public @Nullable Kind kind() {
      return builtIn.kind();
    }

    @Override
    public @Nullable Move move(Call call) {
      return builtIn.move(call);
    }

    @Override
    public @Nullable String refusal(S state, Call call) {
      return builtIn.refusal(state, call);
    }

    @Override
    public String describe(S state) {
      return builtIn.describe(state);
    }
  }
}
