package io.quorate.bench.control;

import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonText;
import io.quorate.bench.control.Cloud.Vm;
import io.quorate.ovs.join.JoinOptions;
import io.quorate.ovs.lab.SwitchLab;
import io.quorate.ovs.topology.RunFile;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The shipped command, with its own store. Ports have the default security group. */
final class QuorateControl implements NetworkController {

  private static final Duration POLL = Duration.ofMillis(50);
  private static final String READY = "serving the API and the page on ";

  private final SwitchLab lab;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<String> networkIds = new ArrayList<>();
  private @Nullable Process process;
  private String endpoint = "";

  QuorateControl(SwitchLab lab) {
    this.lab = lab;
  }

  private void launch(String name, List<String> dialled) throws IOException, InterruptedException {
    Path folder = Files.createDirectories(RunFile.CONTROLLER.in(lab.group().directory()));
    Path file =
        Files.writeString(
            folder.resolve(name + ".yaml"),
            "{data: data, listen: '127.0.0.1:0', switches: {dial: %s}}"
                .formatted(JsonText.write(dialled)));
    String command = System.getProperty("quorate.root") + "/quorate";
    Path log = folder.resolve(name + ".log");
    Process started =
        new ProcessBuilder(command, "control", file.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    process = started;
    Runtime.getRuntime().addShutdownHook(new Thread(started::destroy));
    for (endpoint = ""; endpoint.isEmpty(); Thread.sleep(POLL)) {
      String said = Files.readString(log);
      endpoint =
          said.lines()
              .filter(line -> line.startsWith(READY))
              .findAny()
              .orElse(READY)
              .substring(READY.length());
      if (!started.isAlive()) {
        throw new IOException(said);
      }
    }
  }

  @Override
  public void prepare(Cloud cloud) throws IOException, InterruptedException {
    lab.switches()
        .forEach(each -> each.join(List.of(JoinOptions.Peer.parse("127.0.0.1", true)), null));
    launch("filling", List.of());
    for (int router = 0; router < cloud.routers(); router++) {
      String routerId = create("routers", Stream.of(Map.of("name", "r" + router))).getFirst();
      networkIds.addAll(
          create("networks", Cloud.networksOf(router).mapToObj(n -> Map.of("name", "n" + n))));
      for (String subnet : create("subnets", Cloud.networksOf(router).mapToObj(this::subnet))) {
        call("PUT", "routers/" + routerId + "/add_router_interface", Map.of("subnet_id", subnet));
      }
      create("ports", Cloud.networksOf(router).boxed().flatMap(Cloud::portsOf).map(this::port));
    }
    close();
  }

  private Map<String, Object> subnet(int network) {
    return Map.of(
        "network_id",
        networkIds.get(network),
        "ip_version",
        4,
        "cidr",
        Cloud.prefix(network) + "0/24");
  }

  private Map<String, Object> port(Vm port) {
    return Map.of(
        "name", port.name(),
        "network_id", networkIds.get(port.network()),
        "mac_address", port.mac(),
        "fixed_ips", List.of(Map.of("ip_address", port.ip())));
  }

  @Override
  public void start(int ports) throws IOException, InterruptedException {
    launch(
        "control",
        lab.switches().stream()
            .map(each -> "unix:" + each.runDirectory().resolve("db.sock"))
            .toList());
    while (call("GET", "controllers", null)
            .objects("controllers")
            .getFirst()
            .texts("switches")
            .size()
        < lab.switches().size()) {
      Thread.sleep(POLL);
    }
    do {
      call("GET", "installed?timeout=600", null);
    } while (call("GET", "ports?status=ACTIVE&device_owner=&fields=id", null)
            .objects("ports")
            .size()
        < ports);
  }

  @Override
  public void add(Vm port) throws IOException, InterruptedException {
    create("ports", Stream.of(port(port)));
  }

  private List<String> create(String collection, Stream<Map<String, ?>> items)
      throws IOException, InterruptedException {
    return call("POST", collection, Map.of(collection, items.toList())).objects(collection).stream()
        .map(each -> each.text("id"))
        .toList();
  }

  private JsonObject call(String method, String path, @Nullable Object body)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(endpoint + "/v2.0/" + path))
            .header("Content-Type", "application/json")
            .method(
                method,
                HttpRequest.BodyPublishers.ofString(body == null ? "" : JsonText.write(body)))
            .build();
    HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
    if (answer.statusCode() >= 300) {
      throw new IOException(method + " " + path + ": " + answer.body());
    }
    return JsonText.object(answer.body());
  }

  @Override
  public List<Long> processes() {
    return List.of(Objects.requireNonNull(process).pid());
  }

  @Override
  public void close() {
    if (process != null) {
      process.destroy();
      process.onExit().join();
    }
  }
}
