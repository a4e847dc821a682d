package io.quorate.store.clients;

import static io.quorate.store.clients.Eventually.eventually;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.quorate.fixture.Patience;
import io.quorate.store.Gateway;
import io.quorate.store.LocalCluster;
import io.quorate.store.Store;
import io.quorate.store.flags.EtcdFlags;
import io.quorate.store.flags.EtcdMember;
import io.quorate.trunk.config.Address;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The store of a Kubernetes cluster, on the hosts 127.0.0.1 to 127.0.0.3, with TLS as kubeadm sets
 * it up. Hosts 1 and 2 have the command line of kubeadm's manifest. Host 3 has the same settings as
 * variables, as Debian's unit gives them. {@code -Dquorate.etcd=FILE} names a launcher to run.
 */
final class ControlPlane implements AutoCloseable {

  static final List<Integer> HOSTS = List.of(1, 2, 3);

  /** The election timeout is long, since watches end after three of them without a leader. */
  private static final String FLAGS =
      """
      --name=NAME --data-dir=NAME --advertise-client-urls=CLIENTS --listen-client-urls=LOCAL,CLIENTS
      --initial-advertise-peer-urls=PEERS --listen-peer-urls=PEERS --listen-metrics-urls=PROBES
      --cert-file=HOST.crt --key-file=HOST.key --trusted-ca-file=ca.crt --client-cert-auth=true
      --peer-cert-file=HOST.crt --peer-key-file=HOST.key --peer-trusted-ca-file=ca.crt
      --peer-client-cert-auth=true --snapshot-count=10000 --feature-gates=InitialCorruptCheck=true
      --watch-progress-notify-interval=5s --election-timeout=7000
      """;

  private final Path folder;
  private final List<Address> ports = LocalCluster.freeAddresses(4 * HOSTS.size());
  private final Map<Integer, List<String>> commands = new TreeMap<>();
  private final Map<Integer, Program> members = new TreeMap<>();
  private int names;

  /** One member, which ends when it fails, at SIGTERM, or with the test's JVM. */
  static final class Member {
    private Member() {}

    public static void main(String[] args) throws IOException {
      EtcdFlags flags = new EtcdFlags();
      assertThat(flags.take(List.of(args))).isEmpty();
      flags.addVariables(System.getenv());
      Store store = Store.open(new EtcdMember(flags, System.err::println, Patience.LIMIT).config());
      Runtime.getRuntime().addShutdownHook(new Thread(store::close));
      var _ = store.failure().thenRun(() -> System.exit(store.isRemoved() ? 0 : 1));
      System.in.readAllBytes();
      System.exit(1);
    }
  }

  ControlPlane(Path folder) {
    this.folder = folder;
  }

  /** Founds the store on one host, and then adds the others. */
  void found() throws Exception {
    String request = "openssl req -x509 -noenc -newkey ec -pkeyopt ec_paramgen_curve:P-256 ";
    Program.start(folder, request + "-subj /CN=etcd-ca -keyout ca.key -out ca.crt").succeeds();
    for (String name : List.of("client", "127.0.0.1", "127.0.0.2", "127.0.0.3")) {
      String hosts = name.equals("client") ? "" : " -addext subjectAltName=IP:" + name;
      String files =
          "-subj /CN=%1$s -keyout %1$s.p8 -out %1$s.crt -CA ca.crt -CAkey ca.key".formatted(name);
      Program.start(folder, request + files + hosts).succeeds();
      Program.start(folder, "openssl pkey -traditional -in %1$s.p8 -out %1$s.key".formatted(name))
          .succeeds();
    }
    describe(1, "first", "--initial-cluster=first=" + url(1, 1));
    start(1);
    add(2);
    add(3);
  }

  private String url(int host, int port) {
    return (port == 2 ? "http" : "https")
        + "://127.0.0.%d:%d".formatted(host, ports.get(4 * (host - 1) + port).port());
  }

  /** Separated by commas. */
  String endpoints() {
    return HOSTS.stream().map(host -> url(host, 0)).collect(joining(","));
  }

  private Etcdctl etcdctl(int host) {
    return Etcdctl.of(folder, url(host, 0))
        .with("--cacert=ca.crt --cert=client.crt --key=client.key");
  }

