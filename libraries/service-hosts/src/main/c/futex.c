/*
 * Futexes. The C library builds all its locks, conditions, semaphores and barriers on them, so the
 * server keeps those as they are. The waiters stand in the table of threads, not in the kernel.
 */
#include <linux/futex.h>

#include "calls.h"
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

/* The kernel checks the arguments and changes the second word. All waiters of both are woken. */
static long wake_both(const uint32_t *word, const uint32_t *other, bool is_shared) {
  long error = forward();
  if (error < 0) return error;
  long woken = wake_futex(word, INT_MAX, FUTEX_BITSET_MATCH_ANY, is_shared);
  return woken + wake_futex(other, INT_MAX, FUTEX_BITSET_MATCH_ANY, is_shared);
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
      return wake_both(word, word, is_shared);
    case FUTEX_WAKE_OP:
      return wake_both(word, other, is_shared);
    default:
      return refuse("a futex with priority inheritance", ENOSYS);
  }
}
