package io.quorate.hosts.process;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.text.Printable;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.hosts.process.ServerFailure.Kind;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/**
 * One running copy of a real server in deterministic mode. Requests and clock ticks reach the
 * server through pipes, which lose nothing. When the input pipe closes, even because this JVM is
 * killed, the server's processes end and its files are deleted. {@code piped.h} implements the
 * server's end of the pipes.
 *
 * <p>Only one thread may use an instance, but any thread may close it.
 */
public final class ServerProcess implements AutoCloseable {

  /** The arguments are the copy's folder, the command, and the first files or nothing. */
  private static final String SCRIPT =
      """
      if [ -z "$3" ] || { cp -RT --preserve=mode,timestamps,links "$3/." "$1/files" && chmod 1777 "$1/files"; }; then
        QUORATE_PIPED=$1 LD_PRELOAD=$1/libquorate-inside.so sh -c "$2"
      else
        false
      fi
      status=$?
      rm -rf "$1" 2>/dev/null || { chmod -R u+rwX "$1"; rm -rf "$1"; }
      exit $status
      """;

  /** These variables change from call to call, and would move a server's memory. */
  private static final Pattern VOLATILE = Pattern.compile("_|OLDPWD|SHLVL|QUORATE_.*");

  /** LD_PRELOAD cannot take other paths, and the path of a Unix socket must be short. */
  private static final Pattern FIT_FOLDER = Pattern.compile("[^\\s:$]{1,40}");

  private static final List<String> SIGNALS =
      List.of(
          "HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM".split(" ", -1));

  /** The shell's exit values for a program that it cannot find or execute. */
  private static final List<Integer> NOT_RUN = List.of(126, 127);

  private static final int LIKE_TMP = 0b1_111_111_111;
  private static final int SIGNALLED = 128;
  private static final int REVISION_OFFSET = 2;
  private static final int HOST_OFFSET = 4;

  private final ServerCommand command;
  private final Path folder;
  private final Process process;
  private final DataInputStream reports;
  private final OutputTail output;
  private final HangWatch watch;
  private boolean isStarted;
  private boolean isInStep;

  private ServerProcess(ServerCommand command, Path folder) throws IOException {
    this.command = command;
    this.folder = folder;
    Path file = folder.resolve("output");
    this.output = new OutputTail(file);
    try {
      this.process =
          builder(command, folder)
              .redirectError(ProcessBuilder.Redirect.appendTo(file.toFile()))
              .start();
    } catch (IOException e) {
      output.close();
      throw e;
    }
    this.reports = new DataInputStream(process.getInputStream());
    this.watch = new HangWatch(process, output);
  }

  /**
   * Returns at once. The command runs when the copy gets a start.
   *
   * @throws ServerFailure if this machine cannot run servers
   */
  public static ServerProcess launch(ServerCommand command) {
    if (!PreloadedLibrary.runsWithoutFabric()) {
      throw ServerFailure.unavailable("a real server without a fabric needs Linux 5.12 on x86-64");
    }
    Path library =
        command.library() == null
            ? PreloadedLibrary.find()
            : PreloadedLibrary.checked(command.library());
    try {
      Path folder = newFolder();
      try {
        Files.setAttribute(Files.createDirectory(folder.resolve("files")), "unix:mode", LIKE_TMP);
        Files.createSymbolicLink(folder.resolve("libquorate-inside.so"), library.toAbsolutePath());
        return new ServerProcess(command, folder);
      } catch (IOException e) {
        FileTrees.delete(folder);
        throw e;
      }
    } catch (IOException e) {
      throw ServerFailure.unavailable("cannot start the server: " + e.getMessage());
    }
  }

