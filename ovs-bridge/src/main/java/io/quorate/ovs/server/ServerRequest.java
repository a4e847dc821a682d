package io.quorate.ovs.server;

import io.quorate.base.text.Printable;
import io.quorate.hosts.driver.FilesKeeper;
import io.quorate.ovs.topology.RunFile;
import io.quorate.trunk.socket.ControlSocket;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Function;

/** A request on the control socket of {@link ServersMain}; it is answered when it is done. */
public sealed interface ServerRequest {

  String host();

  /** A request about a server's state or files, which {@link UserServers} carries out. */
  sealed interface OfState extends ServerRequest {}

  /** Replaces the server by an empty one; refused while the host has crashed. */
  record Restart(String host) implements ServerRequest {}

  /**
   * Takes an image, or runs the user's command and puts what it wrote into a file of the switch
   * process.
   */
  record Save(String host, Path file) implements OfState {}

  /** Puts the image that was taken into such a file. */
  record FinishSave(String host, Path file) implements OfState {}

  /** Verifies that the file is an intact image. {@code host} may be any host on this machine. */
  record CheckImage(String host, Path file) implements OfState {}

  /**
   * Ends the server of this process id in order, and copies its folder to {@code files} below the
   * {@link #link}. Only root can make that link, whereas switch processes can send requests too.
   */
  record Backup(String host, long server, long caller) implements OfState {
    public Path link(Path runDirectory) {
      return RunFile.SERVERS.in(runDirectory).resolve("backup-" + caller).toAbsolutePath();
    }
  }

  /** Loads an image from such a file, or runs the user's command on a copy of the file. */
  record Load(String host, Path file) implements OfState {}

  /**
   * A request to make an idle server write its data to disk, and to archive the server's folder in
   * {@code file}. {@code point} is the position in the packet log at which the files are saved.
   */
  record SaveFiles(String host, long socket, long point, Path file) implements OfState {}

  /**
   * A request to verify that {@code file} is an intact archive of the server files that were saved
   * at log offset {@code point}. {@code host} may be any host on this machine.
   */
  record CheckFiles(String host, long point, Path file) implements OfState {}

  /**
   * A request to restart a host's server with the data files from the archive {@code file}. The
   * answer identifies the new server's socket, or says why the start failed.
   */
  record RestartFrom(String host, long point, Path file) implements OfState {
    public FilesKeeper.Started ask(Path runDirectory) {
      return exchange(
          runDirectory,
          FilesKeeper.Started.class,
          started -> started,
          why -> new FilesKeeper.Started(0, why));
    }
  }

  /**
   * Reports that a host's new server has caught up, so its files become the host's best ones. The
   * former files stay if the operator has waived the check of the replay ({@code isProved} is
   * false).
   */
  record CaughtUp(String host, long socket, boolean isProved) implements OfState {}

  /**
   * The operator's request before or after a restart. The answer describes the host's best files.
   *
   * @param number the log offset of the last restart that has succeeded, or 0; for {@code PAGE},
   *     the number of files that the caller has
   */
  record ForRestart(String host, Step step, long number) implements OfState {
    public enum Step {
      /** Frees the room that the machine has set aside. */
      FREE_ROOM,
      KEEP_ROOM,
      /** Stops the host's servers, until one starts from the files of a later restart. */
      HOLD,
      RELEASE,
      /** Has a held server save its data and end. Its folder is then the host's best one. */
      FINISH,
      /** The member's next restart from chosen files takes this host's best folder. */
      CHOOSE,
      /** Begins to list the files of the host's present server, which must take no step. */
      LIST_PRESENT,
      /** The same for the host's best folder. */
      LIST_BEST,
      /** Asks for a part of that list. */
      PAGE
    }
  }

  /** Brings the host's {@link DatagramLog} up to date on disk. */
  record Flush(String host) implements ServerRequest {}

  /** Announces a run, which will check the {@link DatagramLog}s of all hosts here. */
  record BeginRun(String host) implements ServerRequest {}

  /** Refused, with the cause, if a server of the host has ended by itself. */
  record Check(String host) implements ServerRequest {}

  /** Injects a reboot. */
  record Reboot(String host) implements ServerRequest {}

  /** Sets the lasting faults of a host. */
  record Faults(String host, boolean crashed, boolean paused) implements ServerRequest {}

  static Path socket(Path runDirectory) {
    return RunFile.SERVERS.in(runDirectory).resolve("control.sock");
  }

  /** Returns an empty text for success, and otherwise the reason. */
  default String send(Path runDirectory) {
    return exchange(runDirectory, ControlSocket.Done.class, _ -> "", why -> why);
  }

  /**
   * Sends this request to the process that manages the machine's servers. Returns {@code answered}
   * applied to the answer, or {@code failed} applied to the error message.
   */
  default <A extends Record, R> R exchange(
      Path runDirectory, Class<A> answerType, Function<A, R> answered, Function<String, R> failed) {
    try (ControlSocket.Client client = ControlSocket.Client.connect(socket(runDirectory))) {
      // The other requests take time in proportion to the server's data.
      boolean isQuick = this instanceof Flush || this instanceof Check || this instanceof BeginRun;
      return answered.apply(
          client.send(this, answerType, isQuick ? Duration.ofMinutes(5) : Duration.ofDays(7)));
    } catch (ControlSocket.Refusal e) {
      return failed.apply(Printable.line(String.valueOf(e.getMessage())));
    } catch (IOException e) {
      return failed.apply("the process of the servers does not answer: " + e.getMessage());
    }
  }
}
