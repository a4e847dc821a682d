/* The system call beneath all locks. */

#include <limits.h>
#include <linux/futex.h>

#include "cases.h"

static atomic_int word;
static atomic_int other_word;

static long futex(atomic_int *at, int operation, int value, const void *time) {
  return syscall(SYS_futex, at, operation, value, time, NULL, FUTEX_BITSET_MATCH_ANY);
}

static long futex_pair(int operation, int wakes, long moves, int third) {
  return syscall(SYS_futex, &word, operation | FUTEX_PRIVATE_FLAG, wakes, moves, &other_word,
                 third);
}

static atomic_int gate;

static void wait_at_gate(void) {
  MUST(futex(&gate, FUTEX_WAIT_PRIVATE, 0, NULL));
}

/* Moves so many waiters from `gate` to `word`. */
static void gather(int count) {
  while (count > 0) {
    usleep(1000);
    count -= MUST(syscall(SYS_futex, &gate, FUTEX_CMP_REQUEUE_PRIVATE, 0, INT_MAX, &word, 0));
  }
}

static void change_word(void) {
  word = 1;
  futex(&word, FUTEX_WAKE_PRIVATE, 1, NULL);
}

CASE(futex_timeouts) {
  int realtime = FUTEX_WAIT_BITSET | FUTEX_CLOCK_REALTIME;
  WAITS(SHOW(futex(&word, FUTEX_WAIT_PRIVATE, 0, NAP)));
  WAITS(SHOW(futex(&word, FUTEX_WAIT_BITSET, 0, after_nap(CLOCK_MONOTONIC))));
  WAITS(SHOW(futex(&word, realtime, 0, after_nap(CLOCK_REALTIME))));
  SHOW(futex(&word, realtime, 0, &(struct timespec){1, 0}));
  SHOW(futex(&word, FUTEX_WAIT, 0, &(struct timespec){0, 0}));
}

CASE(futex_errors) {
  SHOW(futex(&word, FUTEX_WAIT, 1, NULL));
  SHOW(futex(&word, FUTEX_WAKE, 1, NULL));
  SHOW(futex(&word, FUTEX_WAIT, 0, &(struct timespec){0, SECOND_NS}));
  SHOW(futex(&word, FUTEX_WAIT, 0, &(struct timespec){-1, 0}));
  SHOW(futex((atomic_int *)((char *)&word + 1), FUTEX_WAIT, 0, NAP));
  SHOW(futex(NULL, FUTEX_WAIT, 0, NAP));
  SHOW(futex(&word, 99, 0, NULL));
  SHOW(syscall(SYS_futex, &word, FUTEX_WAIT_BITSET, 0, NAP, NULL, 0));
  SHOW(futex_pair(FUTEX_CMP_REQUEUE, 1, 1, 5));
}

CASE(futex_wakes_and_moves_so_many) {
  pthread_t threads[5];
  for (int i = 0; i < 5; i++) {
    threads[i] = in_thread(wait_at_gate);
  }
  gather(5);
  SHOW(futex(&word, FUTEX_WAKE_PRIVATE, 1, NULL));
  SHOW(futex_pair(FUTEX_CMP_REQUEUE, 1, 1, 0));
  SHOW(futex_pair(FUTEX_REQUEUE, 0, 1, 0));
  SHOW(futex(&other_word, FUTEX_WAKE_PRIVATE, 1, NULL));
  SHOW(futex_pair(FUTEX_WAKE_OP, 1, 1, FUTEX_OP(FUTEX_OP_ADD, 7, FUTEX_OP_CMP_EQ, 0)));
  SHOW(other_word);
  for (int i = 0; i < 5; i++) {
    join(threads[i]);
  }
}

static void wait_for_bit_two(void) {
  MUST(syscall(SYS_futex, &word, FUTEX_WAIT_BITSET_PRIVATE, 0, NULL, NULL, 2));
}

CASE(futex_bitsets) {
  pthread_t thread = in_thread(wait_for_bit_two);
  nap();
  SHOW(syscall(SYS_futex, &word, FUTEX_WAKE_BITSET_PRIVATE, 1, NULL, NULL, 1));
  while (syscall(SYS_futex, &word, FUTEX_WAKE_BITSET_PRIVATE, 1, NULL, NULL, 3) == 0) {
    usleep(1000);
  }
  join(thread);
}

CASE(futex_in_a_file_at_two_addresses) {
  int fd = file_with("word", "");
  MUST(ftruncate(fd, 4096));
  atomic_int *first = mmap(NULL, 4096, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
  IN_CHILD(child) {
    atomic_int *second = mmap(NULL, 4096, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    SHOW(futex(second, FUTEX_WAIT, 0, NULL));
  }
  while (futex(first, FUTEX_WAKE, 1, NULL) == 0) {
    usleep(1000);
  }
  show_end(child);
}

CASE(futex_of_another_process_is_not_woken) {
  IN_CHILD(child) {
    SHOW(futex(&word, FUTEX_WAIT_PRIVATE, 0, &(struct timespec){0, 3 * NAP_NS}));
  }
  nap();
  long woken = futex(&word, FUTEX_WAKE_PRIVATE, 1, NULL);
  show_end(child);
  SHOW(woken);
}

CASE(futex_and_signals) {
  start_interrupts(0);
  SHOW(futex(&word, FUTEX_WAIT_PRIVATE, 0, NULL));
  start_interrupts(SA_RESTART);
  SHOW(futex(&word, FUTEX_WAIT_PRIVATE, 0, HOUR));
  pthread_t thread = later(change_word);
  HOLDS(futex(&word, FUTEX_WAIT_PRIVATE, 0, NULL) == 0 || errno == EAGAIN);
  stop_interrupts();
  join(thread);
}

static void try_owned_word(void) {
  SHOW(futex(&word, FUTEX_TRYLOCK_PI, 0, NULL));
  SHOW(futex(&word, FUTEX_UNLOCK_PI, 0, NULL));
  WAITS(SHOW(futex(&word, FUTEX_LOCK_PI, 0, after_nap(CLOCK_REALTIME))));
}

CASE(futex_with_an_owner) {
  SHOW(futex(&word, FUTEX_TRYLOCK_PI, 0, NULL));
  HOLDS(word == gettid());
  SHOW(futex(&word, FUTEX_LOCK_PI, 0, NULL));
  join(in_thread(try_owned_word));
  SHOW(futex(&word, FUTEX_UNLOCK_PI, 0, NULL));
  SHOW(word);
}
