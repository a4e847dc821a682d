package io.quorate.testkit.example;

import io.quorate.testkit.Trial;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class TicketsProperties {

  @Property(tries = 10, seed = "1")
  void copiesActAsOne(@ForAll long seed) {
    Trial.service(Tickets::new).seed(seed).runs(1).check();
  }
}
