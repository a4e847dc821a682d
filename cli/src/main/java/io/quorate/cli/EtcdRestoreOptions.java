package io.quorate.cli;

import io.quorate.store.flags.EtcdFlags;
import io.quorate.store.flags.EtcdRestore;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of etcd's {@code snapshot restore}. */
final class EtcdRestoreOptions {

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "As in etcd: this member's name. The default directory is then NAME.etcd.")
  private @Nullable String name;

  @Option(
      names = "--initial-cluster",
      paramLabel = "NAME=URL,...",
      description =
          "As in etcd: all members. Run the restore on each member, in any order and"
              + " without --token.")
  private @Nullable String members;

  @Option(names = "--initial-advertise-peer-urls", hidden = true)
  private @Nullable String advertised;

  @Option(names = "--wal-dir", hidden = true)
  private @Nullable String walDirectory;

  @Option(names = "--initial-cluster-token", hidden = true)
  private @Nullable String token;

  @Option(names = "--bump-revision", hidden = true)
  private @Nullable Long bump;

  @Option(names = "--mark-compacted", hidden = true)
  private @Nullable Boolean marksCompacted;

  @Option(names = "--skip-hash-check", hidden = true)
  private @Nullable Boolean skipsHashCheck;

  @Option(names = "--initial-memory-map-size", hidden = true)
  private @Nullable Long mapBytes;

  /** Empty unless a flag describes the member. */
  Optional<EtcdRestore> restore(@Nullable Path data) {
    EtcdFlags flags = new EtcdFlags();
    add(flags, "name", name);
    add(flags, "initial-cluster", members);
    add(flags, "initial-advertise-peer-urls", advertised);
    add(flags, "wal-dir", walDirectory);
    if (Stream.of(name, members, advertised, walDirectory).allMatch(Objects::isNull)) {
      return Optional.empty();
    }
    add(flags, "data-dir", data);
    return Optional.of(EtcdRestore.of(flags));
  }

  private static void add(EtcdFlags flags, String name, @Nullable Object value) {
    if (value != null) {
      flags.add(name, "--" + name, value.toString());
    }
  }

  /** Whether one was given that asks for what a restore does anyway, or never does. */
  boolean hasNeedless() {
    return Stream.of(token, bump, marksCompacted, skipsHashCheck, mapBytes)
        .anyMatch(Objects::nonNull);
  }
}
