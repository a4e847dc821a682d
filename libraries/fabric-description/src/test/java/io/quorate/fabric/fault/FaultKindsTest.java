package io.quorate.fabric.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Whoever adds a kind of fault is told here what is missing. */
final class FaultKindsTest {

  @Test
  void everyRecordHasAWordInFaultFiles() {
    List<Class<? extends Fault>> known =
        FaultKinds.ALL.stream().<Class<? extends Fault>>map(FaultKinds.Kind::type).toList();
    assertThat(known).as("add a line to FaultKinds").containsAll(records(Fault.class));
  }

  private static Set<Class<? extends Fault>> records(Class<?> of) {
    Set<Class<? extends Fault>> found = new LinkedHashSet<>();
    for (Class<?> each : Arrays.asList(of.getPermittedSubclasses())) {
      if (each.isRecord()) {
        found.add(each.asSubclass(Fault.class));
      } else {
        found.addAll(records(each));
      }
    }
    return found;
  }
}
