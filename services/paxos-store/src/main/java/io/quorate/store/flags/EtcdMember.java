package io.quorate.store.flags;

import io.quorate.node.GroupStatus;
import io.quorate.store.StoreConfig;
import io.quorate.store.access.Passwords;
import io.quorate.store.service.RestoredMembers;
import io.quorate.store.service.Url;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** The configuration that etcd's flags mean. A mistake is an IllegalArgumentException. */
public final class EtcdMember {

  private static final Duration PROGRESS_INTERVAL_MIN = Duration.ofMillis(100);

  private final EtcdFlags flags;
  private final Consumer<String> notes;
  private final Duration patience;

  /**
   * Refuses flags that ask for what the store lacks.
   *
   * @param notes takes a line for what is ignored, or obeyed only in part
   * @param patience how long a new member tries to reach the others
   */
  public EtcdMember(EtcdFlags flags, Consumer<String> notes, Duration patience) {
    this.flags = flags;
    this.notes = notes;
    this.patience = patience;
    flags.requireSupported();
    if (!flags.ignored().isEmpty()) {
      notes.accept("these have no effect on the store: " + String.join(", ", flags.ignored()));
    }
  }

  /**
   * Keeps to an existing store, unless the command line chooses another directory. Refuses if the
   * variables may just as well mean that other one.
   *
   * @param usual where the command has its data without etcd's flags and variables
   */
  public void keepTo(Path usual) {
    Optional<Flag> directory = flags.find("config-file").or(() -> flags.find("data-dir"));
    Optional<Flag> choice = directory.or(() -> flags.find("name"));
    Path data = flags.dataDirectory().path();
    if (choice.filter(flag -> !flag.isVariable()).isPresent()
        || data.toAbsolutePath().normalize().equals(usual.toAbsolutePath().normalize())
        || !InitialCluster.hasStore(usual)) {
      return;
    }
    Flag cause = choice.or(flags::firstOfMember).orElseThrow();
    if (directory.isEmpty() && !InitialCluster.hasStore(data)) {
      flags.add("data-dir", usual.toString(), usual.toString());
      notes.accept(
          "%s: the data stays in %s, which has a store; to use %s, name it with --data-dir"
              .formatted(cause.origin(), usual, data));
    } else if (cause.isVariable()) {
      throw cause.error(
          "with it the data would be in %s, but %s has a store; unset it, or give it as a flag instead"
              .formatted(data, usual));
    }
  }

  /** For a start that must do as etcd: refuses to found a store beside the usual one. */
  public void refuseToLeave(Path usual) {
    Path data = flags.dataDirectory().path();
    if (flags.find("data-dir").isEmpty()
        && InitialCluster.hasStore(usual)
        && !InitialCluster.hasStore(data)) {
      throw new IllegalArgumentException(
          "the member would begin in the empty %s, though %s has a store; choose one with --data-dir"
              .formatted(data, usual));
    }
  }

  /** A member with etcd's defaults. One that joins a store asks the others for its id. */
  public StoreConfig config() {
    Flag name = flags.name();
    StoreConfig member = new InitialCluster(flags, notes).config(patience);
    return withSettings(withClients(name.check(() -> member.withName(name.text()))));
  }

  /**
   * Notes it if the started member is the only one of its store, though the flags name others. As
   * in etcd, that is no error: they may have been removed, or be about to be added.
   */
  public void noteIfAlone(GroupStatus status) {
    if (MemberList.namesSeveral(flags)
        && status.voters().equals(List.of(status.self()))
        && status.learners().isEmpty()
        && RestoredMembers.in(flags.dataDirectory().path()).isEmpty()) {
      notes.accept(
          "%s names other members, but by its data this member is a store of its own"
              .formatted(MemberList.flag(flags).origin()));
    }
  }

  private StoreConfig withClients(StoreConfig config) {
    Flag listen = flags.get("listen-client-urls", "http://localhost:2379");
    List<Url> urls = new ArrayList<>(urls(listen));
    flags.find("listen-client-http-urls").map(EtcdMember::urls).ifPresent(urls::addAll);
    List<Url> plain = urls.stream().filter(Url::isPlain).toList();
    plain.stream()
        .filter(url -> !listen.check(url.address()::resolve).getAddress().isLoopbackAddress())
        .forEach(url -> notes.accept("clients connect to " + url + " without TLS"));
    StoreConfig listening =
        config.withListenUrls(texts(urls)).withInsecure(urls.stream().allMatch(Url::hasScheme));
    listening =
        set(listening, "advertise-client-urls", (to, flag) -> to.withAdvertisedUrls(flag.list()));
    boolean needsTls =
        urls.stream().anyMatch(Url::isSecure)
            || flags.find("listen-metrics-urls").stream()
                .flatMap(flag -> urls(flag).stream())
                .anyMatch(Url::isSecure);
    if (needsTls || (plain.isEmpty() && flags.find("cert-file").isPresent())) {
      return withTls(listening);
    }
    refuseUnused(flags, "cert-file", "no client URL begins with https://");
    return listening;
  }

