package io.quorate.control.ovs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.inventory.SwitchRecord;
import io.quorate.openflow.SwitchPort;
import io.quorate.openflow.ovsdb.OvsdbInterface;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PortJoinTest {
  private static final SwitchIdentity USERSPACE =
      new SwitchIdentity(new SwitchRecord("s1", "1", "", false), "br-int", true, "");

  private final Map<Integer, SwitchPort> ports = new HashMap<>();
  private final Map<String, InterfaceRecord> told = new HashMap<>();
  private PortJoin join = newJoin();

  private PortJoin newJoin() {
    return new PortJoin(USERSPACE, number -> Optional.ofNullable(ports.get(number)));
  }

  private void database(String name, int number, long ifindex) {
    Map<String, String> ids = Map.of("quorate-ifindex", "7");
    join.interfaceChanged(
        name,
        new OvsdbInterface(
            name,
            name,
            "br-int",
            "",
            OptionalInt.of(number),
            "",
            true,
            true,
            "",
            1500,
            ids,
            Map.of(),
            ifindex),
        told::put);
  }

  private void openFlow(String name, int number) {
    ports.put(number, new SwitchPort(number, name, 0, false, false, false));
    join.portChanged(number, told::put);
  }

  @Test
  void portsThatSwapTheirNumbersNeverShareOneInAnyOrderOfEvents() {
    Random random = new Random(1);
    for (int round = 0; round < 200; round++) {
      join = newJoin();
      openFlow("a", 1);
      openFlow("b", 2);
      database("a", 1, 7);
      database("b", 2, 7);
      List<Runnable> events =
          new ArrayList<>(
              List.of(
                  () -> openFlow("b", 1),
                  () -> openFlow("a", 2),
                  () -> database("b", 1, 7),
                  () -> database("a", 2, 7)));
      Collections.shuffle(events, random);
      for (Runnable event : events) {
        event.run();
        assertThat(told.values()).allMatch(each -> each.ofport() == 0 || isOnSwitch(each));
      }
      assertThat(join.records()).extracting(InterfaceRecord::ofport).containsExactly(2, 1);
    }
  }

  private boolean isOnSwitch(InterfaceRecord told) {
    return ports.values().stream()
        .anyMatch(port -> port.number() == told.ofport() && port.name().equals(told.name()));
  }

  @Test
  void aNameThatOpenFlowHasCutIsJoined() {
    database("longer-than-fifteen", 3, 7);
    openFlow("longer-than-fif", 3);
    assertThat(told.values()).singleElement().matches(each -> each.ofport() == 3 && each.up());
  }

  @Test
  void aDeviceThatWasCreatedAgainDoesNotWork() {
    openFlow("a", 1);
    database("a", 1, 8);
    assertThat(told.values())
        .containsExactly(
            new InterfaceRecord("s1", "a", 0, "", false, false, "its device was deleted"));
  }
}
