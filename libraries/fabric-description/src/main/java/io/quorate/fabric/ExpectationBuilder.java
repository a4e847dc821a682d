package io.quorate.fabric;

import java.util.List;

/** One rule of {@code expect:}, for {@link FabricBuilder}. */
public final class ExpectationBuilder extends Draft {

  ExpectationBuilder() {}

  /** Host names, or {@code all}. */
  public ExpectationBuilder from(String... hosts) {
    put("from", List.of(hosts));
    return this;
  }

  /** Host names, IPv4 addresses, or {@code all}. */
  public ExpectationBuilder to(String... destinations) {
    put("to", List.of(destinations));
    return this;
  }

  /** Like {@code tcp/80}; by default the rule is about ICMP echo. */
  public ExpectationBuilder port(String port) {
    put("port", port);
    return this;
  }

  /** False if no answer may come; true by default. */
  public ExpectationBuilder reach(boolean yes) {
    put("reach", yes ? "yes" : "no");
    return this;
  }
}