  /** As in etcd, an authority makes certificates necessary, and the switch makes them users. */
  private StoreConfig withTls(StoreConfig config) {
    Flag certificate = required(flags, "cert-file");
    Path key = required(flags, "key-file").path();
    boolean namesUsers = flags.get("client-cert-auth", "false").bool();
    Path trust =
        (namesUsers
                ? Optional.of(required(flags, "trusted-ca-file"))
                : flags.find("trusted-ca-file"))
            .map(Flag::path)
            .orElse(null);
    return config.withTls(certificate.path(), key, trust).withCertificateUsers(namesUsers);
  }

  /** Whoever names a certificate counts on TLS. */
  static void refuseUnused(EtcdFlags flags, String certificate, String reason) {
    Optional<Flag> given = flags.find(certificate);
    if (given.isPresent()) {
      throw given
          .get()
          .error("it would not be used, since " + reason + "; use TLS there, or leave it out");
    }
  }

  static Flag required(EtcdFlags flags, String name) {
    return flags
        .find(name)
        .orElseThrow(
            () -> new IllegalArgumentException("with these URLs and flags, TLS needs --" + name));
  }

  static List<Url> urls(Flag flag) {
    List<String> items = flag.list();
    return flag.check(() -> items.stream().map(Url::parse).toList());
  }

  private static List<String> texts(List<Url> urls) {
    return urls.stream().map(Url::toString).toList();
  }

  /** Adds the flags that say nothing of who a member is. */
  public StoreConfig withSettings(StoreConfig member) {
    StoreConfig config =
        set(member, "listen-metrics-urls", (to, flag) -> to.withProbeUrls(flag.list()));
    config = set(config, "max-txn-ops", (to, flag) -> to.withTxnOperations(flag.limit()));
    config =
        set(
            config,
            "max-concurrent-streams",
            (to, flag) -> flag.number(0) == 0 ? to : to.withStreams(flag.limit()));
    config = set(config, "max-request-bytes", this::withRequestBytes);
    config = set(config, "quota-backend-bytes", this::withQuota);
    config = set(config, "bcrypt-cost", EtcdMember::withPasswordCost);
    config = set(config, "auth-token-ttl", EtcdMember::withTokenLifetime);
    config = set(config, "watch-progress-notify-interval", this::withProgressInterval);
    Flag mode = flags.get("auto-compaction-mode", "periodic");
    if (!List.of("periodic", "revision").contains(mode.text())) {
      throw mode.expected("periodic or revision");
    }
    return set(config, "auto-compaction-retention", (to, flag) -> withHistory(to, mode, flag));
  }

  /** 0 means the default. */
  private StoreConfig withRequestBytes(StoreConfig config, Flag flag) {
    if (flag.number(0) == 0) {
      return config;
    }
    int most = StoreConfig.requestBytesMax();
    if (flag.limit() > most) {
      notes.accept(
          "%s: the limit is %s bytes, since a write may have 1/48 of Java's heap, and 10 MiB at most"
              .formatted(flag.origin(), most));
    }
    return config.withRequestBytes(Math.min(flag.limit(), most));
  }

  /** As in etcd, 0 means the default, and a very short time is raised. */
  private StoreConfig withProgressInterval(StoreConfig config, Flag flag) {
    Duration interval = flag.duration();
    if (interval.isZero()) {
      return config;
    }
    if (interval.compareTo(PROGRESS_INTERVAL_MIN) < 0) {
      notes.accept("%s: %s is raised to 100ms".formatted(flag.origin(), flag.text()));
      return config.withProgressInterval(PROGRESS_INTERVAL_MIN);
    }
    return config.withProgressInterval(interval);
  }

  /** 0 means the default. */
  private static StoreConfig withTokenLifetime(StoreConfig config, Flag flag) {
    return flag.number(0) == 0
        ? config
        : config.withTokenLifetime(Duration.ofSeconds(flag.limit()));
  }

  private static StoreConfig withPasswordCost(StoreConfig config, Flag flag) {
    long cost = flag.number(0);
    if (cost == 0) {
      return config;
    }
    if (cost < Passwords.COST_MIN || cost > Passwords.COST_MAX) {
      throw flag.expected("a cost from %s to %s".formatted(Passwords.COST_MIN, Passwords.COST_MAX));
    }
    return config.withPasswordCost((int) cost);
  }

  /** etcd's quota is for a disk, so it is often more than the heap. 0 means the default. */
  private StoreConfig withQuota(StoreConfig config, Flag quota) {
    long bytes = quota.number(-1);
    long most = Runtime.getRuntime().maxMemory() / 2;
    if (bytes < 0 || bytes > most) {
      notes.accept(
          "%s: keys are kept in memory, so the limit is %s MiB, half of Java's heap; raise -Xmx in QUORATE_JAVA_OPTIONS for more"
              .formatted(quota.origin(), most >> 20));
      return config.withMemoryBytes(most);
    }
    return bytes == 0 ? config : config.withMemoryBytes(bytes);
  }

  private static StoreConfig withHistory(StoreConfig config, Flag mode, Flag retention) {
    if (mode.text().equals("revision")) {
      return config.withHistoryRevisions(retention.number(0));
    }
    return config.withHistory(
        retention.isNumber()
            ? new Flag(retention.origin(), retention.text() + "h").duration()
            : retention.duration());
  }

  private StoreConfig set(
      StoreConfig config, String name, BiFunction<StoreConfig, Flag, StoreConfig> setting) {
    return flags
        .find(name)
        .map(flag -> flag.check(() -> setting.apply(config, flag)))
        .orElse(config);
  }
}
