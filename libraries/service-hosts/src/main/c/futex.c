/*
 * Futexes. The C library builds all its locks, conditions, semaphores and barriers on them, so the
 * server keeps those as they are. The waiters stand in the table of threads, not in the kernel.
 */
#include <linux/futex.h>
#include <pthread.h>

#include "calls.h"
#include "piped.h"
#include "scheduler.h"

enum { PAGE_OFFSET = 4095 };

static long await_futex(const uint32_t *word, uint32_t expected, ns until, uint32_t bits,
                        bool is_shared) {
  struct futex_wait *own = &ME->futex;
  if (*word != expected) return -EAGAIN;
  *own = (struct futex_wait){word, bits, is_shared, false, ++server->tickets};
  long result = 0;
  while (own->word && result == 0) {
    result = await((struct wait){.until = until});
    if (own->must_recheck && *word != expected) own->word = NULL;
    own->must_recheck = false;
  }
  if (!own->word) return 0;
  own->word = NULL;
  return until == NEVER ? result : without_restart(result);
}

static void end_wait(struct thread *waiter) {
  waiter->futex.word = NULL;
  wake(waiter);
}

/* The thread that has waited longest for this address; null if none waits. */
static struct thread *first_waiter(const uint32_t *word, uint32_t bits) {
  struct thread *first = NULL;
  EACH_THREAD (each) {
    if (each->process != ME->process || each->futex.word != word) continue;
    if (each->futex.bits & bits && (!first || each->futex.ticket < first->futex.ticket)) {
      first = each;
    }
  }
  return first;
}

/*
 * Another process may have shared memory at another address, but at the same place in a page. All
 * such waiters are woken, which futex(2) allows.
 */
static int wake_other_processes(const uint32_t *word) {
  int woken = 0;
  EACH_THREAD (each) {
    if (each->process == ME->process || !each->futex.word || !each->futex.is_shared) continue;
    if (((uintptr_t)each->futex.word ^ (uintptr_t)word) & PAGE_OFFSET) continue;
    end_wait(each);
    woken++;
  }
  return woken;
}

static long wake_futex(const uint32_t *word, int most, uint32_t bits, bool is_shared) {
  int woken = 0;
  most = MAX(most, 1);
  for (struct thread *waiter; woken < most && (waiter = first_waiter(word, bits)); woken++) {
    end_wait(waiter);
  }
  if (is_shared && woken < most) woken += wake_other_processes(word);
  return MIN(woken, most);
}

void recheck_shared_futexes(void) {
  EACH_THREAD (each) {
    if (!each->futex.word || !each->futex.is_shared) continue;
    each->futex.must_recheck = true;
    wake(each);
  }
}

/* Waiters in other processes are woken and not moved, since the address may differ there. */
static long requeue(const uint32_t *word, int woken_max, int moved_max, const uint32_t *to,
                    bool is_shared) {
  long count = forward(); /* The kernel checks the arguments, and compares the word. */
  if (count < 0) return count;
  count = woken_max ? wake_futex(word, woken_max, FUTEX_BITSET_MATCH_ANY, is_shared) : 0;
  for (int moved = 0; moved < moved_max && word != to; moved++) {
    struct thread *waiter = first_waiter(word, FUTEX_BITSET_MATCH_ANY);
    if (!waiter) break;
    waiter->futex.word = to;
    count++;
  }
  return count + (is_shared && moved_max ? wake_other_processes(word) : 0);
}

/* The comparison of FUTEX_WAKE_OP, whose operand is the lowest 12 bits, with a sign. */
static bool meets(int value, uint32_t encoded) {
  int operand = (int32_t)(encoded << 20) >> 20;
  const bool outcomes[16] = {
      [FUTEX_OP_CMP_EQ] = value == operand,  [FUTEX_OP_CMP_NE] = value != operand,
      [FUTEX_OP_CMP_LT] = (value < operand), [FUTEX_OP_CMP_LE] = value <= operand,
      [FUTEX_OP_CMP_GT] = (value > operand), [FUTEX_OP_CMP_GE] = value >= operand};
  return outcomes[encoded >> 24 & 0xf];
}

static long wake_with_operation(const uint32_t *word, int most, const uint32_t *other,
                                int other_most, uint32_t encoded, bool is_shared) {
  if (!other) return -EFAULT;
  bool wakes_other = meets(*other, encoded);
  long error = forward(); /* The kernel changes the second word. */
  if (error < 0) return error;
  long woken = wake_futex(word, most, FUTEX_BITSET_MATCH_ANY, is_shared);
  return woken +
         (wakes_other ? wake_futex(other, other_most, FUTEX_BITSET_MATCH_ANY, is_shared) : 0);
}

/* A lock with priority inheritance holds its owner's id. Threads have no priorities here. */
static long lock_with_owner(uint32_t *word, ns until, bool may_wait, bool is_shared) {
  while (*word & FUTEX_TID_MASK) {
    if ((pid_t)(*word & FUTEX_TID_MASK) == shown_id(ME->id)) return -EDEADLK;
    if (!may_wait) return -EAGAIN;
    *word |= FUTEX_WAITERS;
    long result = await_futex(word, *word, until, FUTEX_BITSET_MATCH_ANY, is_shared);
    if (result) return result == -EINTR ? -RESTART : result;
  }
  *word |= shown_id(ME->id);
  return 0;
}

static long unlock_with_owner(uint32_t *word, bool is_shared) {
  if ((pid_t)(*word & FUTEX_TID_MASK) != shown_id(ME->id)) return -EPERM;
  *word = 0;
  wake_futex(word, INT_MAX, FUTEX_BITSET_MATCH_ANY, is_shared);
  return 0;
}

long on_futex(uint32_t *word, int operation, uint32_t value, const struct timespec *time,
              uint32_t *other, uint32_t bits) {
  bool is_shared = !(operation & FUTEX_PRIVATE_FLAG);
  if ((uintptr_t)word % sizeof *word) return -EINVAL;
  if (!word) return -EFAULT;
  switch (operation & FUTEX_CMD_MASK) {
    case FUTEX_WAIT:
      if (!is_valid(time)) return -EINVAL;
      return await_futex(word, value, after(ns_of(time)), FUTEX_BITSET_MATCH_ANY, is_shared);
    case FUTEX_WAIT_BITSET:
      if (!is_valid(time) || !bits) return -EINVAL;
      return await_futex(word, value, ns_of(time), bits, is_shared);
    case FUTEX_WAKE:
      return wake_futex(word, value, FUTEX_BITSET_MATCH_ANY, is_shared);
    case FUTEX_WAKE_BITSET:
      return bits ? wake_futex(word, value, bits, is_shared) : -EINVAL;
    case FUTEX_REQUEUE:
    case FUTEX_CMP_REQUEUE:
      return requeue(word, value, (intptr_t)time, other, is_shared);
    case FUTEX_WAKE_OP:
      return wake_with_operation(word, value, other, (intptr_t)time, bits, is_shared);
    case FUTEX_LOCK_PI:
      return is_valid(time) ? lock_with_owner(word, ns_of(time), true, is_shared) : -EINVAL;
    case FUTEX_TRYLOCK_PI:
      return lock_with_owner(word, NEVER, false, is_shared);
    case FUTEX_UNLOCK_PI:
      return unlock_with_owner(word, is_shared);
    default:
      return refuse("an operation on a futex", ENOSYS);
  }
}

/* The C library's only lock without a futex. Its holder can go on only if this thread yields. */
OVERRIDE(int, pthread_spin_lock, pthread_spinlock_t *lock) {
  while (pthread_spin_trylock(lock) != 0) sched_yield();
  return 0;
}
