/*
 * This file saves copies of the programs, libraries, settings and keys that the server reads from
 * outside its own folders. A replay must read the same bytes as the first run, even after an
 * upgrade.
 *
 * The server's threads record each path at its first use. The server's init process (PID 1 of its
 * namespace) copies those files before the current step ends. The server uses the original file
 * until that file changes. After a change, a running server's system calls are redirected to the
 * copy. For a restarted server, the copy is mounted over the original, so that the kernel and the
 * dynamic loader read the copy too.
 *
 * A copy's name is the hash of the original path. A symbolic link named HASH.path stores that path.
 */
#include <dirent.h>
#include <link.h>
#include <sys/mount.h>

#include "init.h"
#include "paths.h"

#define LINK_ENDING ".path"

/*
 * Files that the server reads are copied for later replays only up to these sizes. The lower limit
 * is for files that the server examines, as with stat, but does not open.
 */
enum { OPENED_BYTES_MAX = 256 << 20, UNOPENED_BYTES_MAX = 1 << 20 };

enum { NAME_BYTES = 64, COVERS_MAX = 256 };

/*
 * A request to save a copy of a file for later replays, or to delete that copy, begins with one of
 * these bytes. The file's path follows the byte.
 */
enum { KEEP = 'k', DROP = 'd' };

static char *name_copy(char name[NAME_BYTES], const char *path, const char *ending) {
  format_text(name, NAME_BYTES, OUTSIDE_COPIES "/%016lx%s", hash_of_path(path), ending);
  return name;
}

/*
 * True if a file is gone, or differs in size or mtime from the copy that was saved for replays. If
 * the copy's mtime has no nanoseconds, only seconds are compared, because moving the copy to
 * another file system can lose the nanoseconds.
 */
static bool has_changed(const char *path, const struct stat *copy) {
  struct stat file;
  return KERNEL(stat, path, &file) < 0 || file.st_size != copy->st_size ||
         file.st_mtime != copy->st_mtime ||
         (copy->st_mtim.tv_nsec && file.st_mtim.tv_nsec != copy->st_mtim.tv_nsec);
}

/* ------------------------------------------------------------------- the server's threads */

static void tell_init(char order, const char *path) {
  char *end = server->outside.notes + server->outside.bytes;
  if (sizeof server->outside.notes - server->outside.bytes < strlen(path) + 2) {
    not_covered("so many files in one step that some get no copy for a replay");
    return;
  }
  *end = order;
  server->outside.bytes = stpcpy(end + 1, path) + 1 - server->outside.notes;
}

/* Returns a file's absolute path in a static buffer; null if replays need no copy of the file. */
static const char *whole_path(int folder, const char *path) {
  static const char *const others[] = {WORLD, OUTSIDE_COPIES, "/proc", "/sys", "/dev"};
  static char whole[2 * PATH_MAX];
  if (!server->outside.is_kept || !server->is_in_step) return NULL;
  if (!path[0] || strlen(path) >= PATH_MAX) return NULL;
  if (path[0] != '/') {
    if (!find_path_of(folder, whole)) return NULL;
    path = strcat(strcat(whole, "/"), path);
  }
  for (size_t i = 0; i < COUNT(others); i++) {
    if (below(others[i], path)) return NULL;
  }
  return path;
}

static bool is_input(const struct stat *file) {
  return S_ISREG(file->st_mode) && !is_of_kernel(file->st_dev) && !was_changed(id_of(file));
}

