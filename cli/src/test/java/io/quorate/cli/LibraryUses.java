package io.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.quorate.check.Checker;
import io.quorate.check.history.HistoryReader;
import io.quorate.check.model.Models;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.collector.Collector;
import io.quorate.fabric.export.Endpoint;
import io.quorate.fabric.export.SflowEncoder;
import io.quorate.fabric.flow.Datapath;
import io.quorate.fabric.flow.FlowSyntax;
import io.quorate.fabric.flow.Names;
import io.quorate.fabric.flow.Pipeline;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Frame;
import io.quorate.node.Group;
import io.quorate.node.Node;
import io.quorate.node.NodeConfig;
import io.quorate.openflow.OpenFlowListener;
import io.quorate.openflow.SwitchSettings;
import io.quorate.openflow.ovsdb.Ovsdb;
import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.store.Store;
import io.quorate.store.StoreConfig;
import io.quorate.trunk.Trunk;
import io.quorate.trunk.config.ConfigValue;
import io.quorate.trunk.config.TrunkConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** A small program for each library. {@link LibraryAloneTest} loads them with no other library. */
public final class LibraryUses {

  private static final int PATIENCE_MS = 120_000;

  private LibraryUses() {}

  public record CheckHistory(Path folder) implements Callable<String> {
    @Override
    public String call() throws IOException {
      String staleRead =
          """
          {"process": 0, "type": "invoke", "f": "write", "value": 1}
          {"process": 0, "type": "ok", "f": "write", "value": 1}
          {"process": 1, "type": "invoke", "f": "read", "value": null}
          {"process": 1, "type": "ok", "f": "read", "value": 2}
          """;
      Path file = Files.writeString(folder.resolve("history.jsonl"), staleRead);
      Budget budget = Budget.of(Duration.ofMillis(PATIENCE_MS));
      Object verdict = Checker.check(HistoryReader.read(file), Models.named("register"), budget);
      return verdict.getClass().getSimpleName().toLowerCase(Locale.ROOT);
    }
  }

  public record SwitchFrame(Path folder) implements Callable<String> {
    @Override
    public String call() {
      List<String> outputs = new ArrayList<>();
      Pipeline pipeline =
          new Pipeline(
              new Datapath() {
                @Override
                public void output(int port, byte[] frame) {
                  outputs.add("port " + port);
                }

                @Override
                public Verdict run(int program, Frame frame, int inPort) {
                  throw new AssertionError("no flow runs a program");
                }

                @Override
                public boolean isLive(int port) {
                  return true;
                }

                @Override
                public int[] ports() {
                  return new int[] {1, 2};
                }
              });
      pipeline.add(FlowSyntax.flow("in_port=1,actions=output:2", Names.NONE), 0);
      pipeline.process(new byte[60], 1, 0);
      return String.join(", ", outputs);
    }
  }

  public record CollectSample(Path folder) implements Callable<String> {
    @Override
    public String call() {
      byte[] sample =
          SflowEncoder.flowSample(
              new SflowEncoder.Source(1, 1, 100, 100, 0),
              new SflowEncoder.Context("all", 0, 1, 2),
              new byte[60],
              60);
      Collector collector = new Collector(Collector.Grouping.FLOW);
      collector.accept(
          0, endpoint("127.0.0.1"), SflowEncoder.datagram(0x7f000001, 1, 0, List.of(sample)));
      try {
        return endpoint("nowhere").toString();
      } catch (IllegalArgumentException e) {
        return collector.totals().size() + " flow; " + e.getMessage();
      }
    }

    private static Endpoint endpoint(String text) {
      return Endpoint.parse((problem, _) -> new IllegalArgumentException(problem), text);
    }
  }

  public record GreetSwitch(Path folder) implements Callable<String> {
    @Override
    public String call() throws IOException {
      return "OpenFlow type " + firstMessageType() + "; OVSDB " + firstCharacter();
    }

    private static int firstMessageType() throws IOException {
      try (OpenFlowListener listener =
              OpenFlowListener.listen(
                  OpenFlowListener.loopback(0), SwitchSettings.usual(), _ -> {});
          Socket socket = new Socket()) {
        socket.connect(listener.address());
        socket.setSoTimeout(PATIENCE_MS);
        return socket.getInputStream().readNBytes(2)[1];
      }
    }

    private static char firstCharacter() throws IOException {
      try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
          ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
        server.setSoTimeout(PATIENCE_MS);
        Future<Ovsdb> connecting =
            threads.submit(() ->
                Ovsdb.connect(server.getLocalSocketAddress(), Duration.ofMillis(PATIENCE_MS)));
        try (Socket socket = server.accept()) {
          socket.setSoTimeout(PATIENCE_MS);
          return (char) socket.getInputStream().read();
        } finally {
          connecting.cancel(true);
        }
      }
    }
  }

  public record SendMessage(Path folder) implements Callable<String> {
    @Override
    public String call() throws Exception {
      CompletableFuture<String> received = new CompletableFuture<>();
      try (Trunk one = Trunk.open(config(1, "{id: 2}"));
          Trunk two = Trunk.open(config(2, "{id: 1, address: '" + one.address() + "'}"))) {
        one.bind(7, message -> received.complete(message.length() + " bytes"));
        for (int waitedMs = 0; !two.isUp(1) && waitedMs < PATIENCE_MS; waitedMs += 10) {
          Thread.sleep(10);
        }
        two.send(1, 7, 7, new byte[3]);
        return received.get(PATIENCE_MS, MILLISECONDS);
      }
    }

    private static TrunkConfig config(int id, String peer) {
      String yaml = "id: " + id + "\nlisten: 127.0.0.1:0\npeers: [" + peer + "]";
      return TrunkConfig.from(ConfigValue.parse("trunk.yaml", yaml));
    }
  }

  public record ReplicateValue(Path folder) implements Callable<String> {
    @Override
    public String call() throws IOException {
      String yaml =
          """
          id: 1
          listen: 127.0.0.1:0
          data: state
          election-timeout: 200 milliseconds
          request-timeout: 2 minutes
          """;
      Path file = Files.writeString(folder.resolve("node.yaml"), yaml);
      try (Node node = Node.open(NodeConfig.read(file))) {
        Group map = node.join("map", new KeyValueMachine());
        map.propose("put colour blue".getBytes(UTF_8)).join();
        return new String(map.read("get colour".getBytes(UTF_8)).join(), UTF_8);
      }
    }
  }

  public record ServeKey(Path folder) implements Callable<String> {
    @Override
    public String call() throws IOException, InterruptedException {
      try (Store store = Store.open(StoreConfig.of(folder));
          HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
        http.send(
            HttpRequest.newBuilder(URI.create(store.endpoint() + "/v3/kv/put"))
                .POST(HttpRequest.BodyPublishers.ofString("{\"key\":\"YQ==\"}"))
                .build(),
            HttpResponse.BodyHandlers.discarding());
        HttpRequest scrape =
            HttpRequest.newBuilder(URI.create(store.endpoint() + "/metrics")).build();
        List<String> keys =
            http.send(scrape, HttpResponse.BodyHandlers.ofLines())
                .body()
                .filter(line -> line.startsWith("quorate_store_keys"))
                .toList();
        return "revision " + store.list("").join().revision() + "; " + String.join("", keys);
      }
    }
  }
}
