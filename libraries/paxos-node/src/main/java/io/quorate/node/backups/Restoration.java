package io.quorate.node.backups;

import io.quorate.base.file.BadFile;
import io.quorate.node.Backup;
import io.quorate.node.NewGroup;
import io.quorate.node.NodeConfig;
import io.quorate.node.engine.GroupName;
import io.quorate.node.log.SnapshotFiles;
import io.quorate.node.membership.GroupMetadata;
import io.quorate.node.membership.Roster;
import io.quorate.paxos.Bootstrap;
import java.io.IOException;
import java.io.InputStream;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Carries out a {@link Founding} in data directories.
 *
 * <p>Founders on several machines must agree without talking to each other. So the first one draws
 * the cluster id, and the operator takes it to the others in a token. The token also has a hash of
 * all else that must be the same: founders with different backups would diverge unnoticed.
 */
public final class Restoration {

  private static final Pattern TOKEN = Pattern.compile("(?!0{8})[0-9a-f]{8}-[0-9a-f]{8}");

  private final BackupFormat source;
  private final int format;
  private final List<Integer> founders;
  private final @Nullable String token;
  private final int clusterId;

  public Restoration(
      BackupFormat source, int format, List<Integer> founders, @Nullable String token) {
    this.source = source;
    this.format = format;
    this.founders = founders;
    this.token = token;
    this.clusterId =
        token == null
            ? Bootstrap.newClusterId(new SecureRandom())
            : Integer.parseUnsignedInt(token, 0, 8, 16);
  }

  public static NewGroup restore(InputStream in, List<NodeConfig> nodes, @Nullable String token)
      throws IOException {
    List<Integer> founders = foundersOf(nodes);
    if (token == null && nodes.stream().noneMatch(node -> node.id() == founders.getFirst())) {
      throw new IllegalArgumentException(
          "restore node %s first, and pass its token to the other founders"
              .formatted(founders.getFirst()));
    }
    if (token != null && !TOKEN.matcher(token).matches()) {
      throw new IllegalArgumentException("the token is malformed; it looks like 1a2b3c4d-5e6f7a8b");
    }
    BackupFormat source = new BackupFormat(in);
    int format = nodes.stream().mapToInt(NodeConfig::format).min().orElseThrow();
    Restoration restoration = new Restoration(source, format, founders, token);
    List<LockedDirectory> directories = new ArrayList<>();
    try {
      for (NodeConfig node : nodes) {
        directories.add(new LockedDirectory(node.data(), node.id()));
        requireAbsent(source.header().name(), directories.getLast());
      }
      return restoration.writeTo(directories);
    } finally {
      directories.forEach(LockedDirectory::close);
    }
  }

  private static List<Integer> foundersOf(List<NodeConfig> nodes) {
    Roster.requireFounders(nodes.stream().map(NodeConfig::id).toList());
    List<Integer> founders = Roster.requireFounders(nodes.getFirst().founders());
    for (NodeConfig node : nodes) {
      if (!node.founders().equals(founders)) {
        throw new IllegalArgumentException(
            "the founders are %s at node %s, but %s at node %s"
                .formatted(founders, nodes.getFirst().id(), node.founders(), node.id()));
      }
      if (!founders.contains(node.id())) {
        throw new IllegalArgumentException(
            "node %s is not among the founders %s; start it with an empty directory, and add it"
                .formatted(node.id(), founders));
      }
    }
    return founders;
  }

  private static void requireAbsent(GroupName name, LockedDirectory directory) {
    if (!GroupMetadata.lacksIdentity(directory.log().group(name.text()).metadata())) {
      throw BadFile.whole(
          directory.toString(),
          "it already has a group " + name.text(),
          "move the directory away, or delete the group at this node");
    }
  }

  /** Changes no directory unless the whole backup is intact and fits the token. */
  public NewGroup writeTo(List<LockedDirectory> directories) throws IOException {
    Founding founding = new Founding(source, clusterId, format, founders);
    List<SnapshotFiles.Writer> files = new ArrayList<>();
    try {
      for (LockedDirectory directory : directories) {
        files.add(directory.snapshots().create(source.header().name().fileName()));
      }
      NewGroup group = describe(founding.writeSnapshot(files));
      for (int i = 0; i < files.size(); i++) {
        LockedDirectory directory = directories.get(i);
        files.get(i).commit();
        founding.writeLog(directory.log(), directory.node());
        directory.sync();
      }
      return group;
    } finally {
      for (SnapshotFiles.Writer file : files) {
        file.close();
      }
    }
  }

  private NewGroup describe(Backup backup) {
    String own =
        String.format(
            Locale.ROOT,
            "%08x-%08x",
            clusterId,
            Objects.hash(clusterId, backup.checksum(), format, founders));
    if (token != null && !token.equals(own)) {
      throw new IllegalArgumentException(
          "the token does not fit: it is mistyped, or the first founder had another backup, other founders or another format");
    }
    return new NewGroup(backup, clusterId, founders, own);
  }
}
