/* The server's own mounts and host name. */
#include <dirent.h>
#include <linux/sched.h>
#include <sys/mount.h>

#include "calls.h"
#include "init.h"
#include "paths.h"

long bind_mount(const char *source, const char *target, bool is_folder) {
  if (is_folder) {
    KERNEL(mkdir, target, 0755);
  } else {
    KERNEL(mknod, target, S_IFREG | 0644);
  }
  return KERNEL(mount, source, target, NULL, MS_BIND | MS_REC);
}

void make_open_folder(const char *path) {
  must(KERNEL(mkdir, path), "make a folder in " WORLD);
  must(KERNEL(chmod, path, S_ISVTX | ACCESSPERMS), "open a folder in " WORLD);
}

void uncover(long former, const char *folder) {
  _Alignas(struct dirent64) char entries[4096];
  for (long bytes; (bytes = KERNEL(getdents64, former, entries, sizeof entries)) > 0;) {
    for (long at = 0; at < bytes; at += ((struct dirent64 *)(entries + at))->d_reclen) {
      const struct dirent64 *entry = (struct dirent64 *)(entries + at);
      char source[NAME_MAX + 40], target[PATH_MAX], link[PATH_MAX] = "";
      if (!strcmp(entry->d_name, ".") || !strcmp(entry->d_name, "..")) continue;
      format_text(source, sizeof source, "/proc/self/fd/%ld/%s", former, entry->d_name);
      format_text(target, sizeof target, "%s/%s", folder, entry->d_name);
      long error = KERNEL(readlink, source, link, sizeof link - 1) > 0
                       ? KERNEL(symlink, link, target)
                       : bind_mount(source, target, entry->d_type == DT_DIR);
      /* The entry may be gone by now. */
      if (error && error != -ENOENT)
        say("the server cannot see %s: %s", target, strerrordesc_np(-error));
    }
  }
  KERNEL(close, former);
}

/* The copies on one machine would choose the same names there. What is there stays visible. */
static void separate_shared_memory(void) {
  long former = KERNEL(open, "/dev/shm", O_RDONLY | O_DIRECTORY);
  if (former == -ENOENT) return;
  must(former, "read /dev/shm");
  make_open_folder(WORLD_SHARED);
  must(bind_mount(WORLD_SHARED, "/dev/shm", true), "mount /dev/shm");
  uncover(former, "/dev/shm");
}

/* An ordinary user cannot write to the machine's /run, and gets a copy of that folder. */
static void make_mount_point(void) {
  long result = KERNEL(mkdir, WORLD, 0755);
  if (result == 0 || result == -EEXIST) return;
  long former = must(KERNEL(open, "/run", O_RDONLY | O_DIRECTORY), "read /run");
  must(KERNEL(mount, "quorate", "/run", "tmpfs", 0, "mode=755"), "mount /run");
  uncover(former, "/run");
  /* mkdir's result is ignored: if the folder is missing, a later mount on it reports the error. */
  KERNEL(mkdir, WORLD, 0755);
}

/* A copy stays as it is when Quorate is upgraded, and every user can read it. */
static void copy_library(const char *path) {
  must(copy_file(path, WORLD_LIBRARY), "copy the library");
  must(KERNEL(chmod, WORLD_LIBRARY, 0755), "copy the library");
}

/*
 * An image can hold only files that were opened through the server's own mounts. A device, and a
 * log that is appended to, behave the same when they are opened again.
 */
static void reopen_in_world(int fd) {
  char link[32];
  char path[PATH_MAX] = "";
  struct stat file;
  long flags = KERNEL(fcntl, fd, F_GETFL);
  if (KERNEL(fstat, fd, &file) < 0) return;
  if (!S_ISCHR(file.st_mode) && !(S_ISREG(file.st_mode) && flags & O_APPEND)) return;
  format_text(link, sizeof link, "/proc/self/fd/%d", fd);
  KERNEL(readlink, link, path, sizeof path - 1);
  if (S_ISREG(file.st_mode) && KERNEL(access, path, W_OK) == -EROFS) open_to_writes(path);
  long copy = KERNEL(open, path, flags | O_NOCTTY);
  if (copy < 0) return;
  must(KERNEL(dup2, copy, fd), "open a standard stream again");
  KERNEL(close, copy);
}

void reopen_streams(void) {
  for (int fd = STDIN_FILENO; fd <= STDERR_FILENO; fd++) reopen_in_world(fd);
}

void mark_log(const char *mark) {
  must(KERNEL(mknod, mark, S_IFREG), "make a file in " WORLD);
  must(KERNEL(chmod, mark, 0444), "make a file in " WORLD);
}

void build_world(const char *library, const char *folder) {
  must(KERNEL(unshare, CLONE_NEWNS | CLONE_NEWUTS), "make namespaces");
  must(KERNEL(mount, NULL, "/", NULL, MS_REC | MS_SLAVE), "separate the server's mounts");
  must(KERNEL(mount, "proc", "/proc", "proc", MS_NOSUID | MS_NODEV | MS_NOEXEC), "mount /proc");
  must(KERNEL(sethostname, WORLD_HOST, strlen(WORLD_HOST)), "name the host");
  make_mount_point();
  must(KERNEL(mount, "quorate", WORLD, "tmpfs", 0, "mode=755"), "mount " WORLD);
  copy_library(library);
  if (folder) must(bind_mount(folder, WORLD_FILES, true), "mount $SERVER_DIR");
  /* The copies on one machine draw the same names for their temporary files. */
  make_open_folder(WORLD_TEMPORARY);
  separate_shared_memory();
  show_one_processor();
}
