/* Clocks and sleeps. All clocks show the log's time, except those of processor time. */
#include <sys/resource.h>
#include <sys/times.h>
#include <sys/timex.h>

#include "calls.h"
#include "scheduler.h"

#define CLOCK_TICK (10 * MS)

/* A sleep between steps may end in real time if it is no longer than this. */
#define BRIEF_MAX (10 * MS)

/* Negative ids are the clocks of other processes and threads. */
bool is_processor_clock(clockid_t id) {
  return id < 0 || id == CLOCK_PROCESS_CPUTIME_ID || id == CLOCK_THREAD_CPUTIME_ID;
}

bool is_clock(clockid_t id) {
  return id == CLOCK_REALTIME || id == CLOCK_MONOTONIC || KERNEL(clock_getres, id) == 0;
}

static ns count_read(void) {
  ME->effort.reads++;
  return server->now;
}

long on_clock_gettime(clockid_t id, struct timespec *time) {
  if (!is_clock(id)) return -EINVAL;
  if (!time) return -EFAULT;
  ns now = count_read();
  *time = timespec_of(is_processor_clock(id) ? ME->process->busy : now);
  return 0;
}

long on_gettimeofday(struct timeval *time, struct timezone *zone) {
  if (time) *time = timeval_of(count_read());
  if (zone) *zone = (struct timezone){0};
  return 0;
}

long on_time(time_t *copy) {
  time_t seconds = count_read() / SECOND;
  if (copy) *copy = seconds;
  return seconds;
}

long on_times(struct tms *used) {
  if (used) *used = (struct tms){.tms_utime = ME->process->busy / CLOCK_TICK};
  return count_read() / CLOCK_TICK;
}

long on_getrusage(int who, struct rusage *used) {
  long error = forward();
  if (error) return error;
  count_read();
  *used = (struct rusage){.ru_utime = timeval_of(who == RUSAGE_CHILDREN ? 0 : ME->process->busy)};
  return 0;
}

/* The log's clock is not steered, and no server may steer its host's. */
long on_adjtimex(struct timex *state) {
  enum { TICK_US = 10000, TOLERANCE = 500 << 16 };
  if (!state) return -EFAULT;
  if (state->modes && state->modes != ADJ_OFFSET_SS_READ) return refuse("setting the clock", EPERM);
  *state = (struct timex){
      .precision = 1, .tolerance = TOLERANCE, .time = timeval_of(count_read()), .tick = TICK_US};
  return TIME_OK;
}

long on_clock_adjtime(clockid_t id, struct timex *state) {
  return id == CLOCK_REALTIME ? on_adjtimex(state) : -EOPNOTSUPP;
}

/* ------------------------------------------------------------------------ reads without a trap */

/* A busy thread makes a call, in which it pauses. */
ns read_clock(void) {
  if (is_busy()) syscall(SYS_getpid);
  return count_read();
}

static bool is_plain_clock(clockid_t id) {
  return id >= CLOCK_REALTIME && id <= CLOCK_BOOTTIME && !is_processor_clock(id);
}

/* Servers read the clock several times for each request, and a trap takes microseconds. */
OVERRIDE(int, clock_gettime, clockid_t id, struct timespec *time) {
  if (!server || !is_plain_clock(id)) return syscall(SYS_clock_gettime, id, time);
  *time = timespec_of(read_clock());
  return 0;
}

OVERRIDE(int, gettimeofday, struct timeval *time, struct timezone *zone) {
  if (!server || !time || zone) return syscall(SYS_gettimeofday, time, zone);
  *time = timeval_of(read_clock());
  return 0;
}

OVERRIDE(time_t, time, time_t *copy) {
  if (!server) return syscall(SYS_time, copy);
  time_t seconds = read_clock() / SECOND;
  if (copy) *copy = seconds;
  return seconds;
}

/* ------------------------------------------------------------------------------------- sleeps */

long on_clock_nanosleep(clockid_t id, int flags, const struct timespec *time,
                        struct timespec *left) {
  if (!time) return -EFAULT;
  if (!is_valid(time) || !is_clock(id)) return -EINVAL;
  if (is_processor_clock(id)) return refuse("a sleep by processor time", EOPNOTSUPP);
  bool is_absolute = flags & TIMER_ABSTIME;
  struct wait wait = {.until = is_absolute ? ns_of(time) : after(ns_of(time))};
  wait.is_brief = !server->is_in_step && wait.until <= after(BRIEF_MAX);
  long result = 0;
  while (result == 0) result = await(wait);
  if (result == -ETIMEDOUT) return 0;
  if (left && !is_absolute) *left = timespec_of(MAX(0, wait.until - server->now));
  return -EINTR;
}

long on_nanosleep(const struct timespec *span, struct timespec *left) {
  return on_clock_nanosleep(CLOCK_MONOTONIC, 0, span, left);
}

long on_sched_yield(void) {
  while (await((struct wait){.until = server->now}) == 0) continue;
  return 0;
}
