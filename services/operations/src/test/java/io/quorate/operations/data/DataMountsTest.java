package io.quorate.operations.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.disk.FileTrees;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.ovs.Live;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.RunFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Live
final class DataMountsTest {
  @TempDir Path root;

  @Test
  void removingARunDirectoryDeletesNothingInItsFolder() throws IOException {
    Path file =
        Path.of(System.getProperty("quorate.root", ".."), "examples/servers/redis/fabric.yaml");
    Fabric fabric = FabricFile.read(file);
    DataFolder data = DataFolder.named(root.resolve("data"));
    Path run = root.resolve("run");
    data.begin(data.plan(fabric, Map.of(), HostOptions.DEFAULT), fabric, Map.of());
    data.attach(run);
    try {
      new RunFiles(run).write(fabric, file);
      Files.writeString(RunFile.SWITCHES.in(run).resolve("log"), "votes");
      assertThat(data.runDirectory()).contains(run);
    } finally {
      LiveFabric.down(run);
    }

    assertThat(run).doesNotExist();
    assertThat(data.runDirectory()).isEmpty();
    assertThat(data.path().resolve("switches/log")).hasContent("votes");

    Path foreign = Files.createFile(data.path().resolve("notes.txt"));
    data.delete();
    assertThat(FileTrees.list(data.path())).containsExactly(foreign);
  }
}
