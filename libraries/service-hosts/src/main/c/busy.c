/*
 * Lets time pass for a thread that does not wait. The clock stands still during a step, so a thread
 * that computes until some time, or polls in a loop, would keep its step from ending.
 *
 * Such a thread pauses after a slice of work, and the step ends with a timer. The thread goes on in
 * a later step, and sees that step's time. Slices are counted in calls, so they are equal on all
 * hosts. How long a slice has taken shows in the log's time, which is equal too.
 */
#include "calls.h"
#include "scheduler.h"

/* A slice ends with so many reads of the clock, polls that find nothing, or calls of any kind. */
enum { READS_FIRST = 512, READS_MIN = 16, READS_MAX = 1 << 15, POLLS_MAX = 64, CALLS_MAX = 200000 };

/* The number of reads is adapted, so that a slice takes between these times. */
#define SLICE_MIN (8 * MS)
#define SLICE_MAX (32 * MS)

/* A thread that only polls pauses for a sixteenth of the time for which it has done so. */
enum { POLLING_PARTS = 16 };
#define PAUSE_MIN MS
#define PAUSE_MAX (100 * MS)

/* No steps come during the start, so there a slice counts as this time. */
#define START_SLICE (250 * US)

static unsigned reads_max(const struct effort *effort) {
  return effort->reads_max ? effort->reads_max : READS_FIRST;
}

static bool is_polling(const struct thread *thread) {
  return thread->effort.polls >= POLLS_MAX;
}

bool is_busy(void) {
  return ME->effort.reads >= reads_max(&ME->effort) || is_polling(ME) ||
         server->calls - server->calls_at_pause >= CALLS_MAX;
}

/* Only a tick shows that a slice was short: a request may have come before the slice ended. */
static void adapt_slice(struct effort *effort, ns taken) {
  unsigned reads = reads_max(effort);
  if (taken > SLICE_MAX) {
    effort->reads_max = MAX(READS_MIN, reads * SLICE_MAX / 2 / taken);
  } else if (taken < SLICE_MIN && be32toh(server->step.kind) == TICK) {
    effort->reads_max = MIN(READS_MAX, 2 * reads);
  }
}

static struct wait next_pause(void) {
  if (server->is_starting && (!server->binder || server->now < (ns)be64toh(server->step.time))) {
    return (struct wait){.until = after(START_SLICE)};
  }
  ns span = is_polling(ME) ? (server->now - ME->effort.since) / POLLING_PARTS : 0;
  return (struct wait){.until = after(MIN(MAX(span, PAUSE_MIN), PAUSE_MAX)),
                       .is_pause = true,
                       .is_brief = !server->is_in_step};
}

void pause_busy_thread(void) {
  struct effort *effort = &ME->effort;
  ns began = server->now;
  uint64_t step = server->step.number;
  if (!effort->since) effort->since = began;
  server->calls_at_pause = server->calls;
  struct wait pause = next_pause();
  while (!await_quietly(pause)) continue;
  if (step != server->step.number && !is_polling(ME)) adapt_slice(effort, server->now - began);
  spend_processor_time(server->now - began);
  /* Slices differ in length, or the time might never move between two reads of one loop.
   * So the count begins at a number from 0 to 3, which is a hash of the number of pauses. */
  effort->reads = ++effort->pauses * 0x9e3779b9U >> 30;
  effort->polls = 0;
}

static bool is_paused(const struct thread *thread) {
  return !thread->can_run && thread->wait.is_pause;
}

bool resume_busy_threads(void) {
  bool has_request = be32toh(server->step.kind) == REQUEST;
  bool has_resumed = false;
  EACH_THREAD (each) {
    if (is_paused(each) && (each->wait.until <= server->now || (has_request && is_polling(each)))) {
      time_out(each);
      has_resumed = true;
    }
  }
  return has_resumed;
}

ns next_resumption(void) {
  ns first = NEVER;
  EACH_THREAD (each) {
    if (is_paused(each)) first = MIN(first, each->wait.until);
  }
  return first;
}
