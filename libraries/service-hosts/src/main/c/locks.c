/*
 * The kernel's locks and queues between processes: file locks, System V semaphores and message
 * queues, and POSIX queues. Each call is tried without blocking after every change.
 */
#include <sys/file.h>
#include <sys/sem.h>

#include "calls.h"
#include "scheduler.h"

enum { SEMAPHORE_OPERATIONS_MAX = 500 };

/* Makes a system call that does not block, for as long as it fails with `busy`. */
#define WHILE_BUSY(attempt, busy, until_time)                              \
  ({                                                                       \
    struct wait wait = {.until = (until_time), .retries = true};           \
    long outcome;                                                          \
    while ((outcome = (attempt)) == -(busy) && !(outcome = await(wait))) { \
    }                                                                      \
    outcome;                                                               \
  })

long on_flock(int fd, int operation) {
  if (operation & LOCK_NB) return forward();
  return WHILE_BUSY(KERNEL(flock, fd, operation | LOCK_NB), EAGAIN, NEVER);
}

static pid_t awaited_by(pid_t id) {
  EACH_PROCESS (each) {
    if (each->id == id) return each->lock_holder;
  }
  return 0;
}

/* The kernel sees no waits, so the library finds the cycles among processes. */
static long try_record_lock(int fd, int command, struct flock *range) {
  long result = KERNEL(fcntl, fd, command, range);
  if (result != -EAGAIN || command != F_SETLK) return result;
  struct flock holder = *range;
  KERNEL(fcntl, fd, F_GETLK, &holder);
  pid_t id = holder.l_type == F_UNLCK ? 0 : holder.l_pid;
  ME->process->lock_holder = id;
  for (unsigned links = 0; id > 0 && links < server->processes_used; links++) {
    id = awaited_by(id);
    if (id == ME->process->id) return -EDEADLK;
  }
  return result;
}

long await_record_lock(int fd, int command, struct flock *range) {
  long result = WHILE_BUSY(try_record_lock(fd, command, range), EAGAIN, NEVER);
  ME->process->lock_holder = 0;
  return result;
}

long on_semtimedop(int id, const struct sembuf *wanted, unsigned count,
                   const struct timespec *span) {
  if (!wanted || count == 0) return forward();
  if (count > SEMAPHORE_OPERATIONS_MAX) return -E2BIG;
  if (!is_valid(span)) return -EINVAL;
  struct sembuf operations[count];
  bool may_wait = false;
  for (unsigned i = 0; i < count; i++) {
    may_wait |= wanted[i].sem_op <= 0 && !(wanted[i].sem_flg & IPC_NOWAIT);
    operations[i] = wanted[i];
    operations[i].sem_flg |= IPC_NOWAIT;
  }
  long result = KERNEL(semop, id, operations, count);
  if (result != -EAGAIN || !may_wait) return result;
  result = WHILE_BUSY(KERNEL(semop, id, operations, count), EAGAIN, after(ns_of(span)));
  if (result == -EINVAL) return -EIDRM;
  return result == -ETIMEDOUT ? -EAGAIN : without_restart(result);
}

long on_semop(int id, const struct sembuf *wanted, unsigned count) {
  return on_semtimedop(id, wanted, count, NULL);
}

long on_msgsnd(int id, const void *message, size_t bytes, int flags) {
  if (flags & IPC_NOWAIT) return forward();
  return without_restart(
      WHILE_BUSY(KERNEL(msgsnd, id, message, bytes, flags | IPC_NOWAIT), EAGAIN, NEVER));
}

long on_msgrcv(int id, void *message, size_t room, long type, int flags) {
  if (flags & IPC_NOWAIT) return forward();
  return without_restart(
      WHILE_BUSY(KERNEL(msgrcv, id, message, room, type, flags | IPC_NOWAIT), ENOMSG, NEVER));
}

/* Sends or receives. A time that is long past makes the kernel return at once. */
long on_message_queue(int fd, void *bytes, size_t count, long priority,
                      const struct timespec *until) {
  struct timespec past = {0};
  long number = ME->call->number;
  if (!is_valid(until)) return -EINVAL;
  return WHILE_BUSY(system_call(number, fd, (long)bytes, count, priority, (long)&past, 0),
                    ETIMEDOUT, ns_of(until));
}

long on_mq_notify(void) {
  ME->process->gets_io_signals = true;
  return forward();
}
