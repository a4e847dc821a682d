package io.quorate.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.store.flags.EtcdFlags;
import io.quorate.store.flags.EtcdMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every flag of etcd 3.4, 3.5 and 3.6 with its default; twice where the versions differ. */
@Tag("real")
final class EtcdDefaultsTest {

  private static final String DEFAULTS =
      """
      name=default data-dir= wal-dir= config-file= snapshot-count=100000 snapshot-count=10000
      heartbeat-interval=100 election-timeout=1000 initial-election-tick-advance=true
      listen-peer-urls=http://localhost:2380 listen-client-urls=http://localhost:2379
      listen-client-http-urls= listen-metrics-urls= max-snapshots=5 max-wals=5 quota-backend-bytes=0
      backend-batch-interval=0s backend-batch-limit=0 backend-bbolt-freelist-type=map
      experimental-backend-bbolt-freelist-type=array max-txn-ops=128 max-request-bytes=1572864
      max-concurrent-streams=4294967295 grpc-keepalive-min-time=5s grpc-keepalive-interval=2h0m0s
      grpc-keepalive-timeout=20s socket-reuse-port=false socket-reuse-address=false
      raft-read-timeout=5s raft-write-timeout=5s enable-grpc-gateway=true feature-gates=
      initial-advertise-peer-urls=http://localhost:2380 advertise-client-urls=http://localhost:2379
      initial-cluster=default=http://localhost:2380 initial-cluster-state=new
      initial-cluster-token=etcd-cluster discovery= discovery-fallback=proxy discovery-fallback=exit
      discovery-proxy= discovery-srv= discovery-srv-name= discovery-token= discovery-endpoints=
      discovery-dial-timeout=2s discovery-request-timeout=5s discovery-keepalive-time=2s
      discovery-keepalive-timeout=6s discovery-insecure-transport=true
      discovery-insecure-skip-tls-verify=false discovery-cert= discovery-key= discovery-cacert=
      discovery-user= discovery-password= strict-reconfig-check=true pre-vote=false pre-vote=true
      auto-compaction-retention=0 auto-compaction-mode=periodic enable-v2=false
      experimental-enable-v2v3= v2-deprecation=not-yet v2-deprecation=write-only
      next-cluster-version-compatible=false proxy=off proxy-failure-wait=5000
      proxy-refresh-interval=30000 proxy-dial-timeout=1000 proxy-write-timeout=5000
      proxy-read-timeout=0 cert-file= key-file= client-cert-file= client-key-file=
      client-cert-auth=false client-crl-file= client-cert-allowed-hostname= trusted-ca-file=
      auto-tls=false peer-cert-file= peer-key-file= peer-client-cert-file= peer-client-key-file=
      peer-client-cert-auth=false peer-trusted-ca-file= peer-auto-tls=false peer-crl-file=
      peer-cert-allowed-cn= peer-cert-allowed-hostname= self-signed-cert-validity=1 cipher-suites=
      tls-min-version=TLS1.2 tls-max-version= cors=* host-whitelist=* auth-token=simple
      auth-token-ttl=300 bcrypt-cost=10 enable-pprof=false metrics=basic logger=capnslog logger=zap
      log-output=default log-outputs=default log-level=info log-format=json log-package-levels=
      debug=false enable-log-rotation=false
      log-rotation-config-json={"maxsize":100,"maxage":0,"maxbackups":0,"localtime":false,"compress":false}
      max-learners=1 force-new-cluster=false unsafe-no-fsync=false
      experimental-initial-corrupt-check=false experimental-compact-hash-check-enabled=false
      experimental-enable-lease-checkpoint=false experimental-enable-lease-checkpoint-persist=false
      experimental-txn-mode-write-with-shared-buffer=true
      experimental-stop-grpc-service-on-defrag=false
      """;

  /** Before 3.6, their names begin with {@code experimental-}. */
  private static final String RENAMED =
      """
      peer-skip-client-san-verification=false enable-distributed-tracing=false
      distributed-tracing-address=localhost:4317 distributed-tracing-service-name=etcd
      distributed-tracing-instance-id= distributed-tracing-sampling-rate=0 corrupt-check-time=0s
      compact-hash-check-time=1m0s compaction-batch-limit=1000 compaction-sleep-interval=10ms
      watch-progress-notify-interval=10m watch-progress-notify-interval=0s downgrade-check-time=5s
      warning-apply-duration=100ms warning-unary-request-duration=300ms memory-mlock=false
      bootstrap-defrag-threshold-megabytes=0 snapshot-catchup-entries=5000
      """;

  private static List<String> settings() {
    return Stream.of(
            words(DEFAULTS), words(RENAMED), words(RENAMED).map(each -> "experimental-" + each))
        .flatMap(each -> each)
        .toList();
  }

  private static Stream<String> words(String text) {
    return Stream.of(text.strip().split("\\s+", -1));
  }

  /** What a member would do. */
  private static List<Object> member(List<String> words, Map<String, String> variables) {
    EtcdFlags flags = new EtcdFlags();
    assertThat(flags.take(words)).isEmpty();
    flags.addVariables(variables);
    StoreConfig config = new EtcdMember(flags, _ -> {}, Duration.ZERO).config();
    return List.of(
        config.name(1),
        config.node().orElseThrow().data(),
        config.node().orElseThrow().trunk(),
        config.clientPorts(config.tls()),
        config.limits(),
        config.progressInterval(),
        config.retention());
  }

  private final List<Object> usual = member(List.of(), Map.of());

  @Test
  void allMayBeGivenAsFlagsAndChangeNothing() {
    assertThat(member(settings().stream().map(each -> "--" + each).toList(), Map.of()))
        .isEqualTo(usual);
  }

  @Test
  void eachMayBeGivenAsAVariable() {
    for (String setting : settings()) {
      String[] parts = setting.split("=", 2);
      String variable = "ETCD_" + parts[0].toUpperCase(Locale.ROOT).replace('-', '_');
      assertThat(member(List.of(), Map.of(variable, parts[1]))).as(setting).isEqualTo(usual);
    }
  }

  @Test
  void eachMayBeGivenInTheFile(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("etcd.yaml");
    for (String setting : settings()) {
      Files.writeString(file, setting.replaceFirst("=", ": '") + "'");
      assertThat(member(List.of("--config-file=" + file), Map.of())).as(setting).isEqualTo(usual);
    }
  }

  @Test
  void theDefaultListOfMembersFitsAnyName() {
    assertThat(
            member(
                List.of("--name=a", "--initial-cluster=default=http://localhost:2380"), Map.of()))
        .isEqualTo(member(List.of("--name=a"), Map.of()));
  }
}
