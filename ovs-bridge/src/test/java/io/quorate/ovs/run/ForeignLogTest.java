package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Host;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.fabric.switchprogram.ReplicaFactory;
import io.quorate.hosts.driver.HostKeeper;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.driver.MemoryFiles;
import io.quorate.hosts.driver.Upkeep;
import io.quorate.node.log.LogOptions;
import io.quorate.node.log.WriteAheadLog;
import io.quorate.ovs.launch.NewLogs;
import io.quorate.ovs.switchprocess.InstanceMachine;
import io.quorate.ovs.switchprocess.InstanceOutput;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Bootstrap;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.Value;
import io.quorate.paxos.store.RecordCodec;
import io.quorate.paxos.store.StoreRecord;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HexFormat;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A switch starts with a log that holds a packet which its service hosts have not had. */
@Timeout(600)
@Tag("real")
final class ForeignLogTest implements InstanceOutput, HostKeeper {

  private static final LogOptions SMALL = new LogOptions(1 << 16, 1 << 20);

  /** An IPv4 header, a UDP header and one byte. */
  private static final byte[] PACKET =
      HexFormat.of().parseHex("4500001d0000000040110000" + "00".repeat(12) + "0009000061");

  private final Fabric fabric = FabricFile.read(TestFabric.SHIPPED.resolve("wan-three.yaml"));
  private final InstanceMachine.Position position = new InstanceMachine.Position(fabric, 0, "S3");
  private final Registers registers =
      Registers.inMemory(Registers.Places.count(new Directory(fabric)));
  private final BlockingQueue<Runnable> loop = new LinkedBlockingQueue<>();
  private final Queue<Consumer<Look>> looks = new ArrayDeque<>();
  private int emitted;
  private final HostSetup hosts =
      new HostSetup(
          HostSetup.LOG_BYTES_MIN,
          null,
          null,
          new MemoryFiles(),
          this,
          null,
          Upkeep.DEFAULT,
          false);
  private int handedOver;

  @TempDir private Path folder;

  @Test
  void theHostsGetThePacketOfTheirOwnClusterOnly() throws InterruptedException {
    boot(22, List.of());
    List<StoreRecord> delivery =
        List.of(
            new StoreRecord.Voted(new Ballot(0, 1), 0, Value.of(7, 1, PACKET)),
            new StoreRecord.Delivered(0, null));

    boot(11, delivery);
    assertThat(handedOver).isZero();

    boot(22, delivery);
    assertThat(handedOver).isEqualTo(3);
  }

  /** Returns when the member has sent its first question, which follows what it replays. */
  private void boot(int clusterId, List<StoreRecord> records) throws InterruptedException {
    ReplicaConfig config = new ReplicaFactory(fabric, 0, new SeededRandom(0)).config("S3");
    Path path = folder.resolve(clusterId + "-" + records.size());
    NewLogs.write(Bootstrap.newGroup(config, clusterId), path, position.logIdentity(), SMALL);
    try (WriteAheadLog log = open(path)) {
      for (StoreRecord record : records) {
        assertThat(log.append(RecordCodec.encode(record, 0, log.salt()))).isTrue();
      }
    }
    try (WriteAheadLog log = open(path)) {
      InstanceMachine machine =
          new InstanceMachine(
              position, 0, 1, 2, log, hosts, false, registers, this, InstanceMachine.Recorder.NONE);
      emitted = 0;
      machine.instance().boot();
      while (emitted == 0) {
        loop.take().run();
      }
      // An empty server is looked at first, and then fed.
      machine.instance().pump();
      while (!looks.isEmpty()) {
        looks
            .remove()
            .accept(new Look(1, false, 0, 0, 0, false, false, "", Look.DEFAULT_BUFFER_BYTES));
      }
      machine.instance().pump();
      machine.advanceTo(40_000_000); // No other member sends its digests of the replies.
      machine.instance().pump();
    }
  }

  @Override
  public void look(Host host, Consumer<Look> seen) {
    looks.add(seen);
  }

  @Override
  public boolean canRestart() {
    return false;
  }

  @Override
  public void restart(Host host, Consumer<String> done) {
    throw new AssertionError("it cannot restart");
  }

  @Override
  public boolean canSave() {
    return false;
  }

  @Override
  public void save(Host host, String file, Consumer<String> done) {
    throw new AssertionError("it cannot save");
  }

  @Override
  public void load(Host host, String file, Consumer<String> done) {
    throw new AssertionError("it cannot load");
  }

  private WriteAheadLog open(Path path) {
    return WriteAheadLog.open(path, position.logIdentity(), SMALL, loop::add, _ -> {});
  }

  @Override
  public void emit(byte[] frame) {
    emitted++;
  }

  @Override
  public boolean handOver(Host to, byte[] frame) {
    handedOver++;
    return true;
  }
}
