package io.quorate.store;

import io.quorate.store.http.HttpServer;
import io.quorate.store.http.ServerTls;
import io.quorate.store.service.Url;
import io.quorate.trunk.config.Address;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Where one server is to listen. The ports with TLS come first. */
record Ports(List<Port> all, @Nullable ServerTls tls) {

  record Port(Url url, InetSocketAddress socket) {}

  /**
   * A server that has taken the ports.
   *
   * @param ports with their actual numbers
   */
  record Listening(HttpServer server, List<Port> ports) {

    /** For a port on all interfaces, they have this host. */
    List<Url> urls(String anyHost) {
      return ports.stream()
          .map(port -> {
            boolean isAny = port.socket().getAddress().isAnyLocalAddress();
            String host = isAny ? anyHost : port.url().address().host();
            return new Url(port.url().scheme(), new Address(host, port.socket().getPort()));
          })
          .toList();
    }
  }

  /**
   * Looks the hosts up.
   *
   * @param isSecure whether an address without a scheme has TLS
   */
  static Ports of(List<Url> urls, boolean isSecure, @Nullable ServerTls tls) {
    List<Port> all =
        urls.stream()
            .map(url -> new Port(url.orElse(isSecure), url.address().resolve()))
            .sorted(Comparator.comparing(port -> port.url().isPlain()))
            .toList();
    Url first = all.getFirst().url();
    if (first.isSecure() && tls == null) {
      throw new IllegalArgumentException(first + " asks for TLS; set up client-tls");
    }
    return new Ports(all, first.isSecure() ? tls : null);
  }

  /** Refuses a plain port beyond the loopback interface, unless that is allowed. */
  Ports safeFor(boolean isInsecureAllowed) {
    for (Port port : all) {
      if (port.url().isPlain()
          && !isInsecureAllowed
          && !port.socket().getAddress().isLoopbackAddress()) {
        throw new IllegalArgumentException(
            "refusing to serve clients on "
                + port.url().address()
                + " without TLS, because anyone who reaches it could read and change all keys; set up client-tls, or allow insecure clients on a network that you trust");
      }
    }
    return this;
  }

  /** If it throws, nothing stays open. */
  Listening listen(String name, HttpServer.Capacity capacity) {
    HttpServer server = new HttpServer(name, all.getFirst().socket(), capacity, tls);
    List<Port> bound = new ArrayList<>(List.of(new Port(all.getFirst().url(), server.address())));
    try {
      for (Port port : all.subList(1, all.size())) {
        bound.add(new Port(port.url(), server.listen(port.socket(), port.url().isSecure())));
      }
    } catch (IllegalStateException e) {
      server.close();
      throw e;
    }
    return new Listening(server, List.copyOf(bound));
  }
}
