/* The calls that open, change and show files. The kernel does the work; inodes.c keeps the times.
 */
#include <linux/fs.h>
#include <sys/mman.h>
#include <sys/sysmacros.h>

#include "calls.h"
#include "init.h"
#include "paths.h"
#include "piped.h"
#include "scheduler.h"

/* The device /dev/ptmx. */
#define TERMINAL_MULTIPLEXER makedev(5, 2)

typedef void note(struct file_id file);

/* An empty path stands for the descriptor itself. */
static bool find(int folder, const char *path, int flags, struct stat *file) {
  return KERNEL(newfstatat, folder, path ? path : "", file, flags | AT_EMPTY_PATH) == 0;
}

static void note_path(note *what, int folder, const char *path, int flags) {
  struct stat file;
  if (find(folder, path, flags, &file)) what(id_of(&file));
}

/* Finds the folder that holds this name. */
static bool find_parent(int folder, const char *path, struct stat *file) {
  static char parent[PATH_MAX];
  size_t length = strnlen(path, sizeof parent - 1);
  while (length > 1 && path[length - 1] == '/') length--;
  while (length > 0 && path[length - 1] != '/') length--;
  memcpy(parent, path, length);
  parent[length] = '\0';
  return find(folder, parent, 0, file);
}

/* The folder that holds this name has got or lost an entry. */
static void note_parent(int folder, const char *path) {
  struct stat parent;
  if (find_parent(folder, path, &parent)) note_modified(id_of(&parent));
}

/* How to note a new file of this name. */
static note *creation_of(int folder, const char *path) {
  struct stat parent;
  bool is_own = path && find_parent(folder, path, &parent) && is_own_folder(id_of(&parent));
  return is_own ? note_created : note_created_outside;
}

void note_written(int fd) {
  const struct descriptor *descriptor = descriptor_of(fd);
  if (descriptor->kind == REGULAR_FILE) note_modified(descriptor->file);
}

static dev_t device_of(int folder, const char *path) {
  struct stat file;
  return find(folder, path, 0, &file) ? file.st_dev : 0;
}

void note_devices(void) {
  struct stat file;
  int ends[2];
  must(KERNEL(pipe, ends), "make a pipe");
  server->pipe_device = device_of(ends[0], "");
  long socket = must(KERNEL(socket, AF_UNIX, SOCK_DGRAM), "open a socket");
  server->socket_device = device_of(socket, "");
  KERNEL(close, socket);
  server->proc_device = device_of(AT_FDCWD, "/proc");
  server->sys_device = device_of(AT_FDCWD, "/sys/kernel");
  for (size_t i = 0; i < COUNT(ends); i++) KERNEL(close, ends[i]);
  for (size_t i = 0; i < COUNT(server->outputs); i++) {
    if (find(STDOUT_FILENO + i, "", 0, &file)) server->outputs[i] = id_of(&file);
  }
}

/* A file of --files keeps its time in whole seconds, which every way to copy the file preserves. */
static void note_given(const char *path, const struct stat *file) {
  (void)path;
  struct timespec time = {.tv_sec = file->st_mtime};
  note_created(id_of(file));
  note_times(id_of(file), (struct timespec[]){time, time});
}

void note_first_files(void) {
  char files[PATH_MAX];
  format_text(files, sizeof files, "%s", real_path(WORLD_FILES));
  note_path(note_created, AT_FDCWD, files, 0);
  note_path(note_created, AT_FDCWD, real_path(WORLD_TEMPORARY), 0);
  note_path(note_created, AT_FDCWD, real_path("/dev/shm"), 0);
  visit_below(files, note_given);
}

/* ------------------------------------------------------------------------------------ opening */

/* A file without a name counts as removed from its beginning. Returns the descriptor or error. */
static long note_nameless(long fd) {
  if (fd < 0) return fd;
  note_path(note_created, fd, "", 0);
  note_path(note_removed, fd, "", 0);
  return fd;
}

/* An empty FIFO reads as ended unless it has a writer. */
static bool has_had_writer(int fd) {
  char byte;
  return events_of(fd, POLLIN, 0) || KERNEL(read, fd, &byte, 1) != 0;
}

/* Opening a FIFO waits for its other end. */
static long open_fifo(int folder, const char *path, int flags) {
  struct wait wait = {.until = NEVER, .retries = true};
  long fd;
  while ((fd = KERNEL(openat, folder, path, flags | O_NONBLOCK)) == -ENXIO) {
    long error = await(wait);
    if (error) return error;
  }
  if (fd < 0) return fd;
  server->changes++;
  while ((flags & O_ACCMODE) == O_RDONLY && !has_had_writer(fd)) {
    long error = await(wait);
    if (!error) continue;
    KERNEL(close, fd);
    return error;
  }
  KERNEL(fcntl, fd, F_SETFL, flags);
  return fd;
}

