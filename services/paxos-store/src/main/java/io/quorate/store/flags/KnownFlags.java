package io.quorate.store.flags;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The flags of etcd 3.4 to 3.6, by what the store does with them. */
final class KnownFlags {

  enum Kind {
    /** Says who the member is, where its data is, or who may reach it. */
    MEMBER,
    /** Is obeyed however the member is described. */
    SETTING,
    /** Tunes something that only etcd has. */
    IGNORED,
    /** Is about members, data or security, and the store lacks it. */
    LACKING
  }

  /** etcd has dropped this from the names of flags over time. */
  static final String EXPERIMENTAL = "experimental-";

  private static final Set<String> MEMBER =
      words(
          """
          name data-dir config-file election-timeout listen-client-urls listen-client-http-urls
          advertise-client-urls listen-peer-urls initial-advertise-peer-urls initial-cluster
          initial-cluster-state initial-cluster-token cert-file key-file trusted-ca-file
          client-cert-auth peer-cert-file peer-key-file peer-trusted-ca-file peer-client-cert-auth
          """);

  private static final Set<String> SETTINGS =
      words(
          """
          listen-metrics-urls auto-compaction-mode auto-compaction-retention max-txn-ops
          quota-backend-bytes max-concurrent-streams watch-progress-notify-interval bcrypt-cost
          max-request-bytes auth-token-ttl
          """);

  private static final Set<String> IGNORED =
      words(
          """
          snapshot-count snapshot-catchup-entries heartbeat-interval max-snapshots max-wals
          backend-batch-interval backend-batch-limit backend-bbolt-freelist-type
          grpc-keepalive-min-time grpc-keepalive-interval grpc-keepalive-timeout raft-read-timeout
          raft-write-timeout v2-deprecation metrics logger log-level log-format
          log-outputs log-output log-package-levels log-rotation-config-json feature-gates
          corrupt-check-time compact-hash-check-time compaction-batch-limit max-learners
          compaction-sleep-interval downgrade-check-time warning-apply-duration
          warning-unary-request-duration bootstrap-defrag-threshold-megabytes discovery-fallback
          self-signed-cert-validity proxy-failure-wait proxy-refresh-interval proxy-dial-timeout
          proxy-write-timeout proxy-read-timeout distributed-tracing-address
          distributed-tracing-service-name distributed-tracing-instance-id
          distributed-tracing-sampling-rate discovery-dial-timeout discovery-request-timeout
          discovery-keepalive-time discovery-keepalive-timeout
          """);

  private static final Set<String> IGNORED_SWITCHES =
      words(
          """
          initial-election-tick-advance pre-vote strict-reconfig-check socket-reuse-port
          socket-reuse-address enable-pprof debug enable-log-rotation unsafe-no-fsync memory-mlock
          initial-corrupt-check compact-hash-check-enabled enable-lease-checkpoint
          enable-lease-checkpoint-persist enable-distributed-tracing stop-grpc-service-on-defrag
          txn-mode-write-with-shared-buffer peer-skip-client-san-verification
          next-cluster-version-compatible discovery-insecure-transport
          discovery-insecure-skip-tls-verify
          """);

  /** Those that the store lacks unless they are empty. */
  private static final Set<String> LACKING =
      words(
          """
          wal-dir discovery discovery-proxy discovery-srv discovery-srv-name discovery-token
          discovery-endpoints client-crl-file peer-crl-file client-cert-allowed-hostname
          peer-cert-allowed-cn peer-cert-allowed-hostname client-cert-file client-key-file
          peer-client-cert-file peer-client-key-file cipher-suites enable-v2v3
          ca-file peer-ca-file discovery-cert discovery-key discovery-cacert discovery-user
          discovery-password
          """);

  /** Those that it lacks unless they have this value. */
  private static final Map<String, String> ONLY_VALUES =
      Map.ofEntries(
          entry("force-new-cluster", "false"),
          entry("auto-tls", "false"),
          entry("peer-auto-tls", "false"),
          entry("enable-v2", "false"),
          entry("enable-grpc-gateway", "true"),
          entry("proxy", "off"),
          entry("auth-token", "simple"),
          entry("cors", "*"),
          entry("host-whitelist", "*"),
          entry("tls-min-version", "TLS1.2"),
          entry("tls-max-version", "TLS1.3"));

  private KnownFlags() {}

  private static Set<String> words(String text) {
    return Set.of(text.strip().split("\\s+", -1));
  }

  static Optional<Kind> kind(String name) {
    if (MEMBER.contains(name)) {
      return Optional.of(Kind.MEMBER);
    } else if (SETTINGS.contains(name)) {
      return Optional.of(Kind.SETTING);
    } else if (IGNORED.contains(name) || IGNORED_SWITCHES.contains(name)) {
      return Optional.of(Kind.IGNORED);
    }
    return LACKING.contains(name) || ONLY_VALUES.containsKey(name)
        ? Optional.of(Kind.LACKING)
        : Optional.empty();
  }

  /** Whether it is true or false, and so takes no word after it. */
  static boolean isSwitch(String name) {
    return IGNORED_SWITCHES.contains(name)
        || name.endsWith("client-cert-auth")
        || List.of("true", "false").contains(onlyValue(name));
  }

  /** Of a flag that the store lacks: the value that asks for nothing. */
  static String onlyValue(String name) {
    return ONLY_VALUES.getOrDefault(name, "");
  }
}
