/*
 * What a descriptor is, and how a call on it waits. Each process keeps the kinds in a small cache,
 * which the calls that close a descriptor keep right.
 */
#include <linux/close_range.h>
#include <linux/fs.h>
#include <linux/sockios.h>
#include <sys/sysmacros.h>

#include "bypass.h"
#include "calls.h"
#include "scheduler.h"
#include "sockets.h"

enum { MEMORY_DEVICES = 1, RANDOM = 8, URANDOM = 9 };

static bool is_output(struct file_id file) {
  for (size_t i = 0; i < COUNT(server->outputs); i++) {
    if (memcmp(&file, &server->outputs[i], sizeof file) == 0) return true;
  }
  return false;
}

static enum kind kind_of_socket(int fd, struct stream **stream) {
  if (option_of(fd, SOL_SOCKET, SO_PROTOCOL) == IPPROTO_UDP) return UDP_SOCKET;
  if (option_of(fd, SOL_SOCKET, SO_DOMAIN) != AF_UNIX) return SOCKET;
  *stream = find_stream(fd);
  if (!*stream) return SOCKET;
  (*stream)->user = ME->process->id;
  (*stream)->user_fd = fd;
  return (*stream)->is_listener ? LISTENER : STREAM;
}

static enum kind kind_of_file(int fd, const struct stat *file, struct stream **stream) {
  if (S_ISREG(file->st_mode)) return REGULAR_FILE;
  if (S_ISDIR(file->st_mode) || S_ISBLK(file->st_mode)) return PLAIN;
  if (S_ISCHR(file->st_mode) && major(file->st_rdev) == MEMORY_DEVICES) {
    return minor(file->st_rdev) == RANDOM || minor(file->st_rdev) == URANDOM ? RANDOM_DEVICE
                                                                             : PLAIN;
  }
  if (is_output(id_of(file))) return OUTSIDE;
  return S_ISSOCK(file->st_mode) ? kind_of_socket(fd, stream) : PIPE;
}

static struct descriptor *place_of(int fd) {
  return &ME->process->descriptors[(unsigned)fd % COUNT(ME->process->descriptors)];
}

struct descriptor *descriptor_of(int fd) {
  struct descriptor *known = place_of(fd);
  bool has_lost_stream = known->stream && known->stream->mark != known->mark;
  if (known->kind != UNKNOWN && known->fd == fd && !has_lost_stream) return known;
  struct stat file;
  *known = (struct descriptor){.fd = fd};
  if (KERNEL(fstat, fd, &file) < 0) return known;
  known->file = id_of(&file);
  known->kind = kind_of_file(fd, &file, &known->stream);
  if (known->stream) known->mark = known->stream->mark;
  return known;
}

enum kind kind_of(int fd) {
  return descriptor_of(fd)->kind;
}

void forget_descriptor(int fd) {
  *place_of(fd) = (struct descriptor){0};
}

/* -------------------------------------------------------------------------------------- waits */

bool is_blocking(int fd) {
  return !(KERNEL(fcntl, fd, F_GETFL) & O_NONBLOCK);
}

/* No other thread runs meanwhile, so none sees the changed flag. */
int begin_haste(int fd) {
  enum kind kind = kind_of(fd);
  bool can_block = kind == PIPE || kind >= SOCKET;
  int flags = can_block ? KERNEL(fcntl, fd, F_GETFL) : O_NONBLOCK;
  if (!(flags & O_NONBLOCK)) KERNEL(fcntl, fd, F_SETFL, flags | O_NONBLOCK);
  return flags;
}

void end_haste(int fd, int flags) {
  if (!(flags & O_NONBLOCK)) KERNEL(fcntl, fd, F_SETFL, flags);
}

static ns end_of_timeout(int fd, short events) {
  struct timeval limit = {0};
  socklen_t length = sizeof limit;
  KERNEL(getsockopt, fd, SOL_SOCKET, events == POLLOUT ? SO_SNDTIMEO : SO_RCVTIMEO, &limit,
         &length);
  return timerisset(&limit) ? after(ns_of_timeval(&limit)) : NEVER;
}

long await_descriptor(int fd, short events, int message_flags, ns *until) {
  if (!*until) {
    if (message_flags & (MSG_DONTWAIT | MSG_ERRQUEUE) || !is_blocking(fd)) {
      ME->effort.polls++;
      return -EAGAIN;
    }
    *until = end_of_timeout(fd, events);
  }
  /* A full queue at another address shows in no event of the sender's socket. */
  bool retries = events == POLLOUT && kind_of(fd) == SOCKET;
  struct pollfd own = {fd, events, 0};
  long result = await((struct wait){.until = *until, .fds = &own, .count = 1, .retries = retries});
  if (result == -ETIMEDOUT) return -EAGAIN;
  return *until == NEVER ? result : without_restart(result);
}

/* ------------------------------------------------------------------------ closing and copying */

long on_close(int fd) {
  forget_descriptor(fd);
  forget_timers(fd, fd);
  forget_readers(ME->process, fd, fd);
  unpark_waits_for(fd, fd);
  return forward();
}

long on_close_range(unsigned first, unsigned last, int flags) {
  unpark_waits_for(first, last);
  long error = forward();
  if (error || flags & CLOSE_RANGE_CLOEXEC) return error;
  memset(ME->process->descriptors, 0, sizeof ME->process->descriptors);
  forget_timers(first, last);
  forget_readers(ME->process, first, last);
  return 0;
}

long on_dup(int fd) {
  long copy = forward();
  if (copy < 0 || copy == fd) return copy;
  forget_descriptor(copy);
  forget_timers(copy, copy);
  forget_readers(ME->process, copy, copy);
  unpark_waits_for(copy, copy);
  if (duplicate_timer(fd, copy)) return copy;
  KERNEL(close, copy);
  return -EMFILE;
}

/* Makes a call after which the kernel may signal the descriptor's owner after any change. */
static long name_owner(int fd) {
  struct f_owner_ex owner = {0};
  long result = forward();
  KERNEL(fcntl, fd, F_GETOWN_EX, &owner);
  bool is_own = owner.pid == 0 || (owner.type != F_OWNER_PGRP && owner.pid == ME->process->id);
  EACH_PROCESS (each) each->gets_io_signals |= each == ME->process || !is_own;
  return result;
}

long on_fcntl(int fd, int command, void *argument) {
  switch (command) {
    case F_DUPFD:
    case F_DUPFD_CLOEXEC:
      return on_dup(fd);
    case F_SETLKW:
      return await_record_lock(fd, F_SETLK, argument);
    case F_OFD_SETLKW:
      return await_record_lock(fd, F_OFD_SETLK, argument);
    case F_SETLEASE:
      return refuse("a file lease", EINVAL);
    case F_SETOWN:
    case F_SETOWN_EX:
    case F_NOTIFY:
      return name_owner(fd);
    default:
      return forward();
  }
}

long on_ioctl(int fd, unsigned command, void *argument) {
  switch (command) {
    case FICLONE:
    case FICLONERANGE:
      return on_modify(fd);
    case SIOCGIFHWADDR:
      return show_hardware_address(argument);
    case SIOCGSTAMP_OLD:
    case SIOCGSTAMPNS_OLD:
      return refuse("SIOCGSTAMP", ENOTTY);
    case FIOSETOWN:
    case SIOCSPGRP:
      return name_owner(fd);
    default:
      return forward();
  }
}
