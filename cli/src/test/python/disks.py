"""File systems on loop devices that lose their power, fill up or fail. Users run in namespaces of their own."""

import contextlib
import fcntl
import os
import signal
import struct
import subprocess
from collections.abc import Iterator
from pathlib import Path

from redis_fabric import run

EXT4_IOC_SHUTDOWN = 0x8004587D
WITHOUT_FLUSH = 2


@contextlib.contextmanager
def filled(folder: Path, but_bytes: int = 0) -> Iterator[None]:
    disk = os.statvfs(folder)
    run("fallocate", "-l", disk.f_bavail * disk.f_frsize - max(but_bytes, 32 << 20), folder / "filler")
    if not but_bytes:
        subprocess.run(["sh", "-c", 'cat /dev/zero >>"$0"', folder / "filler"], capture_output=True, check=False)
    yield
    (folder / "filler").unlink()


class Disk:
    """An ext4 on a thin volume. While the volume's pool is full, writes to new blocks fail."""

    def __init__(self, path: Path, megabytes: int) -> None:
        self.path = path
        self.pool = Path(f"pool-of-{path.name}").absolute()
        self.volume = self.pool / "volume"
        path.mkdir(exist_ok=True)
        self.pool.mkdir()
        run("mount", "-t", "tmpfs", "-o", f"size={2 * megabytes}m", "none", self.pool)
        run("mkfs.ext4", "-qm0", "-b4096", "-Elazy_itable_init=0,lazy_journal_init=0", self.volume, f"{megabytes}M")
        run("fallocate", "-l", f"{megabytes}M", self.volume)
        run("mount", "-o", "loop", self.volume, path)
        run("fstrim", path)

    def shut_down(self) -> None:
        """From now on nothing reaches the device."""
        # Without the mount, the call would shut down the file system of the whole machine.
        assert os.path.ismount(self.path), f"{self.path} is not mounted"
        folder = os.open(self.path, os.O_RDONLY)
        fcntl.ioctl(folder, EXT4_IOC_SHUTDOWN, struct.pack("I", WITHOUT_FLUSH))
        os.close(folder)

    def cut_power(self) -> None:
        """Ends all processes of the fabric, and loses what they have not synced."""
        self.shut_down()
        for each in Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                is_of_fabric = b"QUORATE_LIVE=" in (each / "environ").read_bytes()
                if is_of_fabric or b"Watchdog" in (each / "cmdline").read_bytes():
                    os.kill(int(each.name), signal.SIGKILL)
        # The fabric's mounts hold on to the former device, so the next mount gets a copy.
        run("umount", "--lazy", self.path)
        run("sh", "-ec", 'cp "$0" "$0.next"; mv "$0.next" "$0"', self.volume)
        run("mount", "-o", "loop", self.volume, self.path)