const char *outside_file(int folder, const char *given, enum use use) {
  static char name[NAME_BYTES];
  struct stat file, copy;
  const char *path = use & LINK_TARGET ? NULL : whole_path(folder, given);
  if (!path) return given;
  bool has_copy = KERNEL(stat, name_copy(name, path, ""), &copy) == 0;
  bool exists = KERNEL(stat, path, &file) == 0;
  if (use & (CREATES | CHANGES | MOVES | REMOVES_FILE)) {
    if (has_copy) tell_init(DROP, path);
    return given;
  }
  if (!(use & FOLLOWS) || (exists && !is_input(&file))) return given;
  /*
   * If a file has changed since it was copied for replays, the server reads the copy. But a program
   * is executed at its original path, so that the program finds the other files in its folder.
   */
  if (has_copy) return !(use & RUNS) && has_changed(path, &copy) ? name : given;
  if (exists && file.st_size <= (use & (OPENS | RUNS) ? OPENED_BYTES_MAX : UNOPENED_BYTES_MAX)) {
    tell_init(KEEP, path);
  } else if (exists && use & (OPENS | RUNS)) {
    say_once("%s is too large for a copy, so a replay needs this file unchanged", path);
  }
  return given;
}

static int note_library(struct dl_phdr_info *library, size_t bytes, void *unused) {
  (void)bytes;
  (void)unused;
  if (strchr(library->dlpi_name, '/')) outside_file(AT_FDCWD, library->dlpi_name, FOLLOWS | RUNS);
  return 0;
}

void note_loaded_files(void) {
  static char program[PATH_MAX];
  if (!server->outside.is_kept) return;
  KERNEL(readlink, "/proc/self/exe", program, sizeof program - 1);
  outside_file(AT_FDCWD, program, FOLLOWS | RUNS);
  outside_file(AT_FDCWD, "/etc/ld.so.cache", FOLLOWS | RUNS);
  dl_iterate_phdr(note_library, NULL);
}

/* --------------------------------------------------------------------------------------- init */

static long write_draft(long from, const struct stat *file, const char *draft) {
  off_t at = 0;
  KERNEL(unlink, draft);
  long to = KERNEL(open, draft, O_WRONLY | O_CREAT | O_EXCL, 0600);
  long error = to;
  while (to >= 0 && (error = KERNEL(sendfile, to, from, &at, INT_MAX)) > 0) continue;
  struct timespec times[] = {file->st_mtim, file->st_mtim};
  if (!error) error = KERNEL(fchown, to, file->st_uid, file->st_gid);
  if (!error) error = KERNEL(fchmod, to, file->st_mode);
  if (!error) error = KERNEL(utimensat, to, NULL, times);
  if (!error) error = KERNEL(fsync, to);
  KERNEL(close, to);
  return error;
}

static long add_copy(long from, const struct stat *file, const char *path) {
  char name[NAME_BYTES];
  long error = KERNEL(symlink, path, name_copy(name, path, LINK_ENDING));
  if (!error || error == -EEXIST) error = write_draft(from, file, OUTSIDE_COPIES "/draft");
  return error ? error : KERNEL(rename, OUTSIDE_COPIES "/draft", name_copy(name, path, ""));
}

static void keep_copy(const char *path) {
  char name[NAME_BYTES];
  struct stat file;
  if (KERNEL(access, name_copy(name, path, ""), F_OK) == 0) return;
  long from = KERNEL(open, path, O_RDONLY | O_NONBLOCK);
  if (KERNEL(fstat, from, &file) == 0 && is_input(&file)) {
    long error;
    while (await_room(error = add_copy(from, &file, path))) continue;
    must(error, "keep a copy of a file that the server has read");
  }
  KERNEL(close, from);
}

/*
 * Saves or deletes copies of the files that the server has used, so that a replay can read the same
 * bytes. The folder of copies is locked meanwhile, because all hosts on a machine share it.
 */
void keep_outside_files(void) {
  char name[NAME_BYTES];
  if (!server->outside.bytes) return;
  long folder = must(KERNEL(open, OUTSIDE_COPIES, O_RDONLY | O_DIRECTORY), "open " OUTSIDE_COPIES);
  must(KERNEL(flock, folder, LOCK_EX), "lock " OUTSIDE_COPIES);
  const char *end = server->outside.notes + server->outside.bytes;
  for (const char *note = server->outside.notes; note < end; note += strlen(note) + 1) {
    if (note[0] == KEEP) keep_copy(note + 1);
    if (note[0] == DROP) KERNEL(unlink, name_copy(name, note + 1, ""));
  }
  server->outside.bytes = 0;
  must(KERNEL(fsync, folder), "sync " OUTSIDE_COPIES);
  KERNEL(close, folder);
}

