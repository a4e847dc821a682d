package io.quorate.ovs.switchprocess;

import io.quorate.base.disk.FileTrees;
import io.quorate.fabric.Host;
import io.quorate.fabric.NodeNames;
import io.quorate.hosts.driver.FilesKeeper;
import io.quorate.ovs.server.ServerRequest;
import io.quorate.ovs.topology.RunFile;
import io.quorate.paxos.store.StoreRecord.Started;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.function.Consumer;

/**
 * Lets a member save, verify and restore its servers' data files, by sending requests to the
 * separate process that manages the servers. Only the switch's event loop may use this class.
 */
record LiveFilesKeeper(
    LiveKeeper keeper, Path runDirectory, DiskHostFiles files, Collection<String> hosts)
    implements FilesKeeper {
  @Override
  public void saveFiles(Host host, long socket, long point, String file, Consumer<String> done) {
    keeper.write(
        new ServerRequest.SaveFiles(host.name(), socket, point, files.release(file)), file, done);
  }

  /**
   * Asks the process that manages the servers to verify an archive of a server's files. A member
   * without hosts may have no such process and skips the check; a member that later copies the
   * archive verifies its own copy.
   */
  @Override
  public void checkFiles(long point, String file, Consumer<String> done) {
    Path path = files.release(file);
    keeper.beside(
        () ->
            hosts.stream()
                .findFirst()
                .map(host -> new ServerRequest.CheckFiles(host, point, path).send(runDirectory))
                .orElse(""),
        done);
  }

  @Override
  public void restartFrom(Host host, long point, String file, Consumer<Started> done) {
    ServerRequest.RestartFrom request =
        new ServerRequest.RestartFrom(host.name(), point, files.release(file));
    keeper.beside(() -> request.ask(runDirectory), done);
  }

  @Override
  public boolean copyNearby(String member, String file, String copy, Consumer<String> done) {
    Path target = files.release(copy);
    Path all = RunFile.SWITCHES.in(runDirectory);
    Path own = all.relativize(target);
    Path source =
        all.resolve(NodeNames.word(member))
            .resolve(own.subpath(1, own.getNameCount()))
            .resolveSibling(file);
    boolean isNear = Files.exists(source);
    if (isNear) {
      keeper.beside(() -> copy(source, target), done);
    }
    return isNear;
  }

  private static String copy(Path source, Path target) {
    try {
      FileTrees.sync(Files.copy(source, target, StandardCopyOption.REPLACE_EXISTING));
      return "";
    } catch (IOException e) {
      return e.toString();
    }
  }
}
