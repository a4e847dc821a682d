package io.quorate.fabric.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.apps.SwitchApps;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Meter;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.fabric.switchapp.Packet;
import io.quorate.fabric.switchapp.Reaction;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Commands, meters and the order of updates, with an app that knows nothing of links. */
final class ReactionsTest {

  private static final String PAIR =
      """
      fabric: pair
      switches: [A, B]
      hosts: [{hosts: [h1, h2], on: A}, {host: h3, on: B}]
      links: [{between: [A, B]}]
      pipeline: {Filter: {table: 0}}
      """;

  /** Drops UDP on the switch from which the last packet-in came. */
  private record Filter() implements SwitchApp<Filter.Config> {
    record Config(Optional<Integer> rate) {}

    @Override
    public void entries(Table own, SwitchView now, Config config) {
      if (now.name().equals(now.store().get("at"))) {
        own.add(200, "udp", "drop");
      }
      own.add(150, "arp", own.limit(10), "controller");
      own.piece(() -> own.add(150, "icmp", own.limit(1, 20), "controller"));
      own.piece(() -> own.add(150, "tcp", own.limit(1, config.rate().orElse(20)), "controller"));
      own.forEachPort(port -> own.add(100, "in_port=" + port.number(), "flood"));
    }

    @Override
    public Reaction packetIn(Packet packet, SwitchView now, Config config) {
      return new Reaction().put("at", now.name()).flushZone(7).resubmit(packet);
    }
  }

  private final Controller controller = start(PAIR);

  private static Controller start(String text) {
    return new Controller(
        TestNetwork.parse(text), SwitchApps.shipped().with(new Filter()), Store.inMemory(), 0);
  }

  private Output packetIn(String switchName) {
    byte[] frame = new byte[Ethernet.HEADER_BYTES];
    Ethernet.setDestination(frame, TestFabrics.host(controller.view().fabric(), "h3").mac());
    int port = controller.view().port(switchName.equals("A") ? "h1" : "h3").number();
    return controller.packetIn(switchName, port, 0, frame, 0);
  }

  private UpdateOrder synced() {
    UpdateOrder order = new UpdateOrder(controller);
    List.of("A", "B").forEach(name -> order.confirmed(order.sync(name, Entries.NONE)));
    return order;
  }

  @Test
  void eachMeterOfAnAppHasOneRate() {
    assertThat(controller.desired("A").meters())
        .extracting(Meter::id)
        .containsExactly(1000L, 40_001L)
        .allMatch(Table::isAppMeter);
    assertThatThrownBy(() -> start(PAIR.replace("table: 0", "table: 0, config: {rate: 30}")))
        .hasMessageContaining("a limit of 30 packets a second");
  }

  @Test
  void aProgramGetsCommandsOnlyIfItAsksForThem() {
    assertThat(packetIn("A").packetOuts())
        .extracting(PacketOut::port)
        .containsExactly(controller.view().port("A:B").number());
    assertThat(controller.takeCommands()).isEmpty();
    controller.enableCommands();
    assertThat(packetIn("A").packetOuts()).isEmpty();
    assertThat(controller.takeCommands())
        .hasSize(3)
        .startsWith(new Command.FlushZone("A", 7), new Command.FlushZone("B", 7))
        .last()
        .isInstanceOf(Command.Resubmit.class);
  }

  @Test
  void aFilterThatMovesIsRemovedOnlyOnceItsSuccessorIsConfirmedOrUnreachable() {
    UpdateOrder order = synced();
    order.submit(packetIn("A").updates()).forEach(order::confirmed);
    List<UpdateOrder.Step> first = order.submit(packetIn("B").updates());
    assertThat(first).extracting(step -> step.update().switchName()).containsExactly("B");
    assertThat(order.wanted("A").flows()).extracting(Flow::priority).contains(200);
    assertThat(removed(order.confirmed(first.getFirst()))).containsExactly("A");
    assertThat(removed(order.submit(packetIn("A").updates()))).isEmpty();
    assertThat(removed(order.disconnected("A"))).containsExactly("B");
  }

  @Test
  void aNewLinkCarriesNothingUntilTheClosingsAreConfirmed() {
    UpdateOrder order = synced();
    UpdateOrder.Step closing = order.submit(packetIn("B").updates()).getFirst();
    String more =
        PAIR.replace("[A, B]\nhosts", "[A, B, C]\nhosts")
            .replace("B]}]", "B]}, {between: [A, C]}]");
    List<UpdateOrder.Step> steps =
        order.submit(controller.reconfigure(TestNetwork.parse(more), 0).updates());
    assertThat(steps)
        .filteredOn(step -> step.update().switchName().equals("C"))
        .flatExtracting(step -> step.update().add().flows())
        .extracting(Flow::priority)
        .containsOnly(150);
    assertThat(order.confirmed(closing))
        .flatExtracting(step -> step.update().add().flows())
        .extracting(Flow::priority)
        .containsOnly(100);
  }

  private static List<String> removed(List<UpdateOrder.Step> steps) {
    return steps.stream()
        .map(UpdateOrder.Step::update)
        .filter(update -> !update.remove().flows().isEmpty())
        .map(Update::switchName)
        .toList();
  }
}
