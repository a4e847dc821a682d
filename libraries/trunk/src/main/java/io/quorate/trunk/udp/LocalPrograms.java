package io.quorate.trunk.udp;

import io.quorate.trunk.config.Address;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The endpoint ids of local programs: those of the file, and those that autobind gave out. */
final class LocalPrograms {

  /** A local program. One that was autobound is known only to the peer that it sent to. */
  static final class Program {
    final int id;
    final InetSocketAddress address;
    long datagrams;

    private Program(int id, InetSocketAddress address) {
      this.id = id;
      this.address = address;
    }
  }

  private record Client(int peer, InetSocketAddress address) {}

  private final Map<Integer, Program> byId = new HashMap<>();
  private final Map<InetSocketAddress, Program> configured = new HashMap<>();

  /** In access order, so the first is the least recently used. */
  private final SequencedMap<Client, Program> autobound = new LinkedHashMap<>(16, 0.75f, true);

  private final int autoboundMax;

  /** Random, so that after a restart a late answer does not reach another client. */
  private int nextId = ThreadLocalRandom.current().nextInt();

  LocalPrograms(int autoboundMax) {
    this.autoboundMax = autoboundMax;
  }

  void configure(Map<Integer, InetSocketAddress> targets) {
    byId.values()
        .removeIf(program -> program.id > 0 && !program.address.equals(targets.get(program.id)));
    configured.clear();
    targets.forEach((id, address) ->
        configured.put(address, byId.computeIfAbsent(id, _ -> new Program(id, address))));
  }

  /** The program that a peer means by an id. */
  @Nullable Program destination(int peer, int id) {
    Program program = byId.get(id);
    boolean visible =
        program != null
            && (id > 0 || program.equals(autobound.get(new Client(peer, program.address))));
    return visible ? program : null;
  }

  /** The program that sends from an address to a peer. */
  @Nullable Program source(int peer, InetSocketAddress address, boolean mayAutobind) {
    Program program = configured.get(address);
    if (program != null || !mayAutobind) {
      return program;
    }
    program = autobound.computeIfAbsent(new Client(peer, address), _ -> autobind(address));
    if (autobound.size() > autoboundMax) {
      byId.remove(autobound.pollFirstEntry().getValue().id);
    }
    return program;
  }

  private Program autobind(InetSocketAddress address) {
    Program program;
    do {
      program = new Program(nextId++ | Integer.MIN_VALUE, address);
    } while (byId.putIfAbsent(program.id, program) != null);
    return program;
  }

  Stream<RelayEndpoint> stats(int trunk) {
    return byId.values().stream()
        .map(program ->
            new RelayEndpoint(
                trunk, program.id, Address.of(program.address), program.id < 0, program.datagrams));
  }
}
