/*
 * Hides disk errors from the server, because other replicas and later replays would not get the
 * same errors. On a full disk, a system call waits for free space. After an I/O error, the server
 * is ended.
 */
#include <sys/resource.h>
#include <sys/uio.h>

#include "paths.h"

#define ROOM_PAUSE (100 * MS)

/* Linux reads or writes at most this many bytes in one system call. */
enum { CALL_BYTES_MAX = 0x7ffff000 };

static bool is_lack_of_room(long result) {
  return result == -ENOSPC || result == -EDQUOT;
}

bool await_room(long result) {
  if (!is_lack_of_room(result)) return false;
  say_once("the disk is full, so the server waits for room");
  real_poll(NULL, 0, ROOM_PAUSE);
  return true;
}

static bool is_on_disk(int fd) {
  struct stat file;
  return KERNEL(fstat, fd, &file) == 0 && (S_ISREG(file.st_mode) || S_ISDIR(file.st_mode)) &&
         !is_of_kernel(file.st_dev);
}

static bool is_sync(long number) {
  return number == SYS_fsync || number == SYS_fdatasync || number == SYS_sync_file_range ||
         number == SYS_syncfs || number == SYS_msync;
}

static bool is_write(long number) {
  return number == SYS_write || number == SYS_writev || number == SYS_pwrite64 ||
         number == SYS_pwritev || number == SYS_pwritev2;
}

/*
 * True if the system call uses the disk, so that ENOSPC or EIO means a full or failing disk. Other
 * calls return ENOSPC for other reasons, such as the limit on inotify watches.
 */
static bool uses_disk(const struct call *call) {
  switch (call->number) {
    case SYS_read:
    case SYS_readv:
    case SYS_pread64:
    case SYS_preadv:
    case SYS_preadv2:
    case SYS_getdents64:
    case SYS_fallocate:
    case SYS_ftruncate:
    case SYS_sendfile:
    case SYS_copy_file_range:
      return is_on_disk(call->arguments[0]);
    case SYS_inotify_add_watch:
    case SYS_setxattr:
    case SYS_lsetxattr:
    case SYS_mount:
      return false;
    default:
      if (is_write(call->number)) return is_on_disk(call->arguments[0]);
      return is_sync(call->number) || takes_path(call->number);
  }
}

/*
 * True if RLIMIT_FSIZE is set. A short write may then be caused by that limit rather than by a full
 * disk.
 */
static bool has_size_limit(void) {
  struct rlimit limit = {0};
  KERNEL(getrlimit, RLIMIT_FSIZE, &limit);
  return limit.rlim_cur != RLIM_INFINITY;
}

/*
 * Completes a write that a full disk has cut short, and waits for free space if needed, so that the
 * server does not see the short write.
 */
static long finish_write(const struct call *call, long done) {
  const long *with = call->arguments;
  bool is_single = call->number == SYS_write || call->number == SYS_pwrite64;
  struct iovec single = {(void *)with[1], with[2]}, rest;
  struct msghdr all = {.msg_iov = is_single ? &single : (struct iovec *)with[1],
                       .msg_iovlen = is_single ? 1 : with[2]};
  off_t at = call->number == SYS_write || call->number == SYS_writev ? -1 : with[3];
  int flags = call->number == SYS_pwritev2 ? with[5] : 0;
  while (done < CALL_BYTES_MAX && find_rest(&all, done, &rest) && is_on_disk(with[0]) &&
         !has_size_limit()) {
    long more = KERNEL(pwritev2, with[0], &rest, 1, at < 0 ? at : at + done, 0, flags);
    if (more <= 0 && !await_room(more)) return more == -EIO ? more : done;
    done += MAX(more, 0);
  }
  return done;
}

/* The mark of progress.c must be as durable as what the server has written. */
static void note_sync(const struct call *call) {
  const long *with = call->arguments;
  long number = call->number;
  long flags = number == SYS_open ? with[1] : number == SYS_openat ? with[2] : 0;
  server->writes_through |= (flags & O_DSYNC) != 0;
  bool may_write_through = server->writes_through && is_write(number);
  server->has_synced |= is_sync(number) || number == SYS_sync ||
                        (number == SYS_pwritev2 && with[5] & (RWF_DSYNC | RWF_SYNC)) ||
                        (may_write_through && KERNEL(fcntl, with[0], F_GETFL) & O_DSYNC);
}

long dispatch_on_sound_disk(struct call *call) {
  long given[COUNT(call->arguments)], result;
  memcpy(given, call->arguments, sizeof given);
  note_sync(call);
  do {
    result = dispatch_with_paths(call);
    if (result > 0 && is_write(call->number)) result = finish_write(call, result);
    bool is_fault = is_lack_of_room(result) || result == -EIO ||
                    (result == -EROFS && !takes_path(call->number));
    if (!is_fault || server->last_refusal.calls == server->calls || !uses_disk(call)) return result;
    memcpy(call->arguments, given, sizeof given);
  } while (!is_sync(call->number) && await_room(result));
  server->has_failed = true;
  give_up("its disk has failed: %s", strerrordesc_np(-result));
}
