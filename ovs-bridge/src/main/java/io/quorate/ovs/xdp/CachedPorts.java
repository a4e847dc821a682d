package io.quorate.ovs.xdp;

import java.util.List;

/**
 * The interfaces of a switch that its {@link XdpCache} uses.
 *
 * @param all between which it forwards; none for a switch without a cache
 * @param intercepted those of them that get the XDP program
 * @param onlyTo if not empty, the program forwards only to this interface, and the process sends
 *     through the others' queueing disciplines. A redirect would bypass the shapers of a user's
 *     link
 */
public record CachedPorts(List<String> all, List<String> intercepted, String onlyTo) {

  public static final CachedPorts NONE = of(List.of());

  public CachedPorts {
    all = List.copyOf(all);
    intercepted = List.copyOf(intercepted);
  }

  /** The program forwards between all of them. */
  public static CachedPorts of(List<String> names) {
    return new CachedPorts(names, names, "");
  }

  boolean redirects(String from, String to) {
    return intercepted.contains(from) && (onlyTo.isEmpty() || onlyTo.equals(to));
  }
}
