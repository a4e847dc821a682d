/*
 * Lists the files in which the server keeps data outside its own folders, such as a tablespace. A
 * restart or a backup would lack those files. The server's threads note each path, and init appends
 * the paths to a file of the machine, which OutsideFiles.java reads.
 */
#include "init.h"
#include "paths.h"

#define LIST WORLD "/written"

/* OutsideFiles.java knows a list of this size to be incomplete. */
enum { LIST_BYTES_MAX = 16 << 20 };

static bool ends_with(const char *path, const char *ending) {
  return strlen(path) >= strlen(ending) && !strcmp(path + strlen(path) - strlen(ending), ending);
}

/* False for what a server alone can lose too: temporary files, caches, logs and locks. */
static bool may_hold_data(const char *path) {
  static const char *const folders[] = {"/run",       "/dev",     "/proc",   "/sys",
                                        "/var/cache", "/var/log", "/var/tmp"};
  for (size_t i = 0; i < COUNT(folders); i++) {
    if (below(folders[i], path)) return false;
  }
  return !is_in_own_tmp(path) && !strstr(path, "/.cache/") && !strstr(path, "/__pycache__/") &&
         !ends_with(path, ".pid") && !ends_with(path, ".lock") && !ends_with(path, " (deleted)");
}

/* False if there is no room before init's next turn. */
static bool note_path_of(int fd) {
  char *end = server->written.paths + server->written.bytes;
  if (sizeof server->written.paths - server->written.bytes < PATH_MAX) return false;
  if (find_path_of(fd, end) && may_hold_data(end)) server->written.bytes += strlen(end) + 1;
  return true;
}

void note_data(int fd, struct file_id file) {
  bool is_output = fd == STDOUT_FILENO || fd == STDERR_FILENO;
  if (!server->written.is_listed || is_output || is_own_folder(file) || was_noted(file)) return;
  bool is_log = (KERNEL(fcntl, fd, F_GETFL) & (O_ACCMODE | O_APPEND)) == (O_WRONLY | O_APPEND);
  if (!is_log && note_path_of(fd)) mark_noted(file);
}

void note_new_name(int folder, const char *path) {
  struct stat file;
  if (KERNEL(newfstatat, folder, path, &file, AT_SYMLINK_NOFOLLOW) < 0) return;
  if (!was_noted(id_of(&file))) return;
  long fd = KERNEL(openat, folder, path, O_PATH);
  if (fd >= 0) note_path_of(fd);
  KERNEL(close, fd);
}

void list_written_files(void) {
  if (!server->written.bytes) return;
  long list = must(KERNEL(open, LIST, O_WRONLY | O_APPEND), "open " LIST);
  long end = KERNEL(lseek, list, 0, SEEK_END);
  for (size_t done = 0; end < LIST_BYTES_MAX && done < server->written.bytes;) {
    long more = KERNEL(write, list, server->written.paths + done, server->written.bytes - done);
    if (!await_room(more)) done += must(more, "write " LIST);
  }
  must(KERNEL(fdatasync, list), "sync " LIST);
  KERNEL(close, list);
  server->written.bytes = 0;
}

void mount_list_of_written_files(const char *path) {
  must(bind_mount(path, LIST, false), "mount " LIST);
}
