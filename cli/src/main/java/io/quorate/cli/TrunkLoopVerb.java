package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.base.unit.SizeUnits;
import io.quorate.trunk.config.ConfigException;
import io.quorate.trunk.config.PeerConfig;
import io.quorate.trunk.config.PeerOptions;
import io.quorate.trunk.config.TrunkConfig;
import io.quorate.trunk.config.TrunkLimits;
import io.quorate.trunk.loop.LoopClient;
import io.quorate.trunk.loop.LoopException;
import io.quorate.trunk.loop.Payloads;
import io.quorate.trunk.udp.RelayConfig;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate trunk loop}: measures round trips and throughput between two trunks. */
@Command(
    name = "loop",
    header = "Measure round trips and throughput between two trunks.",
    description = {
      "Without FILE, both trunks run in this process. With FILE, this process runs the"
          + " configured trunk and measures the path to a peer that runs './quorate trunk'."
    },
    footer = {
      "  ./quorate trunk loop",
      "  ./quorate trunk loop --blocks 64KiB --lz4",
      "  ./quorate trunk loop a.yaml --peer 2"
    })
final class TrunkLoopVerb implements Callable<Integer> {

  private static final Duration CONNECT_LIMIT = Duration.ofSeconds(10);

  private static final String TEXT =
      """
      payload      %,d bytes
      round trips  %,d; median %,.1f us, p99 %,.1f us, max %,.1f us
      one way      %,.0f messages/s, %,.1f MB/s
      frames       %,.1f messages each, compression ratio %.2f
      """;

  private static final String JSON =
      """
      {"payload-bytes":%s,"round-trips":%s,"median-us":%.1f,"p99-us":%.1f,"max-us":%.1f,\
      "messages-per-second":%.0f,"megabytes-per-second":%.3f,"messages-per-frame":%.1f,\
      "compression-ratio":%.2f}
      """;

  private final Console console;

  @Parameters(paramLabel = "FILE", arity = "0..1", description = "This end's configuration.")
  private @Nullable Path file;

  @Option(
      names = "--peer",
      paramLabel = "ID",
      description = "The other end. Default: the only peer in FILE.")
  private @Nullable Integer peerId;

  @Option(
      names = "--blocks",
      paramLabel = "SIZE",
      description = "The size of each payload. Default: 64B.")
  private String blocks = "64B";

  @Option(names = "--lz4", description = "Compress.")
  private boolean lz4;

  @Option(names = "--no-batch", description = "Write each message on its own.")
  private boolean noBatch;

  @Option(names = "--no-checksum", description = "Send payloads without a checksum.")
  private boolean noChecksum;

  @Option(names = "--random", description = "Send random bytes instead of lines of JSON.")
  private boolean random;

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description = "The duration of each of the two measurements. Default: 2s.")
  private long durationNs = 2_000_000_000;

  @Option(names = "--json", description = "Print the result as JSON.")
  private boolean json;

  TrunkLoopVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    try {
      TrunkConfig config = file == null ? null : RelayConfig.read(file).trunk();
      Payloads payloads =
          new Payloads(blockBytes(config == null ? TrunkLimits.DEFAULT : config.limits()), random);
      try (LoopClient client = open(config)) {
        client.awaitConnection(CONNECT_LIMIT);
        measure(client, payloads);
      }
      return ExitCode.FINE;
    } catch (ConfigException | LoopException | IllegalArgumentException | UncheckedIOException e) {
      console.complain(String.valueOf(e.getMessage()));
      return ExitCode.BAD_INPUT;
    }
  }

  private int blockBytes(TrunkLimits limits) {
    long bytes = SizeUnits.bytes(blocks);
    if (bytes > limits.messageBytes()) {
      throw BadFile.whole(
          "--blocks " + blocks,
          "exceeds the message size limit",
          "give at most " + SizeUnits.format(limits.messageBytes()));
    }
    return (int) bytes;
  }

  private LoopClient open(@Nullable TrunkConfig config) {
    if (config == null) {
      if (peerId != null) {
        throw BadFile.whole(
            "--peer", "needs a configuration file", "name the file that lists the peer");
      }
      return LoopClient.local(withFlags(PeerOptions.DEFAULT));
    }
    List<PeerConfig> chosen =
        config.peers().stream().filter(peer -> peerId == null || peer.id() == peerId).toList();
    if (chosen.size() != 1) {
      throw BadFile.whole(
          "--peer",
          "must name one peer of the file",
          "its peers are " + config.peers().stream().map(PeerConfig::id).toList());
    }
    PeerConfig peer = chosen.getFirst();
    return LoopClient.to(
        config, new PeerConfig(peer.id(), peer.address(), withFlags(peer.options())));
  }

  private PeerOptions withFlags(PeerOptions options) {
    return options
        .withCompress(options.compress() || lz4)
        .withBatch(options.batch() && !noBatch)
        .withChecksum(options.checksum() && !noChecksum);
  }

  private void measure(LoopClient client, Payloads payloads) {
    Duration duration = Duration.ofNanos(durationNs);
    Duration warmUp = Duration.ofNanos(Math.min(durationNs / 2, 2_000_000_000));
    client.roundTrips(payloads, warmUp);
    client.throughput(payloads, warmUp);
    LoopClient.RoundTrips trips = client.roundTrips(payloads, duration);
    LoopClient.Throughput rate = client.throughput(payloads, duration);
    console
        .out()
        .print(
            String.format(
                Locale.ROOT,
                json ? JSON : TEXT,
                payloads.length(),
                trips.count(),
                trips.medianMicros(),
                trips.p99Micros(),
                trips.maxMicros(),
                rate.messagesPerSecond(),
                rate.bytesPerSecond() / 1e6,
                rate.messagesPerFrame(),
                rate.compressionRatio()));
  }
}
