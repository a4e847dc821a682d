package io.quorate.control.api;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.quorate.control.core.SwitchConnection;
import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.inventory.SwitchRecord;
import io.quorate.fabric.controller.Command;
import io.quorate.fabric.controller.PacketOut;
import io.quorate.fabric.controller.Update;
import io.quorate.fabric.plan.FlowBook.Entries;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** A switch that confirms everything, with an interface for each of some ports. */
final class FakeSwitch implements SwitchConnection {

  FakeSwitch(ApiFixture api, String name, String... ifaceIds) {
    List<InterfaceRecord> interfaces =
        IntStream.range(0, ifaceIds.length)
            .mapToObj(
                i -> new InterfaceRecord(name, "tap" + i, i + 1, ifaceIds[i], false, true, ""))
            .toList();
    api.core.connected(
        this, new SwitchRecord(name, "0".repeat(16), "192.0.2.1", false), interfaces);
    api.get("installed").is(200);
  }

  @Override
  public CompletableFuture<Long> generation() {
    return completedFuture(0L);
  }

  @Override
  public CompletableFuture<Boolean> becomeMaster(long generation) {
    return completedFuture(true);
  }

  @Override
  public CompletableFuture<Entries> read(Entries expected) {
    return completedFuture(Entries.NONE);
  }

  @Override
  public CompletableFuture<Void> apply(Update update) {
    return completedFuture(null);
  }

  @Override
  public void send(PacketOut packet) {}

  @Override
  public void run(Command command) {}

  @Override
  public CompletableFuture<Void> watch(List<String> addresses) {
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public void close() {}
}
