package io.quorate.cli;

import io.quorate.base.disk.FileErrors;
import io.quorate.base.file.BadFile;
import io.quorate.node.NodeConfig;
import io.quorate.store.StoreConfig;
import io.quorate.store.access.Access;
import io.quorate.store.flags.EtcdRestore;
import io.quorate.store.service.RestoredMembers;
import io.quorate.store.transfer.EtcdCopy;
import io.quorate.store.transfer.EtcdGateway;
import io.quorate.store.transfer.StoreContents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate store restore} and {@code import}: they found a store that is not empty. */
abstract class StoreFoundingVerb extends NodeVerb.Subcommand {

  @Parameters(
      index = "1..*",
      paramLabel = "FILE",
      description = "The YAML files of founders. Default: a store of one member.")
  List<Path> files = List.of();

  @Option(
      names = {"--data", "--data-dir"},
      paramLabel = "DIRECTORY",
      description = StoreVerb.DATA)
  @Nullable Path data;

  StoreFoundingVerb(Console console) {
    super(console);
  }

  List<NodeConfig> founders() {
    List<StoreConfig> members =
        files.isEmpty()
            ? List.of(StoreVerb.config(null, data))
            : files.stream().map(file -> StoreVerb.config(file, data)).toList();
    return members.stream().map(member -> member.node().orElseThrow()).toList();
  }

  /** The only member that the options describe must not be started as one of several. */
  StoreContents.Founded found(
      StoreContents contents, List<NodeConfig> nodes, @Nullable String token) {
    StoreContents.Founded founded = contents.found(nodes, token);
    if (files.isEmpty()) {
      RestoredMembers.UNNAMED.writeTo(nodes.getFirst().data());
    }
    return founded;
  }

  static List<Integer> ids(List<NodeConfig> nodes) {
    return nodes.stream().map(NodeConfig::id).sorted().toList();
  }

  @Command(
      name = "restore",
      header = "Create a new store from a backup, at a revision that no client has seen.",
      description =
          "The members must be stopped, and must have no data. Begin with the founder that"
              + " has the lowest id. That restore prints a token, which the founders on other"
              + " machines need.",
      footer = {
        "  ./quorate store restore snapshot.db --data /srv/store",
        "  ./quorate store restore snapshot.db a.yaml b.yaml c.yaml"
      })
  static final class Restore extends StoreFoundingVerb {
    @Parameters(
        index = "0",
        paramLabel = "BACKUP",
        description = "The file that `etcdctl snapshot save` or `quorate node backup` wrote.")
    private Path backup = Path.of("");

    @Option(
        names = "--token",
        paramLabel = "TOKEN",
        description = "The token that the first founder's restore printed.")
    private @Nullable String token;

    @Mixin private EtcdRestoreOptions etcd = new EtcdRestoreOptions();

    Restore(Console console) {
      super(console);
    }

    @Override
    NodeReport report() {
      NodeReport report = etcd.restore(data).map(this::asEtcd).orElseGet(this::byFiles);
      return etcd.hasNeedless()
          ? report.line(
              "note",
              "whatever the flags say, a restore checks the backup, draws a new cluster id, and compacts at a revision that no client has seen")
          : report;
    }

    private NodeReport asEtcd(EtcdRestore restore) {
      if (token != null || !files.isEmpty()) {
        throw new IllegalArgumentException(
            "etcd's flags describe the members; leave out --token and FILE");
      }
      StoreContents contents = StoreContents.read(backup);
      RestoredMembers members = restore.members();
      NodeReport report =
          new NodeReport()
              .fact("keys", "keys", contents.keys())
              .fact("directory", "directory", restore.data().toString());
      if (members.self() == RestoredMembers.FIRST) {
        NodeConfig node = StoreConfig.of(restore.data()).node().orElseThrow();
        report.begun(contents.found(List.of(node), null));
      }
      members.writeTo(restore.data());
      return report.line(
          "next",
          members.isAlone()
              ? "start the member"
              : "restore and start all members; they get the keys from the backup that %s has restored"
                  .formatted(members.member(RestoredMembers.FIRST).name()));
    }

    private NodeReport byFiles() {
      List<NodeConfig> nodes = founders();
      StoreContents contents = StoreContents.read(backup);
      return new NodeReport()
          .fact("keys", "keys", contents.keys())
          .founded(found(contents, nodes, token), ids(nodes), token == null);
    }
  }

  @Command(
      name = "import",
      header = "Create a new store from the keys and leases of a running etcd.",
      description =
          "Reads etcd at one revision, and changes nothing there. History, users and roles are not copied. For founders on several machines, write a backup with --out, and restore it.",
      footer = {
        "  ./quorate store import 127.0.0.1:2379 --data /srv/store",
        "  ./quorate store import https://etcd-1:2379 --cacert ca.pem --out etcd.backup"
      })
  static final class Import extends StoreFoundingVerb {
    @Parameters(index = "0", paramLabel = "ENDPOINT", description = "One member of the etcd.")
    private String endpoint = "";

