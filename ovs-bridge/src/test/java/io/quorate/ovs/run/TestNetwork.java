package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fixture.Patience;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunningProcess;
import io.quorate.ovs.topology.Scratch;
import io.quorate.ovs.topology.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/** A live plain network in a temporary directory. Commands run inside its hosts' namespaces. */
public final class TestNetwork implements AutoCloseable {
  private final Scratch scratch = new Scratch();
  public final LiveFabric live;

  public TestNetwork(String yaml, LinkMode links) throws IOException {
    Files.setPosixFilePermissions(scratch.root(), PosixFilePermissions.fromString("rwxr-xr-x"));
    live =
        LiveFabric.up(
            parse(yaml),
            scratch.root(),
            Scratch.options().withRoot(scratch.root()).withLinks(links));
  }

  public static String campus() throws IOException {
    return Files.readString(Scratch.file("campus"));
  }

  public static Fabric parse(String yaml) {
    return FabricFile.parse(new TextFile("network.yaml", yaml));
  }

  public Shell.Outcome attempt(String host, String script) {
    return new Shell(live.runDirectory()).attemptIn(live.hostNamespace(host), script, "sh -e");
  }

  public String on(String host, String script) {
    Shell.Outcome outcome = attempt(host, script);
    assertThat(outcome.exit()).as("%s: %s%n%s", host, script, outcome.output()).isZero();
    return outcome.output();
  }

  public void awaitPing(String host, String address) {
    Patience.until(
        host + " does not reach " + address,
        () -> attempt(host, "ping -c1 -W1 " + address).exit() == 0);
  }

  public String ovs(String words) {
    return new Shell(live.runDirectory()).run(words.split(" ", -1));
  }

  public List<String> flows(String switchName) {
    return ovs("ovs-ofctl -O OpenFlow13 --no-stats dump-flows " + switchName).lines().toList();
  }

  public RunningProcess process(String name) {
    return live.processes().stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  @Override
  public void close() {
    scratch.close();
  }
}
