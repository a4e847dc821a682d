package io.quorate.store.clients;

import static io.quorate.store.clients.Eventually.eventually;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.store.LocalCluster;
import io.quorate.store.Store;
import io.quorate.store.StoreConfig;
import io.quorate.trunk.config.Address;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The members of one store, each in a JVM of its own, on loopback ports. Member 1 keeps its data
 * under {@code disk-1}, and so on.
 */
final class StoreProcesses implements AutoCloseable {
  private static final int IDS = 6;
  private static final Pattern LEADER = Pattern.compile("leader=(\\d+)");

  private final Path folder;
  private final int founders;
  private final String settings;
  private final List<String> java;
  private final List<Address> addresses = LocalCluster.freeAddresses(2 * IDS);
  private final Map<Integer, Program> members = new TreeMap<>();
  private final Set<Integer> paused = new TreeSet<>();

  /** One member, which prints each status, and ends with the test's JVM. */
  static final class Member {
    private Member() {}

    public static void main(String[] args) throws IOException {
      try (Store store = Store.open(StoreConfig.read(Path.of(args[0])).withPasswordCost(4))) {
        var _ = store.listen(System.out::println);
        System.in.readAllBytes();
      }
    }
  }

  /**
   * Starts the members from 1 on, and waits for their leader.
   *
   * @param settings further lines of each member's file
   */
  StoreProcesses(Path folder, int founders, String settings) throws Exception {
    this(
        folder,
        founders,
        settings,
        List.of("-Xmx384m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
  }

  /** As above, with other options for Java. */
  StoreProcesses(Path folder, int founders, String settings, List<String> java) throws Exception {
    this.java = java;
    this.folder = folder;
    this.founders = founders;
    this.settings = settings;
    for (int id = 1; id <= founders; id++) {
      start(id);
    }
    leader();
  }

  /** Starts a member, or starts it again. One that is no founder must have been added. */
  void start(int id, String... moreSettings) throws IOException {
    String peers =
        IntStream.rangeClosed(1, founders)
            .mapToObj(peer -> "{id: %d, address: '%s'}".formatted(peer, peerAddress(peer)))
            .collect(joining(", "));
    Path file = folder.resolve("member-" + id + ".yaml");
    Files.writeString(
        file,
        """
        id: %d
        listen: %s
        clients: %s
        data: disk-%d/data
        peers: [%s]
        %s
        %s
        """
            .formatted(
                id,
                peerAddress(id),
                address(id),
                id,
                peers,
                settings,
                String.join("\n", moreSettings)));
    List<String> command = new ArrayList<>(java);
    command.addFirst(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of("-ea", "-XX:-UsePerfData", "-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(Member.class.getName(), file.toString()));
    members.put(id, new Program(folder, command));
  }

  /** Where a member's clients connect. */
  Address address(int id) {
    return addresses.get(id - 1);
  }

  Address peerAddress(int id) {
    return addresses.get(IDS + id - 1);
  }

  String endpoint(int id) {
    return "http://" + address(id);
  }

  /** Of the founders, separated by commas. */
  String endpoints() {
    return IntStream.rangeClosed(1, founders).mapToObj(this::endpoint).collect(joining(","));
  }

  /** The last status that a member has printed. */
  String status(int id) throws IOException {
    return member(id).output().lines().reduce("", (_, last) -> last);
  }

  /** Waits until the members that run have the same one of them as their leader. */
  int leader() throws Exception {
    Set<Integer> running = new TreeSet<>(members.keySet());
    running.removeAll(paused);
    Set<Integer> leaders = new TreeSet<>();
    eventually(() -> {
      leaders.clear();
      for (int id : running) {
        assertThat(member(id).isRunning()).as(member(id).errors()).isTrue();
        leaders.add(
            LEADER
                .matcher(status(id))
                .results()
                .map(found -> Integer.valueOf(found.group(1)))
                .findFirst()
                .orElse(0));
      }
      assertThat(leaders).as("leaders in %s", folder).hasSize(1).isSubsetOf(running);
    });
    return leaders.iterator().next();
  }

  /** All members still run, and none has reported that its memory has run out. */
  void assertNoLackOfMemory() throws IOException {
    for (Program member : members.values()) {
      assertThat(member.output() + member.errors()).as("%s", folder).doesNotContain("OutOfMemory");
      assertThat(member.isRunning()).as(member.errors()).isTrue();
    }
  }

  /** Of the members that run. */
  Duration processorTime() {
    return members.values().stream()
        .map(Program::processorTime)
        .reduce(Duration.ZERO, Duration::plus);
  }

  void kill(int id) {
    member(id).close();
    members.remove(id);
    paused.remove(id);
  }

  /** Kills all members, and starts them again. */
  void restartAll() throws Exception {
    List<Integer> ids = List.copyOf(members.keySet());
    ids.forEach(this::kill);
    for (int id : ids) {
      start(id);
    }
    leader();
  }

  void pause(int id) throws Exception {
    member(id).signal("STOP");
    paused.add(id);
  }

  void resume(int id) throws Exception {
    member(id).signal("CONT");
    paused.remove(id);
  }

  private Program member(int id) {
    return Objects.requireNonNull(members.get(id));
  }

  @Override
  public void close() {
    members.values().forEach(Program::close);
  }
}
