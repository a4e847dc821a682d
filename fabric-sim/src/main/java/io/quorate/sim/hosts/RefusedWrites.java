package io.quorate.sim.hosts;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.UdpService;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.fabric.scenario.Spared;
import io.quorate.fabric.server.DuplicateRequestCache;
import io.quorate.fabric.server.MemcachedFrame;
import io.quorate.fabric.server.Resp;
import io.quorate.sim.ServedPort;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The habit {@link ServerHabit#REFUSED_WRITES} of one service. The servers of one host answer a few
 * puts with an error, and do not store them. The value decides whether a put is at risk, so a
 * scenario can place a refusal among its faults.
 */
public final class RefusedWrites {

  private static final int AT_RISK_ONE_IN = 64;

  /** Otherwise the host's first server that gets a put at risk refuses it. */
  private static final int STORED_AT_FIRST_ONE_IN = 8;

  private static final String REDIS_REFUSAL =
      "-OOM command not allowed when used memory > 'maxmemory'.\r\n";

  /** A request that sets a key to this value, and the reply that refuses it. */
  private record Put(String value, String refusal) {}

  private final Application application;
  private final SeededRandom random;

  /** Null unless a host has the habit. */
  private final @Nullable Host refuser;

  /** The values at risk that a server of that host has had. */
  private final Set<String> met = new TreeSet<>();

  /** By host and value, whether the present server refuses the put. A retry fares alike. */
  private final Map<String, Map<String, Boolean>> decisions = new TreeMap<>();

  private final boolean acknowledges;
  private boolean hasRefused;

  RefusedWrites(Surroundings context, Fabric service) {
    long seed = context.seed();
    this.application = context.application();
    this.acknowledges = context.habits().contains(ServerHabit.DROPPED_WRITES);
    this.random = new SeededRandom(seed).split("refusals");
    this.refuser =
        context.habits().contains(ServerHabit.REFUSED_WRITES) && suits(service, application)
            ? refuser(service, seed)
            : null;
  }

  /** True if the servers take puts, and the other hosts can outvote one that refuses. */
  public static boolean suits(Fabric service, Application application) {
    return application instanceof Protocol
        && application != Protocol.DNS
        && service.service().delivery() == Service.Delivery.PACKETS
        && !Spared.REFUSALS_WITHOUT_A_MAJORITY.when(
            service.service().agree() == 1 || voters(service).size() < 3);
  }

  /** The hosts that get requests from the start of a run. */
  public static List<Host> voters(Fabric service) {
    return service.hosts().stream()
        .filter(service::serves)
        .filter(
            each -> service.group().initial().isLearner(service.group().node(each.attachedTo())))
        .toList();
  }

  /** The one host that has the habit in a run with this seed. */
  public static Host refuser(Fabric service, long seed) {
    List<Host> hosts = voters(service);
    return hosts.get(new SeededRandom(seed).split("refuser").nextInt(hosts.size()));
  }

  /** True if a put of this value may be refused. */
  public static boolean isAtRisk(String value) {
    return SeededRandom.mix(value.hashCode()) % AT_RISK_ONE_IN == 0;
  }

  /**
   * True once a server has refused a put. Clients may then see the history with that put or without
   * it, so no single copy predicts their replies.
   */
  boolean hasRefused() {
    return hasRefused;
  }

  /** True if this host's state may differ from that of the others. */
  public boolean mayDiffer(String host) {
    return hasRefused && (isRefuser(host) || decisionsOf(host).containsValue(true));
  }

  private boolean isRefuser(String host) {
    return refuser != null && refuser.name().equals(host);
  }

  /** The service of a server that starts on this host. */
  UdpService started(String host, UdpService service) {
    return refuser == null ? service : new Refusing(host, service);
  }

  private Map<String, Boolean> decisionsOf(String host) {
    return decisions.computeIfAbsent(host, _ -> new TreeMap<>());
  }

  /** The host gets an empty server. */
  void forget(String host) {
    decisionsOf(host).clear();
  }

  /** A server that loads a state lacks the puts that the state's server has refused. */
  ServedPort.Flaws flawsOf(String host) {
    Map<String, Boolean> own = decisionsOf(host);
    return new ServedPort.Flaws() {
      @Override
      public String save() {
        return own.entrySet().stream()
            .map(each -> (each.getValue() ? "-" : "+") + each.getKey())
            .collect(Collectors.joining("\n"));
      }

      @Override
      public void load(String saved) {
        saved.lines().forEach(each -> own.put(each.substring(1), each.startsWith("-")));
      }
    };
  }

  private @Nullable Put putIn(byte[] request) {
    String text = text(request);
    if (application == Protocol.REDIS) {
      List<String> items = Resp.items(text);
      boolean isSet = items.size() == 4 && items.get(1).equals("$SET");
      return isSet ? new Put(items.get(3).substring(1), REDIS_REFUSAL) : null;
    }
    if (application == Protocol.KEY_VALUE) {
      String[] words = text.split(" ", -1);
      return words.length == 5 && words[2].equals("put")
          ? new Put(words[4], DuplicateRequestCache.request(request) + " error the disk is full")
          : null;
    }
    MemcachedFrame frame = MemcachedFrame.read(request);
    return frame != null && frame.text().startsWith("set ")
        ? new Put(
            frame.text().split("\r\n", -1)[1],
            text(new MemcachedFrame(frame.id(), "NOT_STORED\r\n").bytes()))
        : null;
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  private final class Refusing implements UdpService {
    private final String host;
    private final UdpService service;

    /** Half of the servers store all that they replay, so the host mostly comes back. */
    private final boolean refusesInReplay = random.nextBoolean();

    Refusing(String host, UdpService service) {
      this.host = host;
      this.service = service;
    }

    @Override
    public byte @Nullable [] answer(byte[] request) {
      Put put = putIn(request);
      if (put == null
          || !isAtRisk(put.value())
          || !decisionsOf(host)
              .computeIfAbsent(put.value(), value -> isRefuser(host) && draw(value))) {
        return service.answer(request);
      }
      hasRefused = true;
      return acknowledges
          ? application.service().answer(request)
          : put.refusal().getBytes(StandardCharsets.ISO_8859_1);
    }

    private boolean draw(String value) {
      return met.add(value)
          ? random.nextInt(STORED_AT_FIRST_ONE_IN) > 0
          : refusesInReplay && random.nextBoolean();
    }

    @Override
    public List<byte[]> datagrams(byte[] reply) {
      return service.datagrams(reply);
    }

    @Override
    public long stateDigest() {
      return service.stateDigest();
    }
  }
}
