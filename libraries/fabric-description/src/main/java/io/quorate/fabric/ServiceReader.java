package io.quorate.fabric;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.base.file.Units;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the {@code service:} table of a fabric file, which may be left out. */
final class ServiceReader {

  /**
   * The table {@code service}.
   *
   * <dl>
   *   <dt>{@code ip}, {@code mac}
   *   <dd>The address that clients send to, which no host has. Default: 10.0.0.100, or the next
   *       free one.
   *   <dt>{@code port}
   *   <dd>The UDP port. Default: 7000.
   *   <dt>{@code delivery}
   *   <dd>With {@code packets}, every service host gets each ordered packet. With {@code state
   *       machine}, the service runs inside the members, and there are no service hosts. Default:
   *       {@code packets}.
   *   <dt>{@code agree}
   *   <dd>With {@code packets}, how many hosts must give the same reply before the client gets it:
   *       a number, or {@code majority}. Default: {@code majority}.
   *   <dt>{@code machine}
   *   <dd>With {@code state machine}: {@code kv}, or in the simulator {@code store}. With {@code
   *       packets}: {@code controller}, which simulates the network controller. Default: {@code
   *       kv}.
   *   <dt>{@code class}
   *   <dd>Your own service as {@code PATH:CLASS}, with paths that start at this file. Default: the
   *       workload's built-in service.
   *   <dt>{@code model}
   *   <dd>A class on the same path that defines the correct answers. Default: a single copy of the
   *       service.
   * </dl>
   */
  private static final List<String> KEYS =
      List.of("ip", "mac", "port", "delivery", "agree", "machine", "class", "model");

  private static final int IPV4_DEFAULT = 0x0a000064; // 10.0.0.100
  private static final int UDP_PORT_DEFAULT = 7_000;

  private final @Nullable Fields fields;
  private final int serviceHosts;

  /**
   * @param serviceHosts that will run it
   */
  ServiceReader(@Nullable Entry entry, int serviceHosts) {
    this.fields = entry == null ? null : entry.fields("a service", KEYS);
    this.serviceHosts = serviceHosts;
  }

  /**
   * Reads the service, and takes its addresses before any host gets one by default.
   *
   * @param addresses with the given addresses of hosts taken
   */
  Service read(Addresses addresses) {
    Entry ip = get("ip");
    Entry mac = get("mac");
    Entry port = get("port");
    Entry given = get("delivery");
    int ipv4 = ip == null ? addresses.freeIpv4(IPV4_DEFAULT) : addresses.ipv4(ip);
    long hardware = mac == null ? addresses.freeMac(ipv4) : addresses.mac(mac);
    int udpPort = port == null ? UDP_PORT_DEFAULT : (int) Units.count(port, "ports", 1, 65_535);
    Service.Delivery delivery = given == null ? Service.Delivery.PACKETS : delivery(given);
    return new Service(
        ipv4, hardware, udpPort, delivery, agree(delivery), machine(delivery), own());
  }

  private @Nullable ServiceClass own() {
    Entry type = get("class");
    Entry model = get("model");
    if (type == null && model != null) {
      throw model.bad("a model needs a service of your own", "add its class, or leave it out");
    }
    return type == null
        ? null
        : new ServiceClass(UserClass.read(type), model == null ? null : model.text("a class"));
  }

  private Service.Machine machine(Service.Delivery delivery) {
    Entry given = get("machine");
    if (given == null) {
      return Service.Machine.KEY_VALUE;
    }
    String text = given.word("kv, store or controller");
    if (text.equals("controller")) {
      if (delivery != Service.Delivery.PACKETS) {
        throw given.bad("the controller runs on hosts, not in switches", "leave \"delivery\" out");
      }
      return Service.Machine.CONTROLLER;
    }
    if (delivery == Service.Delivery.PACKETS) {
      throw given.bad(
          "with packet delivery, the switches have no state machine",
          "add \"delivery: state machine\", or leave \"machine\" out");
    }
    return switch (text) {
      case "kv" -> Service.Machine.KEY_VALUE;
      case "store" -> Service.Machine.STORE;
      default -> throw given.bad("unknown machine " + Entry.quoted(text), "write kv or store");
    };
  }

  private static Service.Delivery delivery(Entry entry) {
    String text = entry.word("packets or state machine");
    return switch (text) {
      case "packets" -> Service.Delivery.PACKETS;
      case "state machine" -> Service.Delivery.STATE_MACHINE;
      default ->
          throw entry.bad(
              "unknown delivery " + Entry.quoted(text), "write packets, or state machine");
    };
  }

  /** At most the number of service hosts. With a state machine, only the leader answers. */
  private int agree(Service.Delivery delivery) {
    Entry given = get("agree");
    if (given != null && delivery == Service.Delivery.STATE_MACHINE) {
      throw given.bad(
          "with state machine delivery, only the leader replies", "leave \"agree\" out");
    }
    if (given == null || (given.isText() && given.word("a number").equals("majority"))) {
      return delivery == Service.Delivery.PACKETS ? Service.MAJORITY : 1;
    }
    int agree = (int) Units.count(given, "replies", 1, Fabric.HOSTS_MAX);
    if (agree > serviceHosts) {
      throw given.bad(
          agree + " replies must agree, but at most " + serviceHosts + " can arrive",
          "write at most " + serviceHosts);
    }
    return agree;
  }

  private @Nullable Entry get(String key) {
    return fields == null ? null : fields.get(key);
  }
}
