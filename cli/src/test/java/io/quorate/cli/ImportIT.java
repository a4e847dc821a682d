package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Switch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An imported fabric is the one that {@code attach} finds. */
@Tag("long")
final class ImportIT extends BesideMininet {

  private static final String FAT_TREE =
      """
      from mininet.topo import Topo
      class FatTree(Topo):
          def build(self):
              for pod in (1, 2):
                  for n in (1, 2):
                      self.addLink(self.addHost(f"h{pod}{n}"), self.addSwitch(f"3{pod}{n}"))
                      self.addLink(self.addSwitch(f"10{n}"), self.addSwitch(f"2{pod}{n}"))
                  for upper, edge in ((1, 1), (1, 2), (2, 1), (2, 2)):
                      self.addLink(f"2{pod}{upper}", f"3{pod}{edge}")
      topos = {"fat": FatTree}
      """;

  @TempDir private Path temp = Path.of("");

  private static List<Set<String>> links(Fabric fabric, List<String> among) {
    return fabric.switchLinks().stream()
        .map(each -> Set.of(each.a(), each.b()))
        .filter(among::containsAll)
        .toList();
  }

  private static List<String> hosts(Fabric fabric) {
    return fabric.hosts().stream()
        .map(each -> each.role() + " " + each.name() + " on " + each.attachedTo())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"linear,3", "tree,2,3", "torus,3,3", "fat"})
  void bothFindTheSameNetwork(String topo) throws IOException, InterruptedException {
    List<String> script =
        topo.equals("fat")
            ? List.of(Files.writeString(temp.resolve("fat.py"), FAT_TREE).toString())
            : List.of();
    List<String> words = new ArrayList<>(List.of(temp + "/run", "--topo", topo));
    script.forEach(each -> words.addAll(List.of("--custom", each)));
    List<String> call = new ArrayList<>(List.of("import", "--topo", topo, "--out=" + temp + "/f"));
    call.addAll(script);

    var _ = python(CASES.resolve("test_import.py"), words.toArray(String[]::new));
    assertThat(Invocation.of(call.toArray()).exitCode()).isZero();

    Fabric found = FabricFile.read(temp.resolve("run/fabric.yaml"));
    Fabric imported = FabricFile.read(temp.resolve("f"));
    List<String> switches = found.switches().stream().map(Switch::name).toList();
    assertThat(imported.switches()).extracting(Switch::name).isEqualTo(switches);
    assertThat(links(imported, switches))
        .containsExactlyInAnyOrderElementsOf(links(found, switches));
    assertThat(hosts(imported)).isEqualTo(hosts(found));
    assertThat(imported.group().members()).isEqualTo(found.group().members());
    assertThat(imported.group().leader()).isEqualTo(found.group().leader());
  }
}
