package io.quorate.node;

import io.quorate.node.engine.SystemEnvironment;
import io.quorate.node.log.FileDisk;
import io.quorate.node.log.PowerSupply;
import io.quorate.node.spi.Environment;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A process with one member of a replicated map. It reads lines {@code ID VERB ARGUMENTS}, and
 * answers each with {@code ID ok RESULT}, {@code ID refused} or {@code ID unknown}.
 */
final class MapServer {

  private final NodeConfig config;
  private PowerSupply power = new PowerSupply();
  private @Nullable Environment environment;
  private @Nullable Group group;

  private MapServer(NodeConfig config) {
    this.config = config;
  }

  public static void main(String[] args) {
    PrintStream out = System.out;
    System.setOut(System.err);
    try (BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      MapServer server = new MapServer(NodeConfig.read(Path.of(args[0])));
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        String[] words = line.split(" ", 3);
        var _ =
            server
                .execute(words[1], words[2])
                .handle(MapServer::outcome)
                .thenAccept(outcome -> out.println(words[0] + " " + outcome));
      }
    } catch (IOException | RuntimeException e) {
      System.err.println("the server ends: " + e);
    } finally {
      Runtime.getRuntime().halt(0);
    }
  }

  private static String outcome(byte[] result, @Nullable Throwable failure) {
    return switch (failure) {
      case null -> "ok " + new String(result, StandardCharsets.UTF_8);
      case RefusedException _ -> "refused";
      default -> "unknown";
    };
  }

  private CompletableFuture<byte[]> execute(String verb, String argument) throws IOException {
    byte[] bytes = argument.getBytes(StandardCharsets.UTF_8);
    switch (verb) {
      case "append" -> {
        return Objects.requireNonNull(group).propose(bytes);
      }
      case "get" -> {
        return Objects.requireNonNull(group).read(bytes);
      }
      case "lead" -> {
        return Objects.requireNonNull(group)
            .transferLeadership(Integer.parseInt(argument))
            .thenApply(_ -> new byte[0]);
      }
      case "format" -> {
        int format = Objects.requireNonNull(group).status().format();
        return CompletableFuture.completedFuture(Journal.bytes(String.valueOf(format)));
      }
      case "open" -> group = Node.open(config).join("map", new TextMap());
      case "power-on" -> powerOn(Integer.parseInt(argument));
      case "skip-syncs" -> power.skipSyncs();
      case "stall" -> power.stall();
      case "power-off" -> {
        Environment running = Objects.requireNonNull(environment);
        power.cut((FileDisk) running.disk(), running::close, new Random(Long.parseLong(argument)));
      }
      default -> throw new IllegalArgumentException(verb);
    }
    return CompletableFuture.completedFuture(new byte[0]);
  }

  private void powerOn(int segmentBytes) {
    power = new PowerSupply();
    environment =
        SystemEnvironment.open(
            config, loop -> power.open(config.data(), config.id(), loop, segmentBytes));
    group = Node.open(config, environment).join("map", new TextMap());
  }

  /** The command {@code KEY TEXT} appends to a value, so a lost or repeated one shows for good. */
  private static final class TextMap implements StreamingStateMachine {
    private final Properties values = new Properties();

    @Override
    public byte[] apply(byte[] command) {
      String[] words = new String(command, StandardCharsets.UTF_8).split(" ", 2);
      values.setProperty(words[0], values.getProperty(words[0], "") + words[1]);
      return new byte[0];
    }

    @Override
    public byte[] query(byte[] key) {
      return values
          .getProperty(new String(key, StandardCharsets.UTF_8), "")
          .getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public View freeze() {
      Properties frozen = (Properties) values.clone();
      return out -> frozen.store(out, null);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      values.clear();
      values.load(in);
    }
  }
}
