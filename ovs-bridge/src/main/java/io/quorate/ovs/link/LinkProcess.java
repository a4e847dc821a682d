package io.quorate.ovs.link;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.NodeNames;
import io.quorate.fabric.machines.Part;
import io.quorate.ovs.process.JavaCommand;
import io.quorate.trunk.socket.ControlSocket;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The process of all links of a live fabric, started in the network namespace of the links' ends.
 * It runs until it receives a signal; its log is its standard output.
 */
public final class LinkProcess {

  private static final String ONLY = "--only=";

  private LinkProcess() {}

  /**
   * The command that starts it with this process's own Java and libraries.
   *
   * @param fabric file of the description
   * @param socket where it listens for {@link LinkControl}
   * @param seed of what links draw
   * @param capture file for all frames, or null
   */
  public static List<String> command(Path fabric, Path socket, long seed, @Nullable Path capture) {
    List<String> command = JavaCommand.prompt(LinkProcess.class, "-Xmx512m");
    command.addAll(List.of(fabric.toString(), socket.toString(), Long.toString(seed)));
    if (capture != null) {
      command.add(capture.toString());
    }
    return command;
  }

  /** An argument, in place of the capture, that limits the process to these links. */
  public static String only(List<Link> links) {
    return ONLY + String.join(",", links.stream().map(LinkProcess::word).toList());
  }

  private static String word(Link link) {
    return NodeNames.word(link.name());
  }

  /** Runs it: {@code FABRIC SOCKET SEED [CAPTURE | --only=LINK,...]}. */
  public static void main(String[] arguments) throws IOException {
    if (arguments.length < 3 || arguments.length > 4) {
      System.err.println("usage: FABRIC SOCKET SEED [CAPTURE]");
      System.exit(2);
    }
    Fabric fabric = FabricFile.read(Path.of(arguments[0]));
    Path socket = Path.of(arguments[1]);
    SeededRandom random = new SeededRandom(Long.parseLong(arguments[2]));
    boolean isPart = arguments.length == 4 && arguments[3].startsWith(ONLY);
    List<String> named =
        isPart ? List.of(arguments[3].substring(ONLY.length()).split(",", -1)) : List.of();
    List<Link> links =
        fabric.links().stream().filter(each -> !isPart || named.contains(word(each))).toList();
    LinkCapture capture =
        arguments.length == 4 && !isPart ? new LinkCapture(fabric, Path.of(arguments[3])) : null;
    Set<String> serviceHosts =
        fabric.hosts().stream()
            .filter(each -> each.role() == Host.Role.SERVICE)
            .map(Host::name)
            .collect(Collectors.toSet());
    LinkRelay relay = new LinkRelay(links, serviceHosts, Part.mtuBytesMax(fabric), random, capture);
    LinkFaults faults = new LinkFaults(links, relay, LinkProcess::setCarrier);
    LinkServer server = new LinkServer(Path.of(arguments[0]), fabric, relay, faults);
    ControlSocket control = ControlSocket.listen(socket, LinkRequest.class, server::answer);
    Thread relaying = Thread.ofPlatform().name("relay").start(relay);
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() -> {
              control.close();
              end(relay, relaying, capture);
            }));
  }

  private static void end(LinkRelay relay, Thread relaying, @Nullable LinkCapture capture) {
    relay.stop();
    try {
      relaying.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (capture != null) {
      capture.close();
      if (capture.omitted() > 0) {
        System.err.println("frames missing from the capture: " + capture.omitted());
      }
    }
  }

  /** Takes both ends down, as when a cable is pulled; their sockets stay. */
  static void setCarrier(int link, boolean up) {
    String state = up ? " up\n" : " down\n";
    String batch =
        "link set " + LinkRelay.endA(link) + state + "link set " + LinkRelay.endB(link) + state;
    try {
      Process ip = new ProcessBuilder("ip", "-batch", "-").redirectErrorStream(true).start();
      try (var stdin = ip.getOutputStream()) {
        stdin.write(batch.getBytes(StandardCharsets.US_ASCII));
      }
      String said;
      try (var stdout = ip.getInputStream()) {
        said = new String(stdout.readAllBytes(), StandardCharsets.UTF_8);
      }
      if (ip.waitFor() != 0) {
        throw new LinkException("ip link set: " + said.strip());
      }
    } catch (IOException e) {
      throw new LinkException("cannot run ip: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LinkException("interrupted", e);
    }
  }
}