    @Option(names = "--out", paramLabel = "BACKUP", description = "Only write a new backup file.")
    private @Nullable Path out;

    @Option(
        names = "--cacert",
        paramLabel = "PEM",
        description = "The authority of etcd's certificate.")
    private @Nullable Path trust;

    @Option(names = "--cert", paramLabel = "PEM", description = "The client's certificate.")
    private @Nullable Path certificate;

    @Option(names = "--key", paramLabel = "PEM", description = "The key of that certificate.")
    private @Nullable Path key;

    @Option(
        names = "--user",
        paramLabel = "NAME[:PASSWORD]",
        description =
            "A user who may read all keys. In the new store, this user and root have the role root"
                + " and this password.")
    private @Nullable String user;

    @Option(
        names = "--password-file",
        paramLabel = "FILE",
        description =
            "File with the user's password, so that the password does not show in the list of"
                + " processes.")
    private @Nullable Path passwordFile;

    @Option(
        names = "--accept-loss",
        description = "Keep the copy even if it lacks writes that were made during the import.")
    private boolean acceptLoss;

    Import(Console console) {
      super(console);
    }

    @Override
    NodeReport report() {
      return out == null ? found() : write(out);
    }

    private NodeReport found() {
      List<NodeConfig> nodes = founders();
      if (!ids(nodes).containsAll(nodes.getFirst().founders())) {
        throw new IllegalArgumentException(
            "an import needs the files of all founders %s; or write a backup with --out, and restore it on each machine"
                .formatted(nodes.getFirst().founders()));
      }
      EtcdCopy copy = copy();
      return describe(copy).founded(found(copy.contents(), nodes, null), ids(nodes), true);
    }

    private NodeReport write(Path backup) {
      if (data != null || !files.isEmpty()) {
        throw new IllegalArgumentException("--out creates no store; leave out --data and FILE");
      }
      if (Files.exists(backup)) {
        throw BadFile.whole(backup.toString(), "it exists", "name a new file");
      }
      EtcdCopy copy = copy();
      copy.contents().write(backup);
      return describe(copy).line("next", "create the store with `quorate store restore`");
    }

    private EtcdCopy copy() {
      if (user == null && passwordFile != null) {
        throw new IllegalArgumentException("--password-file needs --user");
      }
      try (EtcdGateway etcd =
          new EtcdGateway(endpoint, new EtcdGateway.Tls(trust, certificate, key))) {
        EtcdCopy copy = EtcdCopy.of(etcd, user == null ? Access.DISABLED : logIn(etcd, user));
        if (copy.laterRevisions() > 0 && !acceptLoss) {
          throw new IOException(
              "it was written during the import, and the copy would lack that; stop its writers, or add --accept-loss");
        }
        return copy;
      } catch (IOException e) {
        String reason = Objects.requireNonNullElse(e.getMessage(), e.toString());
        throw new IllegalArgumentException(
            "cannot import from " + endpoint + ": " + reason + advice(reason), e);
      }
    }

    private Access logIn(EtcdGateway etcd, String login) throws IOException {
      String[] parts = passwordFile == null ? login.split(":", 2) : new String[] {login};
      String password = parts.length > 1 ? parts[1] : password();
      etcd.authenticate(parts[0], password);
      return Access.ofAdministrator(parts[0], password, new SecureRandom());
    }

    private static String advice(String reason) {
      if (reason.contains("compacted")) {
        return "; try again, or pause compaction during the import";
      }
      boolean needsUser =
          Stream.of("user name is empty", "permission", "authentication is on")
              .anyMatch(reason::contains);
      return needsUser ? "; name a user who may read all keys with --user" : "";
    }

    private String password() {
      if (passwordFile == null) {
        throw new IllegalArgumentException("--user needs NAME:PASSWORD, or --password-file");
      }
      try {
        return Files.readString(passwordFile).lines().findFirst().orElse("");
      } catch (IOException e) {
        throw BadFile.whole(
            passwordFile.toString(), FileErrors.of(passwordFile, e), "check the path");
      }
    }

    private static NodeReport describe(EtcdCopy copy) {
      NodeReport report =
          new NodeReport()
              .line("copied", "etcd's revision " + copy.revision())
              .put("etcdRevision", copy.revision())
              .put("laterRevisions", copy.laterRevisions())
              .fact("keys", "keys", copy.contents().keys())
              .fact("leases", "leases", copy.leases())
              .line(
                  "note",
                  "history, users and roles are not copied; "
                      + (copy.contents().machine().access().isEnabled()
                          ? "authentication is on, and root has the importing user's password"
                          : "authentication is off, as it was"));
      return copy.laterRevisions() == 0
          ? report
          : report.line(
              "lost",
              "etcd was written during the import; the copy lacks its revisions from %s on"
                  .formatted(copy.revision() + 1));
    }
  }
}
