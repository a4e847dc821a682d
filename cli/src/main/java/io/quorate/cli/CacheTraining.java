package io.quorate.cli;

import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.inventory.SwitchRecord;
import io.quorate.control.server.ControlConfig;
import io.quorate.control.server.ControlServer;
import io.quorate.store.Store;
import io.quorate.store.StoreConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.IntStream;

/**
 * The workload from which the launcher builds its ahead-of-time caches: one for short commands, one
 * each for checks, the store and the controller, and one for runs, with every class that a live
 * fabric's processes load.
 */
final class CacheTraining {

  /** Packages whose classes only live runs need; a live run itself would need root. */
  private static final List<String> LIVE =
      List.of(
          "io/quorate/ovs/",
          "io/quorate/openflow/",
          "io/netty/channel/",
          "io/netty/buffer/",
          "io/netty/util/");

  /** Packages that a store's connections need, to clients and to other members. */
  private static final List<String> STORE =
      List.of(
          "io/netty/handler/codec/http2/",
          "io/quorate/store/",
          "io/quorate/trunk/",
          "io/quorate/node/");

  /** Packages that the controller needs once a switch has connected. */
  private static final List<String> SWITCHES =
      List.of(
          "io/quorate/control/",
          "io/quorate/fabric/controller/",
          "io/quorate/fabric/flow/",
          "io/quorate/fabric/switchapp/",
          "io/quorate/openflow/");

  private static final int STORE_PUTS = 10_000;

  private CacheTraining() {}

  /** Arguments: the cache, the project's directory, the jar, and a directory to write to. */
  public static void main(String[] args) throws IOException {
    Main.endOnFault(Thread.currentThread());
    Console console = Console.ofProcess();
    Path home = Path.of(args[1]);
    Path scratch = Files.createDirectories(Path.of(args[3]));
    switch (args[0]) {
      case "short" -> forShortCalls(console);
      case "check" -> forChecks(console, home, scratch);
      case "store" -> forStores(console, args[2]);
      case "control" -> forControllers(console, args[2]);
      default -> forRuns(console, home, args[2], scratch);
    }
    System.exit(0);
  }

  private static void forChecks(Console console, Path home, Path scratch) throws IOException {
    TrainingHistories.write(scratch);
    Path shipped = home.resolve("histories");
    for (Path histories : List.of(shipped.resolve("register-stale.edn"), shipped, scratch)) {
      var _ = Main.run(console, "check", histories.toString());
    }
    Path appends = TrainingHistories.writeAppends(scratch);
    var _ = Main.run(console, "check", "--help");
    Main.main(new String[] {"check", appends.toString(), "--initial", "\"\""});
  }

  private static void forShortCalls(Console console) {
    var _ = Main.run(console, "flows", "fabrics/wan-three.yaml", "--switch", "S1");
    var _ = Main.run(console, "check", "--help");
    var _ = Main.run(console, "--help");
    var _ = Main.run(console, "--version");
  }

  private static void forRuns(Console console, Path home, String program, Path scratch)
      throws IOException {
    String fabric = home.resolve("fabrics/wan-three.yaml").toString();
    String out = "--out=" + scratch.resolve("run");
    var _ =
        Main.run(console, "run", fabric, "--faults=random", "--seed=1", "--duration=1500ms", out);
    loadAll(program, LIVE);
  }

  private static void forStores(Console console, String program) throws IOException {
    var _ = Main.run(console, "store", "--help");
    try (Store store = Store.open(StoreConfig.temporary())) {
      IntStream.range(0, STORE_PUTS)
          .mapToObj(i -> store.put("/key/" + i * 7_919 % STORE_PUTS, new byte[100]))
          .toList()
          .forEach(CompletableFuture::join);
      var _ = store.list("/key/1").join();
    }
    loadAll(program, STORE);
  }

  private static void forControllers(Console console, String program) throws IOException {
    var _ = Main.run(console, "control", "--help");
    var _ = Main.run(console, "flows", "fabrics/campus.yaml");
    try (ControlServer server = ControlServer.open(ControlConfig.temporary())) {
      server.ready().join();
      ControlClient api = new ControlClient(server.endpoint());
      String network = "\"network_id\": \"" + api.create("network", "").text("id") + "\"";
      String subnet = api.create("subnet", network + ", \"cidr\": \"10.1.0.0/24\"").text("id");
      String router = "routers/" + api.create("router", "").text("id");
      var _ =
          api.call("PUT", router + "/add_router_interface", "{\"subnet_id\": \"" + subnet + "\"}");
      api.awaitInstalled();
      for (int number = 1; number <= 2; number++) {
        plug(server, number, api.create("port", network).text("id"));
      }
      // The first run of the apps' code costs far more than loading their classes.
      var _ = api.call("GET", "switches/s1/flows", "");
      var _ = api.call("GET", "ports?status=ACTIVE", "");
    }
    loadAll(program, SWITCHES);
  }

  /** Stores what a switch with a tunnel and one port would report. */
  private static void plug(ControlServer server, int number, String port) {
    String name = "s" + number;
    List<InterfaceRecord> interfaces =
        List.of(
            new InterfaceRecord(name, "vxlan", 1, "", true, true, ""),
            new InterfaceRecord(name, "tap", 2, port, false, true, ""));
    server
        .transact(edit -> {
          edit.put(
              SwitchRecord.key(name), new SwitchRecord(name, name, "192.0.2." + number, false));
          interfaces.forEach(each -> edit.put(InterfaceRecord.key(name, each.name()), each));
          return true;
        })
        .join();
  }

  private static void loadAll(String program, List<String> packages) throws IOException {
    try (JarFile jar = new JarFile(program)) {
      jar.stream()
          .map(JarEntry::getName)
          .filter(each -> each.endsWith(".class") && packages.stream().anyMatch(each::startsWith))
          .forEach(CacheTraining::load);
    }
  }

  /** Loads a class without initialising it. */
  private static void load(String file) {
    String name = file.substring(0, file.length() - ".class".length()).replace('/', '.');
    try {
      var _ = Class.forName(name, false, CacheTraining.class.getClassLoader());
    } catch (ClassNotFoundException | LinkageError absent) {
      // It needs an optional library that is absent.
    }
  }
}
