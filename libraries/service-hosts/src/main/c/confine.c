/*
 * Keeps the server's writes in its own folders. Any other file would be shared by the copies on one
 * machine, written again by each replay, and missed by a restart.
 *
 * The kernel enforces that with read-only mounts. The library also checks each path, for a server
 * without namespaces and for a disk that is mounted later. Init appends each refused path to a file
 * of the machine, which OutsideFiles.java reads.
 */
#include <linux/mount.h>

#include "init.h"
#include "paths.h"
#include "piped.h"

/* The library in an image of release 0.8.0 needs this name. */
#define LIST WORLD "/written"

/* Begins each refused path in the list. The paths of release 0.8.0 were written, and have none. */
#define REFUSED_MARK "!"

enum { LIST_BYTES_MAX = 1 << 20 };

/* --------------------------------------------------------------------------------- the warden */

static long change_mount(const char *path, int flags, struct mount_attr change) {
  return KERNEL(mount_setattr, AT_FDCWD, path, flags, &change, sizeof change);
}

static void keep_writable(const char *path) {
  long error = change_mount(path, 0, (struct mount_attr){.attr_clr = MOUNT_ATTR_RDONLY});
  /* The server may have no such folder, or no mount there. */
  if (error != -ENOENT && error != -EINVAL) must(error, "keep the server's own folders writable");
}

void make_machine_read_only(void) {
  must(change_mount("/", AT_RECURSIVE, (struct mount_attr){.attr_set = MOUNT_ATTR_RDONLY}),
       "make the machine's files read-only, which needs Linux 5.12");
  static const char *const own[] = {WORLD, WORLD_FILES, LIST, OUTSIDE_COPIES, "/dev/shm", "/proc"};
  for (size_t i = 0; i < COUNT(own); i++) keep_writable(own[i]);
}

void open_to_writes(const char *path) {
  must(KERNEL(mount, path, path, NULL, MS_BIND), "keep a file writable");
  keep_writable(path);
}

void mount_list_of_refusals(const char *path) {
  must(bind_mount(path, LIST, false), "mount " LIST);
}

/* ------------------------------------------------------------------------ the server's threads */

/* Opens the folder that has the path's last name, or would have it. */
static long open_parent(int folder, const char *path) {
  static char parent[PATH_MAX];
  size_t length = strnlen(path, sizeof parent - 1);
  while (length > 1 && path[length - 1] == '/') length--;
  while (length > 0 && path[length - 1] != '/') length--;
  strcpy(mempcpy(parent, path, length), ".");
  return KERNEL(openat, folder, parent, O_PATH);
}

/* The resolved path of the latest call of is_outside, with room for a further name. */
static char resolved[PATH_MAX + NAME_MAX + 1];

/* False also if the file's place is unknown, as after chroot. Closes the descriptor. */
static bool is_outside(long fd) {
  char *path = resolved;
  struct stat file;
  if (fd < 0) return false;
  bool is_known = find_path_of(fd, path) && KERNEL(fstat, fd, &file) == 0;
  KERNEL(close, fd);
  if (!is_known || is_own_folder(id_of(&file)) || file.st_dev == server->proc_device) return false;
  for (size_t i = 0; i < COUNT(server->outputs); i++) {
    if (server->outputs[i].device == file.st_dev && server->outputs[i].inode == file.st_ino) {
      return false;
    }
  }
  if (server->is_translated) return !below(server->world, path);
  return !below(WORLD, path) && !below("/dev/shm", path);
}

static void append_last_name(const char *path) {
  size_t end = strlen(path), start;
  while (end > 0 && path[end - 1] == '/') end--;
  for (start = end; start > 0 && path[start - 1] != '/';) start--;
  char *tail = resolved + (resolved[1] ? strlen(resolved) : 0);
  format_text(tail, NAME_MAX + 2, "/%.*s", (int)MIN(end - start, NAME_MAX), path + start);
}

static long refuse_write(int folder, const char *path) {
  static char entry[2 * PATH_MAX] = REFUSED_MARK;
  char *whole = entry + strlen(REFUSED_MARK);
  /* What own_tmp.c leaves to the machine's /tmp would mostly fail on Linux too. */
  if (was_in_shared_tmp()) return -EROFS;
  if (claim_working_folder(resolved)) return CLAIMED;
  if (path[0] == '/' || !find_path_of(folder, whole) || !whole[1]) whole[0] = '\0';
  format_text(whole + strlen(whole), PATH_MAX, "%s%s", path[0] == '/' ? "" : "/", path);
  show_path(whole);
  size_t bytes = strlen(entry) + 1;
  if (bytes > sizeof server->refused.paths - server->refused.bytes) return -EROFS;
  if (memmem(server->refused.paths, server->refused.bytes, entry, bytes)) return -EROFS;
  memcpy(server->refused.paths + server->refused.bytes, entry, bytes);
  server->refused.bytes += bytes;
  say("refused a write to %s, which is outside $SERVER_DIR", whole);
  return -EROFS;
}

long check_write(int folder, const char *path, enum use use) {
  enum { OF_NAME = MOVES | REMOVES_FILE | REMOVES_FOLDER };
  struct stat file;
  if (!has(CONFINED) || !(use & (CREATES | CHANGES | OF_NAME)) || !path[0]) return 0;
  long error = KERNEL(newfstatat, folder, path, &file, use & FOLLOWS ? 0 : AT_SYMLINK_NOFOLLOW);
  bool is_new = error == -ENOENT && use & CREATES;
  /* A read-only mount would hide that there is nothing to remove. */
  if (error && !is_new) return error == -ENOENT && use & OF_NAME ? error : 0;
  if (is_new || use & OF_NAME) {
    if (!is_outside(open_parent(folder, path))) return 0;
    append_last_name(path);
    return refuse_write(folder, path);
  }
  bool is_stream = use & (OPENS | CREATES) && !S_ISREG(file.st_mode);
  if (!(use & CHANGES) || is_stream) return 0;
  int flags = use & FOLLOWS ? O_PATH : O_PATH | O_NOFOLLOW;
  return is_outside(KERNEL(openat, folder, path, flags)) ? refuse_write(folder, path) : 0;
}

/* --------------------------------------------------------------------------------------- init */

/* The list only informs the operator, so a full disk may lose an entry. */
void list_refused_writes(void) {
  size_t listed = server->refused.listed;
  if (listed == server->refused.bytes) return;
  server->refused.listed = server->refused.bytes;
  long list = server->is_piped ? -ENOENT : KERNEL(open, LIST, O_WRONLY | O_APPEND);
  if (list < 0) return;
  if (KERNEL(lseek, list, 0, SEEK_END) > LIST_BYTES_MAX) KERNEL(ftruncate, list, listed = 0);
  KERNEL(write, list, server->refused.paths + listed, server->refused.bytes - listed);
  KERNEL(close, list);
}
