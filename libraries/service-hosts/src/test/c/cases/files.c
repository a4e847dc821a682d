/* The times, the numbers and the names of files. */

#include <dirent.h>
#include <sys/sendfile.h>
#include <sys/statvfs.h>
#include <utime.h>

#include "cases.h"

/* Linux stamps files from a clock that moves only every few milliseconds. */
static void let_time_pass(void) {
  long end = now_ns(CLOCK_REALTIME);
  while (now_ns(CLOCK_REALTIME_COARSE) <= end) {
    usleep(1000);
  }
}

static struct stat state_of(const char *path) {
  struct stat state = {0};
  MUST(lstat(path, &state));
  return state;
}

static void show_raw(struct stat state) {
  show("# state", "device %lu, inode %lu, times %ld %ld %ld, %ld blocks", state.st_dev,
       state.st_ino, ns_of(state.st_atim), ns_of(state.st_mtim), ns_of(state.st_ctim),
       state.st_blocks);
}

static void show_moved(const char *label, struct stat before, struct stat after) {
  show(label, "content %s, status %s",
       ns_of(after.st_mtim) > ns_of(before.st_mtim) ? "newer" : "as old",
       ns_of(after.st_ctim) > ns_of(before.st_ctim) ? "newer" : "as old");
  show_raw(after);
}

