package io.quorate.fabric;

import java.time.Duration;
import java.util.List;

/** A link, for {@link FabricBuilder#link}. */
public final class LinkBuilder extends WireBuilder<LinkBuilder> {

  LinkBuilder(String a, String b) {
    put("between", List.of(a, b));
  }

  @Override
  LinkBuilder self() {
    return this;
  }

  /** The name in fault files; by default {@code A-B}. */
  public LinkBuilder name(String name) {
    put("name", name);
    return this;
  }

  /** Used only where no other path exists. */
  public LinkBuilder backup() {
    put("backup", "yes");
    return this;
  }

  /** Both ends send BFD packets at this interval, to notice a silent failure. */
  public LinkBuilder bfd(Duration interval) {
    put("bfd", interval);
    return this;
  }
}