  /** All names have one length, so that the copies' stacks have one address. */
  private static Path newFolder() throws IOException {
    Path wanted = Path.of(System.getProperty("java.io.tmpdir")).toRealPath();
    Path parent =
        FIT_FOLDER.matcher(wanted.toString()).matches() ? wanted : Path.of("/tmp").toRealPath();
    String name = "quorate-" + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
    return Files.createDirectory(
        parent.resolve(name),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }

  /** In a session of its own, the script survives Ctrl-C and can clean up. */
  private static ProcessBuilder builder(ServerCommand command, Path folder) {
    String files = command.files() == null ? "" : command.files().toAbsolutePath().toString();
    ProcessBuilder builder =
        new ProcessBuilder(
            "setsid", "sh", "-c", SCRIPT, "quorate", folder.toString(), command.command(), files);
    Map<String, String> variables = builder.environment();
    variables.keySet().removeIf(VOLATILE.asMatchPredicate());
    // Debian keeps many servers in folders that only root's PATH has.
    variables.put("PATH", variables.getOrDefault("PATH", "/usr/bin:/bin") + ":/usr/sbin:/sbin");
    variables.put("HOST_NAME", command.hostName());
    variables.put("HOST_ADDRESS", Ipv4Address.format(command.hostAddress()));
    variables.put("SERVICE_ADDRESS", Ipv4Address.format(command.serviceAddress()));
    variables.put("SERVICE_PORT", Integer.toString(command.port()));
    variables.put("SERVER_DIR", folder.resolve("files").toString());
    variables.put("QUORATE_NAMESPACES", command.usesNamespaces() ? "yes" : "no");
    variables.put(ProcessLimits.VARIABLE, ProcessLimits.INHERITED);
    variables.putAll(command.start().variables());
    return builder;
  }

  /** Sends a step, and returns its reports as {@link #receive} does. */
  public List<StepReport> take(Step step) {
    send(step);
    return receive();
  }

  /** Lets the server begin a step, in which the command's host and revision replace the step's. */
  public void send(Step step) {
    if (isInStep) {
      throw new IllegalStateException("the reports of the former step were not received");
    }
    if (step.payload().length > Step.PAYLOAD_BYTES_MAX) {
      throw new IllegalArgumentException(
          "a request has at most " + Step.PAYLOAD_BYTES_MAX + " bytes");
    }
    isInStep = true;
    byte[] bytes =
        ByteBuffer.wrap(step.encode()).putInt(HOST_OFFSET, command.hostAddress()).array();
    bytes[REVISION_OFFSET] = (byte) command.start().revisionUpTo(step.revision());
    ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + bytes.length);
    try {
      process.getOutputStream().write(frame.putInt(bytes.length).put(bytes).array());
      process.getOutputStream().flush();
    } catch (IOException ended) {
      // The call of receive tells why the server has ended.
    }
  }

  /**
   * Waits for all reports of the step that was sent; there is at least one.
   *
   * @throws ServerFailure if the server ends or hangs; the copy is then closed
   */
  public List<StepReport> receive() {
    if (!isInStep) {
      throw new IllegalStateException("no step was sent");
    }
    isInStep = false;
    List<StepReport> all = new ArrayList<>();
    watch.begin(
        isStarted ? command.hangLimit() : command.start().timeout().plus(command.hangLimit()));
    try {
      do {
        all.add(readReport());
      } while (all.getLast().state() == StepReport.State.RUNNING);
    } catch (IOException ended) {
      throw failure();
    }
    if (!watch.finish()) {
      throw failure();
    }
    isStarted |= all.getLast().state() == StepReport.State.AT_REST;
    return all;
  }

  private StepReport readReport() throws IOException {
    int length = reports.readInt();
    if (length >>> Short.SIZE != 0) {
      throw new IOException("the library was not loaded, and the command has printed");
    }
    byte[] bytes = new byte[length];
    reports.readFully(bytes);
    return Objects.requireNonNull(StepReport.decode(bytes));
  }

  private ServerFailure failure() {
    boolean hangs = !watch.finish();
    close();
    List<String> lines = output().lines().filter(each -> !each.isBlank()).toList();
    String words = lines.isEmpty() ? "" : Printable.line(lines.getLast().strip());
    String what = "the server " + (hangs ? "hangs" : ending(process.exitValue()));
    if (isStarted) {
      return new ServerFailure(hangs ? Kind.HANG : Kind.CRASH, what, words);
    }
    boolean hasRun = !hangs && !NOT_RUN.contains(process.exitValue());
    String advice = hasRun ? command.start().adviceOnRevision() : "";
    advice += AppArmor.ofThisMachine().explain(command.command());
    // A program outside the library's control may print after the library's refusal.
    for (String each : lines.reversed()) {
      String said = Printable.line(each.replaceFirst("^.*?" + LibraryLines.PREFIX, ""));
      if (said.startsWith(LibraryLines.FAILED_SET_UP)) {
        return ServerFailure.unavailable(said);
      } else if (said.startsWith(LibraryLines.REFUSED_SERVER)) {
        return new ServerFailure(Kind.NO_START, said + advice, words);
      }
    }
    String reason =
        words.isEmpty() ? "it printed nothing" : words.replaceFirst("^" + LibraryLines.PREFIX, "");
    String event = hangs ? "the server " + command.start().overdue() : what + " during its start";
    return new ServerFailure(
        Kind.NO_START, event + ": " + reason + LibraryLines.earlierRefusal(lines) + advice, words);
  }

  private static String ending(int status) {
    int signal = status - SIGNALLED;
    return signal >= 1 && signal <= SIGNALS.size()
        ? "was ended by SIG" + SIGNALS.get(signal - 1)
        : "exited with " + status;
  }

  /** The end of what the server and the library have printed, also after the server's end. */
  public String output() {
    return output.text();
  }

  /**
   * Call right after the start. The first call for a server reads all its programs and libraries.
   */
  public ServerVersion version() {
    try {
      return ServerVersion.of(process.toHandle(), folder.resolve("sources"), command.files());
    } catch (IOException e) {
      throw ServerFailure.unavailable("cannot tell the server's version: " + e.getMessage());
    }
  }

  /** Returns when all the server's processes have ended, and its files are removed. */
  @Override
  public void close() {
    watch.endServer();
    var _ = process.onExit().join();
    output.close();
  }
}
