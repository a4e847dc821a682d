/*
 * Copies of the files outside the server's own folders: programs, libraries, settings and keys.
 * A replay must read what the first run has read, also after an upgrade.
 *
 * The server's threads note each path at its first use, and init copies those files before the step
 * ends. As long as a file equals its copy, the server uses the file itself. Once the two differ, a
 * running server is led to the copy. A new server finds the copy mounted in the file's place, which
 * also covers the files that the kernel and the loader open.
 *
 * A copy is named after the hash of its path, and a link with the ending ".path" has that path.
 */
#include <dirent.h>
#include <link.h>
#include <sys/mount.h>

#include "init.h"
#include "paths.h"

#define LINK_ENDING ".path"

/*
 * The size limits for files that are copied for replays. The lower limit is for files that the
 * server examines, as with stat, but does not open.
 */
enum { OPENED_BYTES_MAX = 256 << 20, UNOPENED_BYTES_MAX = 1 << 20 };

enum { NAME_BYTES = 64, COVERS_MAX = 256 };

/*
 * Commands that ask init to copy a file, or to delete the copy. The file's path follows this byte.
 */
enum { KEEP = 'k', DROP = 'd' };

static char *name_copy(char name[NAME_BYTES], const char *path, const char *ending) {
  format_text(name, NAME_BYTES, OUTSIDE_COPIES "/%016lx%s", hash_of_path(path), ending);
  return name;
}

/*
 * True if a file is gone, or differs in size or mtime from the copy saved for replays. Nanoseconds
 * are ignored if the copy has none, since moving the copy can lose them.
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
   * A changed file is read from its saved copy. But a program is executed at its original path, so
   * that the program finds the files beside it.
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
 * Creates and deletes the file copies for replays, as the server's threads have requested. Locks
 * the folder of copies, which all hosts of a machine share.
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

/* Mounts a tmpfs with the same entries over a folder, so that only the server sees new entries. */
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

/* Makes a mount point for a file or folder that is gone, with the folders above it. */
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
  KERNEL(mkdir, OUTSIDE_COPIES, 0755); /* If mkdir fails, the mount reports the error. */
  must(KERNEL(mount, copies, OUTSIDE_COPIES, NULL, MS_BIND), "mount " OUTSIDE_COPIES);
  /* The remount clears noexec, which the disk with the kept copies may have. */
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