long on_openat(int folder, const char *path, int flags, mode_t mode) {
  if (!path) return -EFAULT;
  if (is_of_control_groups(path)) return -ENOENT;
  long fd = open_counters(path, flags);
  if (fd != -ENOENT) return note_nameless(fd);
  struct stat file;
  bool existed = find(folder, path, flags & O_NOFOLLOW ? AT_SYMLINK_NOFOLLOW : 0, &file);
  /* A worker of the kernel moves a terminal's bytes, at a time of its own. */
  if (existed && S_ISCHR(file.st_mode) && file.st_rdev == TERMINAL_MULTIPLEXER) {
    not_covered("a pseudo-terminal");
  }
  bool may_wait = !(flags & (O_NONBLOCK | O_PATH)) && (flags & O_ACCMODE) != O_RDWR;
  if (existed && S_ISFIFO(file.st_mode) && may_wait) return open_fifo(folder, path, flags);
  fd = KERNEL(openat, folder, path, flags, mode);
  if (!has(OWN_TMP) && fd == -EEXIST && existed && strncmp(path, "/tmp/", strlen("/tmp/")) == 0 &&
      !was_created(id_of(&file))) {
    not_covered("a name in /tmp, not in $TMPDIR, that another copy may have taken");
  }
  if (fd < 0) return fd;
  if ((flags & O_TMPFILE) == O_TMPFILE) return note_nameless(fd);
  if (!existed) {
    note_path(creation_of(folder, path), fd, "", 0);
    note_parent(folder, path);
  } else if (flags & O_TRUNC) {
    if (kind_of(fd) == REGULAR_FILE) note_modified(descriptor_of(fd)->file);
  } else if (server->is_piped && server->is_starting && (flags & O_ACCMODE) == O_RDONLY) {
    if (S_ISREG(file.st_mode) && !was_created(id_of(&file))) note_source(fd);
  }
  return fd;
}

long on_open(const char *path, int flags, mode_t mode) {
  return on_openat(AT_FDCWD, path, flags, mode);
}

long on_creat(const char *path, mode_t mode) {
  return on_open(path, O_CREAT | O_WRONLY | O_TRUNC, mode);
}

long on_memfd_create(void) {
  return note_nameless(forward());
}

/* -------------------------------------------------------------------------------------- names */

static long add_name(note *what, int folder, const char *path) {
  long error = forward();
  if (error) return error;
  note_path(what, folder, path, AT_SYMLINK_NOFOLLOW);
  note_parent(folder, path);
  return 0;
}

long on_make_at(int folder, const char *path) {
  return add_name(creation_of(folder, path), folder, path);
}

long on_make(const char *path) {
  return on_make_at(AT_FDCWD, path);
}

long on_symlinkat(const char *target, int folder, const char *path) {
  (void)target;
  return on_make_at(folder, path);
}

long on_symlink(const char *target, const char *path) {
  return on_symlinkat(target, AT_FDCWD, path);
}

long on_linkat(int former_folder, const char *former, int folder, const char *path) {
  (void)former_folder;
  (void)former;
  return add_name(note_linked, folder, path);
}

long on_link(const char *former, const char *path) {
  return on_linkat(AT_FDCWD, former, AT_FDCWD, path);
}

static void note_lost_name(const struct stat *file) {
  note_changed(id_of(file));
  if (file->st_nlink <= 1 || S_ISDIR(file->st_mode)) note_removed(id_of(file));
}

long on_unlinkat(int folder, const char *path) {
  struct stat file;
  bool existed = find(folder, path, AT_SYMLINK_NOFOLLOW, &file);
  long error = forward();
  if (error || !existed) return error;
  note_lost_name(&file);
  note_parent(folder, path);
  return 0;
}

long on_remove(const char *path) {
  return on_unlinkat(AT_FDCWD, path);
}

long on_renameat2(int former_folder, const char *former, int folder, const char *path, int flags) {
  struct stat replaced;
  bool replaces = !(flags & RENAME_EXCHANGE) && find(folder, path, AT_SYMLINK_NOFOLLOW, &replaced);
  long error = forward();
  if (error) return error;
  if (replaces) note_lost_name(&replaced);
  note_path(note_linked, folder, path, AT_SYMLINK_NOFOLLOW);
  note_parent(former_folder, former);
  note_parent(folder, path);
  return 0;
}

long on_renameat(int former_folder, const char *former, int folder, const char *path) {
  return on_renameat2(former_folder, former, folder, path, 0);
}

long on_rename(const char *former, const char *path) {
  return on_renameat(AT_FDCWD, former, AT_FDCWD, path);
}

/* ------------------------------------------------------------------------ bytes and attributes */

long on_modify(int fd) {
  long result = forward();
  if (result >= 0) note_written(fd);
  return result;
}

