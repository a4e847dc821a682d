package io.quorate.sim.hosts;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.app.UdpService;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.fabric.server.DuplicateRequestCache;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A service with the {@link ServerHabit}s that change its replies. It is as deterministic as the
 * service, so the reference of the checks has the same habits as the hosts.
 */
final class ServiceWithHabits implements UdpService {

  private static final int QUIET_ONE_IN = 64;
  private static final int TRAILER_ONE_IN = 128;
  private static final String GREETING = "* working";

  private final UdpService service;
  private final Set<ServerHabit> habits;

  /** The hashes of the requests that have once got no reply. */
  private final Set<Integer> unanswered = new TreeSet<>();

  ServiceWithHabits(UdpService service, Set<ServerHabit> habits) {
    this.service = service;
    this.habits = habits;
  }

  @Override
  public byte @Nullable [] answer(byte[] request) {
    byte[] answer = service.answer(request);
    return habits.contains(ServerHabit.QUIET) && keepsQuiet(request) ? null : answer;
  }

  private boolean keepsQuiet(byte[] request) {
    int hash = Arrays.hashCode(request);
    return SeededRandom.mix(hash) % QUIET_ONE_IN == 0 && unanswered.add(hash);
  }

  @Override
  public List<byte[]> datagrams(byte[] reply) {
    List<byte[]> datagrams = new ArrayList<>();
    if (habits.contains(ServerHabit.GREETING)) {
      datagrams.add(GREETING.getBytes(StandardCharsets.US_ASCII));
    }
    datagrams.addAll(service.datagrams(reply));
    if (habits.contains(ServerHabit.TRAILER)
        || (habits.contains(ServerHabit.RARE_TRAILER)
            && SeededRandom.mix(Arrays.hashCode(reply)) % TRAILER_ONE_IN == 0)) {
      datagrams.add(DuplicateRequestCache.request(reply).getBytes(StandardCharsets.ISO_8859_1));
    }
    return datagrams;
  }

  @Override
  public long stateDigest() {
    return service.stateDigest() + unanswered.hashCode();
  }
}