/* Prints which times of the file a call moves. */
#define MOVES(path, call)                      \
  do {                                         \
    struct stat before = state_of(path);       \
    let_time_pass();                           \
    MUST(call);                                \
    show_moved(#call, before, state_of(path)); \
  } while (false)

CASE(writes_move_a_files_time) {
  int fd = file_with("file", "one");
  struct iovec part = {"x", 1};
  MOVES("file", write(fd, "x", 1));
  MOVES("file", write(fd, "x", 0));
  MOVES("file", pwrite(fd, "x", 1, 0));
  MOVES("file", writev(fd, &part, 1));
  MOVES("file", pwritev(fd, &part, 1, 0));
  MOVES("file", pwritev2(fd, &part, 1, 0, RWF_APPEND));
  MOVES("file", pread(fd, &(char){0}, 1, 0));
  MOVES("file", preadv(fd, &(struct iovec){&(char){0}, 1}, 1, 0));
  MOVES("file", fsync(fd));
  MOVES("file", fdatasync(fd));
}

CASE(other_changes_move_a_files_time) {
  int source = file_with("source", "text");
  int fd = file_with("file", "one");
  MOVES("file", ftruncate(fd, 1));
  MOVES("file", truncate("file", 2));
  MOVES("file", fallocate(fd, 0, 0, 9000));
  MOVES("file", sendfile(fd, source, &(off_t){0}, 4));
  MOVES("file", copy_file_range(source, &(off_t){0}, fd, NULL, 4, 0));
  MOVES("file", open("file", O_WRONLY | O_CREAT, 0600));
  MOVES("file", open("file", O_WRONLY | O_TRUNC));
  MOVES("source", syscall(SYS_creat, "source", 0600));
  MOVES("file", system("echo more >>file"));
}

CASE(write_through_memory_moves_a_files_time) {
  int fd = file_with("file", "one");
  char *bytes = mmap(NULL, 3, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
  MOVES("file", msync(memset(bytes, 'x', 3), 3, MS_SYNC));
  SHOW(munmap(bytes, 3));
}

CASE(changes_of_a_files_status) {
  int fd = file_with("file", "one");
  MOVES("file", chmod("file", 0600));
  MOVES("file", fchmod(fd, 0640));
  MOVES("file", fchmodat(AT_FDCWD, "file", 0644, 0));
  MOVES("file", chown("file", 1, 1));
  MOVES("file", fchown(fd, 2, 2));
  MOVES("file", lchown("file", 3, 3));
  MOVES("file", fchownat(AT_FDCWD, "file", 0, 0, 0));
  MOVES("file", link("file", "second"));
  MOVES("file", unlink("second"));
  MOVES("file", rename("file", "second") + rename("second", "file"));
}

CASE(entries_move_a_folders_time) {
  MUST(mkdir("in", 0755));
  int folder = MUST(open("in", O_DIRECTORY));
  MOVES("in", file_with("in/file", "one"));
  MOVES("in", file_with("in/file", "two"));
  MOVES("in", rename("in/file", "in/moved"));
  MOVES("in", renameat(folder, "moved", AT_FDCWD, "out"));
  MOVES("in", renameat2(AT_FDCWD, "out", folder, "back", RENAME_NOREPLACE));
  MOVES("in", linkat(folder, "back", folder, "hard", 0));
  MOVES("in", unlinkat(folder, "hard", 0));
  MOVES("in", unlink("in/back"));
}

CASE(special_entries_move_a_folders_time) {
  MOVES(".", mkdir("one", 0755));
  MOVES(".", mkdirat(AT_FDCWD, "two", 0755));
  MOVES(".", rmdir("one"));
  MOVES(".", symlink("two", "soft"));
  MOVES(".", symlinkat("two", AT_FDCWD, "softer"));
  MOVES(".", syscall(SYS_mknod, "fifo", S_IFIFO | 0600, 0));
  MOVES(".", mknodat(AT_FDCWD, "other", S_IFIFO | 0600, 0));
  show_raw(state_of("two"));
  show_raw(state_of("soft"));
  show_raw(state_of("fifo"));
}

CASE(file_has_the_time_of_its_write) {
  long before = now_ns(CLOCK_REALTIME_COARSE);
  file_with("file", "one");
  long after = now_ns(CLOCK_REALTIME);
  let_time_pass();
  struct stat first = state_of("file");
  HOLDS(ns_of(first.st_mtim) >= before && ns_of(first.st_mtim) < after + NAP_NS);
  file_with("new", "two");
  struct stat second = state_of("new");
  let_time_pass();
  MUST(rename("new", "file"));
  show_moved("a replaced file", first, state_of("file"));
  show_moved("a renamed file", second, state_of("file"));
  HOLDS(state_of("file").st_ino == second.st_ino && second.st_ino != first.st_ino);
}

static void show_times(void) {
  struct stat state = state_of("file");
  show("times", "%ld %ld", ns_of(state.st_atim), ns_of(state.st_mtim));
}

CASE(times_that_are_set) {
  int fd = file_with("file", "one");
  SHOW(utimensat(AT_FDCWD, "file", (struct timespec[]){{1, 2}, {3, 4}}, 0));
  show_times();
  SHOW(futimens(fd, (struct timespec[]){{0, UTIME_OMIT}, {5, 6}}));
  show_times();
  SHOW(syscall(SYS_utimes, "file", (struct timeval[]){{7, 8}, {9, 10}}));
  show_times();
  SHOW(syscall(SYS_futimesat, AT_FDCWD, "file", (struct timeval[]){{11, 0}, {12, 0}}));
  show_times();
  SHOW(syscall(SYS_utime, "file", &(struct utimbuf){13, 14}));
  show_times();
  MOVES("file", futimens(fd, NULL));
  MOVES("file", futimens(fd, (struct timespec[]){{0, UTIME_OMIT}, {0, UTIME_NOW}}));
  MOVES("file", syscall(SYS_utimes, "file", NULL));
  HOLDS(labs(state_of("file").st_mtime - time(NULL)) < HOUR_S);
  SHOW(futimens(fd, (struct timespec[]){{0, UTIME_OMIT}, {4000000000, 0}}));
  SHOW(state_of("file").st_mtime);
  SHOW(utimensat(AT_FDCWD, "missing", NULL, 0));
}

CASE(time_before_1970) {
  SHOW(futimens(file_with("file", ""), (struct timespec[]){{0, 0}, {-5, 0}}));
  show_times();
}

static bool is_same(const struct stat *one, const struct stat *other) {
  return one->st_ino == other->st_ino && one->st_dev == other->st_dev &&
         ns_of(one->st_mtim) == ns_of(other->st_mtim) &&
         ns_of(one->st_ctim) == ns_of(other->st_ctim);
}

CASE(all_ways_show_one_state) {
  int fd = file_with("file", "one");
  struct stat first = state_of("file");
  struct stat found;
  HOLDS(syscall(SYS_stat, "file", &found) == 0 && is_same(&first, &found));
  HOLDS(syscall(SYS_lstat, "file", &found) == 0 && is_same(&first, &found));
  HOLDS(syscall(SYS_fstat, fd, &found) == 0 && is_same(&first, &found));
  HOLDS(fstat(fd, &found) == 0 && is_same(&first, &found));
  struct statx more;
  SHOW(statx(AT_FDCWD, "file", 0, STATX_ALL, &more));
  HOLDS(more.stx_ino == first.st_ino && more.stx_size == 3);
  HOLDS(more.stx_mtime.tv_sec == first.st_mtime && more.stx_mtime.tv_nsec == first.st_mtim.tv_nsec);
  RAW_BYTES(more);
  IN_CHILD(child) {
    HOLDS(stat("file", &found) == 0 && is_same(&first, &found));
  }
  show_end(child);
  SHOW(stat("missing", &found));
  SHOW(syscall(SYS_stat, "file", NULL));
}

CASE(inode_numbers_are_unique) {
  ino_t *numbers = shared(3 * sizeof *numbers);
  for (int i = 0; i < 3; i++) {
    IN_CHILD(child) {
      char name[] = {'a' + i, 0};
      file_with(name, "");
      numbers[i] = state_of(name).st_ino;
    }
    show_end(child);
  }
  HOLDS(numbers[0] != numbers[1] && numbers[1] != numbers[2] && numbers[0] != numbers[2]);
  HOLDS(state_of("c").st_ino == numbers[2]);
  MUST(link("a", "hard"));
  HOLDS(state_of("hard").st_ino == numbers[0]);
  for (int i = 0; i < 20; i++) {
    close(file_with("again", ""));
    RAW(state_of("again").st_ino);
    unlink("again");
  }
}

CASE(states_of_other_descriptors) {
  int ends[2];
  MUST(pipe(ends));
  int fds[] = {ends[0], SERVICE_FD, memfd_create("memory", 0), open(".", O_TMPFILE | O_RDWR, 0600),
               open("/dev/null", O_RDONLY)};
  for (int i = 0; i < 5; i++) {
    struct stat state;
    SHOW(fstat(fds[i], &state));
    SHOW(state.st_mode & S_IFMT);
    show_raw(state);
  }
}

CASE(file_from_before_the_start) {
  struct stat state = state_of("/etc/passwd");
  SHOW(ns_of(state.st_mtim));
  SHOW(state.st_size);
  show_raw(state);
}

CASE(folder_is_listed) {
  for (char name[] = "a"; name[0] <= 'z'; name[0]++) {
    close(file_with(name, ""));
  }
  DIR *folder = opendir(".");
  int matching = 0;
  for (struct dirent *entry; (entry = readdir(folder));) {
    matching += entry->d_name[0] != '.' && entry->d_ino == state_of(entry->d_name).st_ino;
  }
  SHOW(matching);
  rewinddir(folder);
  char entries[4096];
  SHOW(syscall(SYS_getdents, dirfd(folder), entries, sizeof entries));
}

CASE(long_folder_is_emptied_while_it_is_listed) {
  for (int i = 0; i < 2500; i++) {
    char name[20];
    snprintf(name, sizeof name, "f%d", i);
    close(file_with(name, ""));
  }
  DIR *folder = opendir(".");
  int seen = 0;
  for (struct dirent *entry; (entry = readdir(folder));) {
    if (entry->d_name[0] != 'f') continue;
    if (++seen % 2) unlink(entry->d_name);
    if (seen == 700) seekdir(folder, telldir(folder));
  }
  SHOW(seen);
  rewinddir(folder);
  char too_little[8];
  SHOW(syscall(SYS_getdents64, dirfd(folder), too_little, sizeof too_little));
}

CASE(temporary_names) {
  char first[] = "file-XXXXXX";
  char second[] = "file-XXXXXX";
  char folder[] = "folder-XXXXXX";
  SHOW(mkstemp(first));
  SHOW(mkstemp(second));
  HOLDS(mkdtemp(folder) && strcmp(first, second) != 0);
  show("# names", "%s %s %s", first, second, folder);
  char path[999];
  show("# folder", "%s %s", getcwd(path, sizeof path), getenv("SERVER_DIR"));
}

CASE(temporary_names_with_flags_and_suffixes) {
  HOLDS(mkstemp64((char[]){"a-XXXXXX"}) >= 0);
  HOLDS(fcntl(mkostemp((char[]){"b-XXXXXX"}, O_APPEND), F_GETFL) & O_APPEND);
  HOLDS(fcntl(mkostemp64((char[]){"c-XXXXXX"}, O_CLOEXEC), F_GETFD) == FD_CLOEXEC);
  char name[] = "d-XXXXXX.txt";
  HOLDS(mkstemps(name, 4) >= 0 && strcmp(name + 8, ".txt") == 0 && !strstr(name, "XXXXXX"));
  HOLDS((state_of(name).st_mode & ALLPERMS) == 0600);
  SHOW(mkstemps64((char[]){"e-XXXXXX.txt"}, 3));
  SHOW(mkostemps((char[]){"missing/XXXXXX.txt"}, 4, 0));
  SHOW(mkostemps64((char[]){"XXXXX"}, 0, 0));
}

CASE(folder_for_temporary_files) {
  const char *folder = getenv("TMPDIR") ? getenv("TMPDIR") : "/tmp";
  char path[999];
  sprintf(path, "%s/case-XXXXXX", folder);
  SHOW(setuid(65534));
  SHOW(mkstemp(path));
  show("# path", "%s", path);
  SHOW(unlink(path));
}

CASE(unnamed_file_gets_a_name) {
  int fd = MUST(open(".", O_TMPFILE | O_RDWR, 0600));
  struct stat unnamed;
  MUST(fstat(fd, &unnamed));
  MOVES(".", linkat(fd, "", AT_FDCWD, "file", AT_EMPTY_PATH));
  HOLDS(state_of("file").st_ino == unnamed.st_ino);
  file_with("other", "");
  SHOW(renameat2(AT_FDCWD, "file", AT_FDCWD, "other", RENAME_EXCHANGE));
  HOLDS(state_of("other").st_ino == unnamed.st_ino);
}

CASE(room_on_the_disk) {
  struct statvfs disk;
  SHOW(statvfs(".", &disk));
  HOLDS(disk.f_bavail > 0 && disk.f_bavail <= disk.f_blocks);
  SHOW(fstatvfs(file_with("file", ""), &disk));
  HOLDS(disk.f_bavail > 0 && disk.f_bavail <= disk.f_blocks);
}