long on_copy_file_range(int in, off_t *in_at, int out) {
  (void)in;
  (void)in_at;
  return on_modify(out);
}

/* The latest mappings through which the process can write to a file. */
static struct mapping {
  uintptr_t address, bytes;
  struct file_id file;
} mappings[64];
static unsigned mapping_count;

/* No call shows a write to mapped memory, so mapping a file for that and msync count as writes. */
long on_mmap(void *address, size_t bytes, int protection, int flags, int fd) {
  (void)address;
  long result = forward();
  bool may_write = protection & PROT_WRITE && flags & MAP_SHARED && !(flags & MAP_ANONYMOUS);
  if (result < 0 || !may_write || kind_of(fd) != REGULAR_FILE) return result;
  mappings[mapping_count++ % COUNT(mappings)] =
      (struct mapping){result, bytes, descriptor_of(fd)->file};
  note_written(fd);
  return result;
}

long on_msync(uintptr_t address) {
  long error = forward();
  for (unsigned age = 1; !error && age <= COUNT(mappings); age++) {
    const struct mapping *mapping = &mappings[(mapping_count - age) % COUNT(mappings)];
    if (address - mapping->address >= mapping->bytes) continue;
    note_modified(mapping->file);
    break;
  }
  return error;
}

static long forward_and_note(note *what, int folder, const char *path) {
  long error = forward();
  if (!error) note_path(what, folder, path, 0);
  return error;
}

long on_truncate(const char *path) {
  return forward_and_note(note_modified, AT_FDCWD, path);
}

long on_change_at(int folder, const char *path) {
  return forward_and_note(note_changed, folder, path);
}

long on_change(const char *path) {
  return on_change_at(AT_FDCWD, path);
}

long on_lchown(const char *path) {
  long error = forward();
  if (!error) note_path(note_changed, AT_FDCWD, path, AT_SYMLINK_NOFOLLOW);
  return error;
}

long on_change_open(int fd) {
  return on_change_at(fd, "");
}

long on_utimensat(int folder, const char *path, const struct timespec *times, int flags) {
  struct stat file;
  long error = forward();
  if (!error && find(folder, path, flags, &file)) note_times(id_of(&file), times);
  return error;
}

long on_futimesat(int folder, const char *path, const struct timeval *times) {
  struct timespec fine[2];
  for (size_t i = 0; times && i < COUNT(fine); i++) TIMEVAL_TO_TIMESPEC(&times[i], &fine[i]);
  return on_utimensat(folder, path, times ? fine : NULL, 0);
}

long on_utimes(const char *path, const struct timeval *times) {
  return on_futimesat(AT_FDCWD, path, times);
}

long on_utime(const char *path, const struct utimbuf *times) {
  if (!times) return on_utimes(path, NULL);
  return on_utimes(path, (struct timeval[]){{times->actime, 0}, {times->modtime, 0}});
}

/* ------------------------------------------------------------------------------------- status */

/* The loader knows the libraries that it has loaded before this one by their real inodes. */
long on_stat(long path_or_fd, struct stat *file) {
  (void)path_or_fd;
  long error = forward();
  if (!error && !is_call_of_loader()) show_file(file);
  return error;
}

long on_newfstatat(int folder, const char *path, struct stat *file) {
  (void)path;
  return on_stat(folder, file);
}

static struct statx_timestamp stamp_of(struct timespec time) {
  return (struct statx_timestamp){.tv_sec = time.tv_sec, .tv_nsec = time.tv_nsec};
}

long on_statx(int folder, const char *path, int flags, unsigned mask, struct statx *file) {
  long error = KERNEL(statx, folder, path, flags, mask | STATX_BASIC_STATS, file);
  if (error) return error;
  struct stat shown = {.st_dev = makedev(file->stx_dev_major, file->stx_dev_minor),
                       .st_ino = file->stx_ino,
                       .st_nlink = file->stx_nlink,
                       .st_mode = file->stx_mode,
                       .st_mtim = {file->stx_mtime.tv_sec, file->stx_mtime.tv_nsec}};
  show_file(&shown);
  /* The later fields, such as the time of birth and the mount's id, are left out. */
  size_t known = offsetof(struct statx, stx_dev_minor) + sizeof file->stx_dev_minor;
  memset((char *)file + known, 0, sizeof *file - known);
  file->stx_mask &= STATX_BASIC_STATS;
  file->stx_btime = (struct statx_timestamp){0};
  file->stx_atime = stamp_of(shown.st_atim);
  file->stx_mtime = stamp_of(shown.st_mtim);
  file->stx_ctime = stamp_of(shown.st_ctim);
  file->stx_ino = shown.st_ino;
  file->stx_dev_major = major(shown.st_dev);
  file->stx_dev_minor = minor(shown.st_dev);
  return 0;
}