  private void describe(int host, String name, String cluster) {
    String flags =
        FLAGS
                .replace("NAME", name)
                .replace("HOST", "127.0.0." + host)
                .replace("CLIENTS", url(host, 0))
                .replace("PEERS", url(host, 1))
                .replace("PROBES", url(host, 2))
                .replace("LOCAL", url(host, 3))
            + cluster;
    List<String> words = List.of(flags.split("\\s+", -1));
    List<String> command = new ArrayList<>(List.of("env"));
    if (host == 3) {
      words.forEach(word -> command.add(asVariable(word)));
    }
    command.addAll(launcher());
    command.addAll(host == 3 ? List.of() : words);
    commands.put(host, command);
  }

  private static String asVariable(String flag) {
    String[] parts = flag.substring("--".length()).split("=", 2);
    return "ETCD_" + parts[0].toUpperCase(Locale.ROOT).replace('-', '_') + "=" + parts[1];
  }

  private static List<String> launcher() {
    String given = System.getProperty("quorate.etcd");
    return given != null
        ? List.of(given)
        : List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-ea",
            "-Xmx384m",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            "-cp",
            System.getProperty("java.class.path"),
            Member.class.getName());
  }

  /** As {@code kubeadm join}: adds a learner, starts it with the list of members, promotes it. */
  void add(int host) throws Exception {
    Etcdctl etcdctl = etcdctl(members.keySet().iterator().next());
    String name = "joined-" + ++names;
    String cluster =
        etcdctl
            .run("member add %s --learner --peer-urls=%s".formatted(name, url(host, 1)))
            .replaceFirst("(?s).*ETCD_INITIAL_CLUSTER=\"([^\"]*)\".*", "$1");
    describe(host, name, "--initial-cluster-state=existing --initial-cluster=" + cluster);
    start(host);
    // The store refuses a promotion until the asked member has a connection to the learner.
    // kubeadm repeats a refused promotion too.
    String promotion = "member promote " + id(etcdctl, host);
    eventually(() -> etcdctl.run(promotion));
  }

  /** kubeadm finds a member by the text of its peer URL. */
  private String id(Etcdctl etcdctl, int host) throws Exception {
    return etcdctl
        .run("member list")
        .lines()
        .filter(line -> line.contains(", " + url(host, 1) + ","))
        .map(line -> line.substring(0, line.indexOf(',')))
        .findFirst()
        .orElseThrow();
  }

  /** Waits as the kubelet does. */
  void start(int host) throws Exception {
    Program member = new Program(folder, Objects.requireNonNull(commands.get(host)));
    members.put(host, member);
    eventually(() -> {
      if (!member.isRunning()) {
        throw new IllegalStateException(member.errors());
      }
      assertThatCode(() -> assertThat(probe(host, "/readyz")).startsWith("200"))
          .doesNotThrowAnyException();
    });
  }

  private String probe(int host, String page) {
    return new Gateway(url(host, 2), List.of()).get(page);
  }

  /** The value of a meter without labels. */
  long meter(int host, String name) {
    return probe(host, "/metrics")
        .lines()
        .filter(line -> line.startsWith(name + " "))
        .map(line -> (long) Double.parseDouble(line.substring(name.length())))
        .findFirst()
        .orElseThrow();
  }

  /** The host of the member that leads. */
  int leader() throws Exception {
    List<Integer> leaders = new ArrayList<>();
    eventually(() -> {
      leaders.clear();
      HOSTS.stream()
          .filter(host -> meter(host, "etcd_server_is_leader") == 1)
          .forEach(leaders::add);
      assertThat(leaders).hasSize(1);
    });
    return leaders.getFirst();
  }

  /** Sends a signal, and waits for the member's end. */
  void stop(int host, String signal) throws Exception {
    Program member = Objects.requireNonNull(members.remove(host));
    member.signal(signal);
    member.exitCode();
  }

  /** Removes a member, which ends by itself. */
  void remove(int host) throws Exception {
    Etcdctl other = etcdctl(host % HOSTS.size() + 1);
    other.run("member remove " + id(other, host));
    Objects.requireNonNull(members.remove(host)).succeeds();
  }

  @Override
  public void close() {
    members.values().forEach(Program::close);
  }
}
