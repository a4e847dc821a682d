package io.quorate.cli;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.ovs.topology.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** An ext4 file system on a loop device, which can fill up and lose its power. */
final class TestDisk implements AutoCloseable {
  /** EXT4_IOC_SHUTDOWN with EXT4_GOING_FLAGS_NOLOGFLUSH: nothing more reaches the device. */
  private static final String SHUT_DOWN =
      """
      import fcntl, os, struct, sys
      for each in sys.argv[1:]:
          assert os.path.ismount(each), "this would shut down the machine's own file system"
          fcntl.ioctl(os.open(each, os.O_RDONLY), 0x8004587D, struct.pack("I", 2))
      """;

  final Path path;
  private final String image;
  private final Shell shell;

  TestDisk(Path path, int sizeMiB) throws IOException {
    assumeTrue(Files.exists(Path.of("/dev/loop-control")), "it needs loop devices");
    this.path = Files.createDirectories(path);
    this.image = path + ".ext4";
    this.shell = new Shell(path);
    shell.run("mkfs.ext4", "-q", "-b", "4096", "-m", "0", image, sizeMiB + "M");
    mount();
  }

  private void mount() {
    shell.run("mount", "-o", "loop", image, path.toString());
  }

  /** Takes all the room but so many bytes. */
  void fill(long leftBytes) {
    String bytes = Long.toString(path.toFile().getUsableSpace() - leftBytes);
    var _ = shell.attempt("", "fallocate", "-l", bytes, path + "/filler");
  }

  void fillToTheLastBlock() {
    var _ =
        shell.attempt(
            "",
            "dd",
            "if=/dev/zero",
            "of=" + path + "/filler",
            "bs=4k",
            "oflag=append",
            "conv=notrunc,fsync");
  }

  void makeRoom() throws IOException {
    Files.delete(path.resolve("filler"));
  }

  /** What was not synced is gone after {@link #reboot}. */
  static void cutPower(List<TestDisk> disks) {
    Stream<String> paths = disks.stream().map(each -> each.path.toString());
    disks
        .getFirst()
        .shell
        .run(Stream.concat(Stream.of("python3", "-c", SHUT_DOWN), paths).toArray(String[]::new));
  }

  /**
   * Another mount namespace may hold on to the old device, so the next mount gets a copy of the
   * image.
   */
  void reboot() {
    close();
    shell.run("sh", "-ec", "cp $0 $0.next; mv $0.next $0", image);
    mount();
  }

  @Override
  public void close() {
    shell.run("umount", "--lazy", path.toString());
  }
}