/* --------------------------------------------------------------------------------- the warden */

/*
 * Mounts a tmpfs over a folder, and makes the folder's entries visible in the tmpfs. Mount points
 * can then be added to the folder without a change to the machine's real folder.
 */
static long cover(const char *folder) {
  static dev_t covers[COVERS_MAX];
  static size_t count;
  char options[80];
  struct stat status;
  long error = KERNEL(stat, folder, &status);
  for (size_t i = 0; !error && i < count; i++) {
    if (covers[i] == status.st_dev) return 0;
  }
  if (error || count == COVERS_MAX) return error ? error : -EMFILE;
  format_text(options, sizeof options, "mode=%o,uid=%u,gid=%u", status.st_mode & ALLPERMS,
              status.st_uid, status.st_gid);
  long former = KERNEL(open, folder, O_RDONLY | O_DIRECTORY);
  error = former < 0 ? former : KERNEL(mount, "quorate", folder, "tmpfs", 0, options);
  if (error) return error;
  uncover(former, folder);
  error = KERNEL(stat, folder, &status);
  covers[count++] = status.st_dev;
  return error;
}

/*
 * Creates an empty file or folder at a path that was deleted, so that a saved copy can be mounted
 * there. Missing parent folders are created too.
 */
static long make_place(char *path, bool is_folder) {
  if (KERNEL(access, path, F_OK) == 0) return 0;
  char *slash = strrchr(path, '/');
  if (!slash || slash == path) return -ENOENT;
  *slash = '\0';
  long error = make_place(path, true);
  if (!error) error = cover(path);
  *slash = '/';
  if (error) return error;
  /* Removes any dangling symbolic link at the place of the new mount point. */
  KERNEL(unlink, path);
  error = is_folder ? KERNEL(mkdir, path) : KERNEL(mknod, path, S_IFREG);
  return error ? error : KERNEL(chmod, path, 0755);
}

static void mount_if_changed(int folder, const char *link) {
  char path[PATH_MAX] = "", name[NAME_BYTES];
  struct stat copy;
  if (KERNEL(readlinkat, folder, link, path, sizeof path - 1) < 0) return;
  if (KERNEL(stat, name_copy(name, path, ""), &copy) < 0 || !has_changed(path, &copy)) return;
  long error = make_place(path, false);
  if (!error) error = KERNEL(mount, name, path, NULL, MS_BIND);
  if (error) say("cannot put the former %s back: %s", path, strerrordesc_np(-error));
}

void mount_outside_files(const char *copies) {
  _Alignas(struct dirent64) char entries[4096];
  /*
   * mkdir's result is ignored: if the folder is missing, the mount on that folder reports the
   * error.
   */
  KERNEL(mkdir, OUTSIDE_COPIES, 0755);
  must(KERNEL(mount, copies, OUTSIDE_COPIES, NULL, MS_BIND), "mount " OUTSIDE_COPIES);
  /*
   * The remount clears the noexec flag, which the bind mount may have inherited. The mounted folder
   * holds copies of programs and libraries, which the server must be able to execute.
   */
  must(KERNEL(mount, NULL, OUTSIDE_COPIES, NULL, MS_BIND | MS_REMOUNT | MS_NODEV),
       "mount " OUTSIDE_COPIES);
  long folder = must(KERNEL(open, OUTSIDE_COPIES, O_RDONLY | O_DIRECTORY), "read " OUTSIDE_COPIES);
  for (long bytes; (bytes = KERNEL(getdents64, folder, entries, sizeof entries)) > 0;) {
    for (long at = 0; at < bytes; at += ((struct dirent64 *)(entries + at))->d_reclen) {
      mount_if_changed(folder, ((struct dirent64 *)(entries + at))->d_name);
    }
  }
  KERNEL(close, folder);
}
